//! The functions of Go, Sprig and Helm that need nothing but their arguments.

use super::text_functions;
use super::value::{MOST_WEIGHT, Map, UNKNOWN_VALUE, Value, ValueData, ValuesReader};
use std::cmp::Ordering;

/// Functions whose results no rule depends on.
const OPAQUE_FUNCTIONS: [&str; 9] = [
    "sha256sum",
    "sha1sum",
    "b64enc",
    "b64dec",
    "randAlphaNum",
    "uuidv4",
    "now",
    "date",
    "unixEpoch",
];

/// `until` makes no longer list.
const MOST_NUMBERS: i64 = 1_000;

/// `None` for an unknown function, and for arguments that it does not take.
pub(super) fn call(name: &str, arguments: &[Value]) -> Option<Value> {
    if OPAQUE_FUNCTIONS.contains(&name) {
        return Some(Value::text(UNKNOWN_VALUE));
    }

    choice(name, arguments)
        .or_else(|| condition(name, arguments).map(Value::bool))
        .or_else(|| number(name, arguments))
        .or_else(|| list(name, arguments))
        .or_else(|| map(name, arguments))
        .or_else(|| text_functions::call(name, arguments))
}

/// Functions that return one of their arguments.
fn choice(name: &str, arguments: &[Value]) -> Option<Value> {
    let chosen = match (name, arguments) {
        ("default", [_, given]) if given.is_true() => given,
        ("default", [default, ..]) => default,
        ("required", [_, given]) if given.is_blank() => return Some(Value::text(UNKNOWN_VALUE)),
        ("deepCopy", [given]) if matches!(given.data, ValueData::Map(_)) => {
            return Value::map(Map::clone(&*given.pairs()?));
        }
        ("required", [_, given]) | ("deepCopy", [given]) => given,
        ("ternary", [first, _, condition]) if condition.is_true() => first,
        ("ternary", [_, second, _]) => second,
        ("coalesce", _) => {
            let first = arguments.iter().find(|argument| argument.is_true());
            return Some(first.cloned().unwrap_or_default());
        }
        _ => return None,
    };
    Some(chosen.clone())
}

fn condition(name: &str, arguments: &[Value]) -> Option<bool> {
    let is_equal = |a: &Value, b: &Value| compare(a, b) == Some(Ordering::Equal);
    Some(match (name, arguments) {
        ("not" | "empty", [value]) => !value.is_true(),
        ("eq", [first, others @ ..]) => others.iter().any(|other| is_equal(first, other)),
        ("ne", [a, b]) => !is_equal(a, b),
        ("lt", [a, b]) => compare(a, b)?.is_lt(),
        ("le", [a, b]) => compare(a, b)?.is_le(),
        ("gt", [a, b]) => compare(a, b)?.is_gt(),
        ("ge", [a, b]) => compare(a, b)?.is_ge(),
        ("has", [item, list]) => has_item(list.items()?, item)?,
        ("hasKey", [map, key]) => map.pairs()?.contains_key(key.as_str()?),
        ("contains", [part, text]) => text.as_str()?.contains(part.as_str()?),
        ("hasPrefix", [part, text]) => text.as_str()?.starts_with(part.as_str()?),
        ("hasSuffix", [part, text]) => text.as_str()?.ends_with(part.as_str()?),
        // Go has `int` and `int64`, and fctl only one kind.
        ("kindIs", [kind, value])
            if kind_name(value) == "int" && kind.as_str()?.starts_with("int") =>
        {
            return None;
        }
        ("kindIs", [kind, value]) => kind.as_str()? == kind_name(value),
        ("typeIs", [kind, value]) if kind.as_str()? == "string" => value.as_str().is_some(),
        ("semverCompare", [range, version]) => is_in_range(range.as_str()?, version.as_str()?)?,
        _ => return None,
    })
}

/// `None` if the result depends on Go's type of a number: `int`, `int64` and `float64` all differ.
fn has_item(items: &[Value], wanted: &Value) -> Option<bool> {
    let is_integer = |value: &Value| matches!(value.data, ValueData::Int(_));
    let is_equal = |item: &&Value| compare(item, wanted) == Some(Ordering::Equal);

    match items.iter().find(is_equal) {
        Some(item) if is_integer(item) || is_integer(wanted) => None,
        found => Some(found.is_some()),
    }
}

fn compare(a: &Value, b: &Value) -> Option<Ordering> {
    match (&a.data, &b.data) {
        (ValueData::Text(a), ValueData::Text(b)) => Some(a.as_str().cmp(b.as_str())),
        (ValueData::Bool(a), ValueData::Bool(b)) => Some(a.cmp(b)),
        (ValueData::Nil, ValueData::Nil) => Some(Ordering::Equal),
        (ValueData::Int(_) | ValueData::Float(_), ValueData::Int(_) | ValueData::Float(_)) => {
            let float = |value: &Value| value.printed_text()?.parse::<f64>().ok();
            float(a)?.partial_cmp(&float(b)?)
        }
        _ => None,
    }
}

const fn kind_name(value: &Value) -> &'static str {
    match value.data {
        ValueData::Nil => "invalid",
        ValueData::Bool(_) => "bool",
        ValueData::Int(_) => "int",
        ValueData::Float(_) => "float64",
        ValueData::Text(_) => "string",
        ValueData::List(_) => "slice",
        ValueData::Map(_) => "map",
    }
}

/// `None` unless the range is like `>=1.19-0` or `<1.19`.
fn is_in_range(range: &str, version: &str) -> Option<bool> {
    let numbers = |text: &str| -> Option<Vec<u32>> {
        let release = text.trim().trim_start_matches('v').split('-').next()?;
        let parts = release.split('.').chain(["0", "0"]).take(3);
        parts.map(|part| part.parse().ok()).collect()
    };
    if range.contains([',', '|']) || range.matches(['<', '>']).count() > 1 {
        return None;
    }

    let own = numbers(version)?;

    // `1.20.1-java17` is a pre-release, which only a range such as `>=1.19-0` can contain.
    if version.contains('-') && !range.contains('-') {
        return Some(false);
    }

    match range.strip_prefix(">=") {
        Some(lowest) => Some(own >= numbers(lowest)?),
        None => Some(own < numbers(range.strip_prefix('<')?)?),
    }
}

/// A value as Sprig's `int` reads it. `None` for a text that is no number.
fn integer(value: &Value) -> Option<i64> {
    match &value.data {
        ValueData::Nil => Some(0),
        ValueData::Int(number) => Some(*number),
        ValueData::Float(number) => number.trunc().to_string().parse().ok(),
        _ => value.as_str()?.parse().ok(),
    }
}

fn number(name: &str, arguments: &[Value]) -> Option<Value> {
    let operation: fn(i64, i64) -> Option<i64> = match (name, arguments) {
        ("len", [value]) => {
            let length = value.as_str().map(str::len);
            let length = length.or_else(|| Some(value.items()?.len()));
            let length = length.or_else(|| Some(value.pairs()?.len()))?;
            return Some(Value::of(ValueData::Int(length.try_into().ok()?)));
        }
        ("int" | "int64" | "atoi" | "add", _) => i64::checked_add,
        ("sub", _) => i64::checked_sub,
        ("mul", _) => i64::checked_mul,
        ("div", _) => i64::checked_div,
        ("max", _) => |a, b| Some(a.max(b)),
        ("min", _) => |a, b| Some(a.min(b)),
        _ => return None,
    };

    let (first, others) = arguments.split_first()?;
    let mut others = others.iter();
    let result = others.try_fold(integer(first)?, |a, b| operation(a, integer(b)?))?;
    let mut value = Value::of(ValueData::Int(result));
    value.origin = first.origin;
    Some(value)
}

fn list(name: &str, arguments: &[Value]) -> Option<Value> {
    let items = match (name, arguments) {
        ("first", [list]) => return Some(list.items()?.first().cloned().unwrap_or_default()),
        ("last", [list]) => return Some(list.items()?.last().cloned().unwrap_or_default()),
        ("list" | "tuple", _) => arguments.to_vec(),
        ("append", [list, item]) => [list.items()?, std::slice::from_ref(item)].concat(),
        ("concat", _) => {
            if arguments.iter().map(|list| list.weight).sum::<usize>() > MOST_WEIGHT {
                return None;
            }
            let lists: Option<Vec<&[Value]>> = arguments.iter().map(Value::items).collect();
            lists?.concat()
        }
        ("pluck", [key, maps @ ..]) => {
            let (key, maps) = (key.as_str()?, maps.iter().map(Value::pairs));
            let maps: Vec<_> = maps.collect::<Option<_>>()?;
            maps.iter()
                .filter_map(|map| map.get(key).cloned())
                .collect()
        }
        ("until", [count]) => {
            let count = integer(count).filter(|count| *count <= MOST_NUMBERS)?;
            (0..count).map(|n| Value::of(ValueData::Int(n))).collect()
        }
        ("splitList", [separator, text]) => {
            let text = text.printed_with_origin()?;
            let parts = text.split(separator.as_str().filter(|s| !s.is_empty())?);
            // `Value::list` refuses a list long before it has so many items.
            parts.take(MOST_WEIGHT / 4).map(Value::traced).collect()
        }
        _ => return None,
    };
    Value::list(items)
}

fn map(name: &str, arguments: &[Value]) -> Option<Value> {
    match (name, arguments) {
        // `helm template` does not ask a cluster either.
        ("lookup", _) => Value::map(Map::new()),
        ("fromYaml" | "fromJson", [text]) => ValuesReader::parse(&*text.printed()?),
        ("dict", _) => {
            let pair = |pair: &[Value]| Some((pair[0].printed_text()?, pair.get(1)?.clone()));
            Value::map(arguments.chunks(2).map(pair).collect::<Option<_>>()?)
        }
        ("get", [map, key]) => {
            let found = map.pairs()?.get(key.as_str()?).cloned();
            Some(found.unwrap_or_else(|| Value::text("")))
        }
        ("index", [first, keys @ ..]) => keys.iter().try_fold(first.clone(), item),
        ("dig", [keys @ .., default, map]) => {
            let mut keys = keys.iter();
            let found = keys.try_fold(map.clone(), |map, key| {
                map.pairs()?.get(key.as_str()?).cloned()
            });
            Some(found.unwrap_or_else(|| default.clone()))
        }
        ("set", [map, key, value]) => {
            let mut pairs = Map::clone(&*map.pairs()?);
            pairs.insert(key.printed_text()?, value.clone());
            Value::map(pairs)
        }
        ("omit" | "pick", [map, keys @ ..]) => {
            let is_named = |key: &str| keys.iter().any(|named| named.as_str() == Some(key));
            let mut pairs = Map::clone(&*map.pairs()?);
            pairs.retain(|key, _| is_named(key) == (name == "pick"));
            Value::map(pairs)
        }
        ("merge", _) => merged(arguments, Value::filled_from),
        ("mergeOverwrite", _) => merged(arguments, Value::overlaid),
        _ => None,
    }
}

fn item(container: Value, key: &Value) -> Option<Value> {
    match &container.data {
        ValueData::List(items) => items.get(usize::try_from(integer(key)?).ok()?).cloned(),
        _ => container.field(key.as_str()?),
    }
}

fn merged(maps: &[Value], merge: fn(&Value, &Value) -> Option<Value>) -> Option<Value> {
    let (first, others) = maps.split_first()?;
    let start = Value::map(Map::clone(&*first.pairs()?))?;
    let mut sources = others.iter().filter(|map| map.is_true());
    sources.try_fold(start, |result, map| merge(&result, map))
}
