//! Parses a template of Go.

use crate::config::source::Span;
use crate::config::traced_text::TracedText;
use std::collections::HashMap;
use std::rc::Rc;

/// Blocks and parentheses that are nested more deeply are not parsed.
const MOST_LEVELS: usize = 24;

/// The templates that `include` can name.
pub(super) type Definitions = HashMap<String, Rc<Vec<TemplateNode>>>;

pub(super) enum TemplateNode {
    Text(TracedText),
    /// An action that prints or assigns a value, with its place.
    Action(Pipeline, Option<Span>),
    Block(ControlBlock),
}

pub(super) struct ControlBlock {
    pub(super) kind: BlockKind,
    pub(super) pipeline: Pipeline,
    /// The place of the action that opens the block.
    pub(super) origin: Option<Span>,
    pub(super) body: Vec<TemplateNode>,
    pub(super) otherwise: Vec<TemplateNode>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BlockKind {
    If,
    With,
    Range,
}

/// `$name := first a b | second c`
#[derive(Default)]
pub(super) struct Pipeline {
    pub(super) variables: Vec<String>,
    /// True for `:=`, false for `=`.
    pub(super) declares: bool,
    pub(super) commands: Vec<Vec<Term>>,
}

pub(super) enum Term {
    Text(TracedText),
    /// A function, a number, `true`, `false` or `nil`.
    Word(String),
    /// `.a.b` or `$name.a.b`. The variable is empty for the dot.
    Fields(String, Vec<String>),
    /// `(pipeline).a.b`
    Group(Pipeline, Vec<String>),
}

/// The nodes of a template. Its `define` blocks are added to `definitions`. `None` if it is invalid.
pub(super) fn parse(text: &TracedText, definitions: &mut Definitions) -> Option<Vec<TemplateNode>> {
    let mut parser = Parser {
        text,
        position: 0,
        action_origin: None,
        definitions,
    };
    let (nodes, last_action) = parser.nodes(0)?;
    last_action.is_empty().then_some(nodes)
}

struct Parser<'a> {
    text: &'a TracedText,
    position: usize,
    /// The place of the last action that was read.
    action_origin: Option<Span>,
    definitions: &'a mut Definitions,
}

impl<'a> Parser<'a> {
    /// Parses up to `else`, `end` or the end of the text. Also returns the tokens of that action.
    fn nodes(&mut self, level: usize) -> Option<(Vec<TemplateNode>, Vec<&'a str>)> {
        if level > MOST_LEVELS {
            return None;
        }

        let mut nodes = Vec::new();
        loop {
            nodes.extend(self.literal_text());
            let start = self.position;
            if start == self.text.as_str().len() {
                return Some((nodes, Vec::new()));
            }

            let mut tokens = self.action_tokens()?;
            let written = self.text.as_str()[start..self.position].trim_end();
            let place = Span::new(start, start + written.len());
            self.action_origin = self.text.origins(place).next();

            match tokens[..] {
                [] => {}
                ["else" | "end", ..] => return Some((nodes, tokens)),
                ["if" | "with" | "range", ..] => nodes.push(self.block(&tokens, level)?),
                ["define", name] => {
                    let body = self.nodes_until_end(level)?;
                    self.definitions.insert(unquoted(name)?, Rc::new(body));
                }
                [first, ..] => {
                    if first == "template" {
                        tokens[0] = "include";
                    }
                    nodes.push(TemplateNode::Action(
                        pipeline(self.text, &tokens, 0)?,
                        self.action_origin,
                    ));
                }
            }
        }
    }

    fn nodes_until_end(&mut self, level: usize) -> Option<Vec<TemplateNode>> {
        let (nodes, last_action) = self.nodes(level + 1)?;
        (last_action == ["end"]).then_some(nodes)
    }

    /// `tokens` are those of the last action that was read.
    fn block(&mut self, tokens: &[&str], level: usize) -> Option<TemplateNode> {
        let origin = self.action_origin;
        let kind = match *tokens.first()? {
            "if" => BlockKind::If,
            "with" => BlockKind::With,
            "range" => BlockKind::Range,
            _ => return None,
        };
        let (body, last_action) = self.nodes(level + 1)?;
        let otherwise = match &last_action[..] {
            ["end"] => Vec::new(),
            ["else"] => self.nodes_until_end(level)?,
            ["else", rest @ ..] => vec![self.block(rest, level + 1)?],
            _ => return None,
        };

        Some(TemplateNode::Block(ControlBlock {
            kind,
            pipeline: pipeline(self.text, &tokens[1..], 0)?,
            origin,
            body,
            otherwise,
        }))
    }

    /// The text up to the next action. `None` if it is empty.
    fn literal_text(&mut self) -> Option<TemplateNode> {
        let start = self.position;
        let rest = &self.text.as_str()[start..];
        let (mut literal, action) = rest.split_at(rest.find("{{").unwrap_or(rest.len()));
        self.position += literal.len();

        if trims_left(action) {
            literal = literal.trim_ascii_end();
        }
        let place = Span::new(start, start + literal.len());
        (!literal.is_empty()).then(|| TemplateNode::Text(self.text.part(place)))
    }

    /// Reads the action at the position. A comment has no tokens.
    fn action_tokens(&mut self) -> Option<Vec<&'a str>> {
        let text = self.text.as_str();
        let action = &text[self.position..];
        let mut rest = &action[if trims_left(action) { 3 } else { 2 }..];
        let mut tokens = Vec::new();

        let after = loop {
            // Go needs a blank in front of this hyphen. CF021 reports that.
            if rest.starts_with("-}}") {
                return None;
            }
            rest = rest.trim_ascii_start();
            if let Some(after) = rest.strip_prefix("-}}") {
                break after.trim_ascii_start();
            } else if let Some(after) = rest.strip_prefix("}}") {
                break after;
            } else if rest.starts_with("/*") {
                rest = rest.split_once("*/")?.1;
            } else {
                let (token, after) = rest.split_at(token_length(rest)?);
                tokens.push(token);
                rest = after;
            }
        };
        self.position = text.len() - after.len();
        Some(tokens)
    }
}

fn trims_left(action: &str) -> bool {
    let rest = action.strip_prefix("{{-");
    rest.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_whitespace()))
}

/// The length of the first token. The fields behind a closing parenthesis belong to it.
fn token_length(text: &str) -> Option<usize> {
    let is_in_word = |c: char| c.is_alphanumeric() || "._".contains(c);
    let word_end = |start: usize| Some(start + text[start..].find(|c| !is_in_word(c))?);

    match text.chars().next()? {
        '`' => Some(text[1..].find('`')? + 2),
        '"' => {
            let mut is_escaped = false;
            let length = text[1..].find(|c| {
                let is_end = c == '"' && !is_escaped;
                is_escaped = c == '\\' && !is_escaped;
                is_end
            });
            Some(length? + 2)
        }
        ':' if text.starts_with(":=") => Some(2),
        '(' | '|' | ',' | '=' => Some(1),
        ')' | '$' | '-' => word_end(1),
        first if is_in_word(first) => word_end(0),
        _ => None,
    }
}

fn pipeline(template: &TracedText, tokens: &[&str], level: usize) -> Option<Pipeline> {
    let (variables, sign, mut rest) = match tokens {
        [name, sign @ (":=" | "="), rest @ ..] => (vec![*name], *sign, rest),
        [key, ",", name, sign @ ":=", rest @ ..] => (vec![*key, *name], *sign, rest),
        _ => (Vec::new(), "", tokens),
    };

    let mut commands = vec![Vec::new()];
    while let [token, after @ ..] = rest {
        rest = after;
        let term = match *token {
            "|" => {
                commands.push(Vec::new());
                continue;
            }
            "(" if level < MOST_LEVELS => {
                let end = closing_parenthesis(after)?;
                rest = &after[end + 1..];
                Term::Group(
                    pipeline(template, &after[..end], level + 1)?,
                    fields(after[end]),
                )
            }
            _ => term(template, token)?,
        };
        commands.last_mut()?.push(term);
    }

    Some(Pipeline {
        variables: variables.into_iter().map(str::to_owned).collect(),
        declares: sign == ":=",
        commands,
    })
}

fn closing_parenthesis(tokens: &[&str]) -> Option<usize> {
    let mut open_count = 1_usize;
    tokens.iter().position(|token| {
        open_count += usize::from(*token == "(");
        open_count -= usize::from(token.starts_with(')'));
        open_count == 0
    })
}

fn term(template: &TracedText, token: &str) -> Option<Term> {
    Some(match token.chars().next()? {
        '"' | '`' => Term::Text(traced_literal(template, token)?),
        '.' | '$' => Term::Fields(token.split('.').next()?.to_owned(), fields(token)),
        _ => Term::Word(token.to_owned()),
    })
}

/// The content of a quoted token, with its place. `token` is a slice of the template.
fn traced_literal(template: &TracedText, token: &str) -> Option<TracedText> {
    let start = token
        .as_ptr()
        .addr()
        .checked_sub(template.as_str().as_ptr().addr())?;
    let content = Span::new(start + 1, start + token.len() - 1);
    Some(TracedText::new(
        &unquoted(token)?,
        template.origins(content).next(),
    ))
}

/// `a` and `b` for `$name.a.b`.
fn fields(token: &str) -> Vec<String> {
    let names = token.split('.').skip(1).filter(|name| !name.is_empty());
    names.map(str::to_owned).collect()
}

fn unquoted(token: &str) -> Option<String> {
    match token.strip_prefix('`') {
        Some(raw) => raw.strip_suffix('`').map(str::to_owned),
        None => serde_json::from_str(token).ok(),
    }
}
