//! Finds the principal to use in a keytab.
//!
//! The library does not say why it cannot use a keytab, so fctl looks at the names itself.

use super::bytes::Bytes;
use super::failure::LoginFailure;
use std::collections::BTreeSet;

/// How many principals of a keytab a message names.
const MAX_NAMED: usize = 5;

/// The principals in a keytab, each with its realm. `None` if the file is no keytab.
fn principals(file: &[u8]) -> Option<BTreeSet<String>> {
    let mut entries = Bytes(file.strip_prefix(&[5, 2])?);
    let mut names = BTreeSet::new();

    while let Some(size) = entries
        .u32()
        .map(u32::cast_signed)
        .filter(|size| *size != 0)
    {
        let mut entry = Bytes(entries.take(size.unsigned_abs().try_into().ok()?)?);
        // A negative size marks the place of a deleted entry.
        if size < 0 {
            continue;
        }
        let part_count = entry.u16()?;
        let realm = entry.text()?;
        let parts: Option<Vec<String>> = (0..part_count).map(|_| entry.text()).collect();
        names.insert(format!("{}@{realm}", parts?.join("/")));
    }
    Some(names)
}

/// The principal of the keytab that `wanted` means. Without `wanted`, its only principal.
pub(super) fn choose(
    file: &[u8],
    path: &str,
    wanted: Option<&str>,
    default_realm: Option<&str>,
) -> Result<String, LoginFailure> {
    let Some(names) = principals(file).filter(|names| !names.is_empty()) else {
        return Err(LoginFailure::new(
            format!("{path} is not a keytab, or it is empty or damaged"),
            "export the keytab again, and copy it as a binary file",
        ));
    };

    let full_name = wanted.map(|name| match default_realm {
        Some(realm) if !name.contains('@') => format!("{name}@{realm}"),
        _ => name.to_owned(),
    });
    let fits = |name: &&String| {
        let without_realm = name.rsplit_once('@').map(|(front, _)| front);
        let wanted = full_name.as_deref();
        wanted.is_none() || wanted == Some(name) || wanted == without_realm
    };
    let fitting: Vec<&String> = names.iter().filter(fits).collect();
    if let [only] = fitting[..] {
        return Ok(only.clone());
    }

    let named: Vec<&str> = names.iter().take(MAX_NAMED).map(String::as_str).collect();
    let named = named.join(", ");
    Err(match full_name.filter(|_| fitting.is_empty()) {
        Some(name) => LoginFailure::new(
            format!("the keytab {path} has no key for {name}, only for {named}"),
            "name the right principal with --principal, or another keytab with --keytab",
        ),
        None => LoginFailure::new(
            format!("the keytab {path} has keys for several principals: {named}"),
            "name one with --principal",
        ),
    })
}

#[cfg(test)]
mod tests {
    use super::choose;

    /// A keytab with a deleted entry, and entries without keys for these principals.
    fn keytab(principals: &[(&str, &[&str])]) -> Vec<u8> {
        let mut file = vec![5, 2, 255, 255, 255, 254, 0, 0];
        for (realm, parts) in principals {
            let mut entry = vec![0, parts.len() as u8];
            for text in [&[*realm], *parts].concat() {
                entry.extend([0, text.len() as u8]);
                entry.extend(text.as_bytes());
            }
            file.extend((entry.len() as u32).to_be_bytes());
            file.extend(entry);
        }
        file
    }

    #[test]
    fn the_principal_is_found_with_and_without_realm() {
        let two = keytab(&[("A", &["flink"]), ("A", &["flink", "host"])]);
        let chosen = |wanted, realm| choose(&two, "k", wanted, realm).map_err(|f| f.message);
        assert_eq!(chosen(Some("flink"), Some("A")), Ok("flink@A".to_owned()));
        assert_eq!(chosen(Some("flink"), None), Ok("flink@A".to_owned()));
        assert_eq!(
            chosen(Some("flink"), Some("B")),
            Err("the keytab k has no key for flink@B, only for flink/host@A, flink@A".to_owned())
        );
        assert!(chosen(None, None).is_err_and(|text| text.contains("several principals")));
    }

    #[test]
    fn a_cut_keytab_is_refused() {
        let whole = keytab(&[("A", &["flink"])]);
        assert_eq!(choose(&whole, "k", None, None), Ok("flink@A".to_owned()));
        for length in 0..whole.len() {
            assert!(choose(&whole[..length], "k", None, None).is_err());
        }
    }
}
