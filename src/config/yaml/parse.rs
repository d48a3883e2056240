//! Tokens to events: `ParserImpl` of snakeyaml-engine 2.6. The parser needs no recursion, because
//! it keeps its states on a stack.
//!
//! `parse_block` has the maps and lists in blocks, and `parse_flow` those in brackets.

use super::chars::{JavaString, SyntaxError};
use super::scan::{Dialect, Scanner};
use super::token::{Directive, Token, TokenKind};
use crate::config::source::Span;
use std::collections::HashMap;

/// The anchor and the tag before a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Properties {
    pub(super) anchor: Option<String>,
    /// The complete tag, with the prefix that its handle stands for.
    pub(super) tag: Option<String>,
}

/// A part of the document, with its place.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Event {
    Start,
    /// A reference to an anchor.
    Alias(String, Span),
    /// A scalar. True if it is plain, without quotes.
    Scalar(JavaString, bool, Properties, Span),
    /// The start of a list.
    Sequence(Properties, Span),
    /// The start of a map.
    Mapping(Properties, Span),
    /// The end of the innermost list or map, with its closing bracket if it has one.
    End(Option<Span>),
    /// The end of the document and of the text.
    Finish,
}

/// What the parser expects next. The engine has a class for each (`Production`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    DocumentStart,
    DocumentContent,
    DocumentEnd,
    BlockNode,
    BlockSequence,
    IndentlessSequence,
    BlockMappingKey,
    BlockMappingValue,
    FlowSequence { first: bool },
    FlowPairKey,
    FlowPairValue,
    FlowPairEnd,
    FlowMapping { first: bool },
    FlowMappingValue,
    FlowMappingEmptyValue,
    Done,
}

/// Which maps and lists a node can be.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeContext {
    /// Only those in brackets.
    Flow,
    /// Also blocks.
    Block,
    /// Also a list with the same indentation as its key.
    BlockMapping,
}

/// Gives the events of a text one by one.
pub(super) struct Parser<'a> {
    pub(super) scanner: Scanner<'a>,
    pub(super) state: State,
    states: Vec<State>,
    tags: HashMap<String, String>,
}

/// The prefix of the YAML tags that the schema knows.
pub(super) const PREFIX: &str = "tag:yaml.org,2002:";

impl<'a> Parser<'a> {
    pub(super) fn new(text: &'a str, dialect: Dialect) -> Self {
        Self {
            scanner: Scanner::new(text, dialect),
            state: State::DocumentStart,
            states: Vec::new(),
            tags: HashMap::new(),
        }
    }

    /// The next event. After the last one, always [`Event::Finish`].
    pub(super) fn next(&mut self) -> Result<Event, SyntaxError> {
        match self.state {
            State::DocumentStart => self.document_start(),
            State::DocumentContent => self.document_content(),
            State::DocumentEnd => self.document_end(),
            State::BlockNode => self.node(NodeContext::Block),
            State::BlockSequence => self.block_sequence(),
            State::IndentlessSequence => self.indentless_sequence(),
            State::BlockMappingKey => self.block_mapping_key(),
            State::BlockMappingValue => self.block_mapping_value(),
            State::FlowSequence { first } => self.flow_sequence(first),
            State::FlowPairKey => self.flow_pair_key(),
            State::FlowPairValue => self.flow_pair_value(),
            State::FlowPairEnd => {
                self.state = State::FlowSequence { first: false };
                Ok(Event::End(None))
            }
            State::FlowMapping { first } => self.flow_mapping(first),
            State::FlowMappingValue => self.flow_mapping_value(),
            State::FlowMappingEmptyValue => self.empty_before(State::FlowMapping { first: false }),
            State::Done => Ok(Event::Finish),
        }
    }

    pub(super) fn peek(&mut self) -> Result<&TokenKind, SyntaxError> {
        self.scanner.peek().map(|token| &token.kind)
    }

    /// Returns to the state before the current node.
    pub(super) fn pop(&mut self) {
        self.state = self.states.pop().unwrap_or(State::Done);
    }

    /// Reads a node, and continues with the state `then` after it.
    pub(super) fn node_before(
        &mut self,
        then: State,
        context: NodeContext,
    ) -> Result<Event, SyntaxError> {
        self.states.push(then);
        self.node(context)
    }

    /// `processEmptyScalar`: a value without text, at a byte offset.
    pub(super) fn empty(&mut self, at: usize, then: State) -> Event {
        self.state = then;
        Event::Scalar(
            JavaString::default(),
            true,
            Properties::default(),
            Span::new(at, at),
        )
    }

    /// An empty scalar before the next token.
    pub(super) fn empty_before(&mut self, then: State) -> Result<Event, SyntaxError> {
        let at = self.scanner.peek()?.span.start;
        Ok(self.empty(at, then))
    }

    /// An error at the next token.
    pub(super) fn unexpected(&mut self, expected: &str) -> SyntaxError {
        match self.scanner.peek() {
            Ok(token) => SyntaxError {
                reason: format!("expected {expected}, but found {}", token.kind.text()),
                span: token.span,
            },
            Err(error) => error,
        }
    }

    // Documents.

    /// `ParseImplicitDocumentStart` and `ParseDocumentStart`. The text has at most one document.
    fn document_start(&mut self) -> Result<Event, SyntaxError> {
        match self.peek()? {
            TokenKind::StreamEnd => {
                self.state = State::Done;
                return Ok(Event::Finish);
            }
            TokenKind::Directive(_) | TokenKind::DocumentStart => {}
            _ => {
                self.tags = with_default_handles(HashMap::new());
                self.states.push(State::DocumentEnd);
                self.state = State::BlockNode;
                return Ok(Event::Start);
            }
        }

        self.directives()?;
        if *self.peek()? != TokenKind::DocumentStart {
            return Err(self.unexpected("`---` after the directives"));
        }
        self.scanner.next()?;

        self.states.push(State::DocumentEnd);
        self.state = State::DocumentContent;
        Ok(Event::Start)
    }

    /// `processDirectives`.
    fn directives(&mut self) -> Result<(), SyntaxError> {
        let mut handles = HashMap::new();
        let mut has_version = false;

        while matches!(self.peek()?, TokenKind::Directive(_)) {
            let Token { kind, span } = self.scanner.next()?;
            let reason = match kind {
                TokenKind::Directive(Directive::Yaml(_)) if has_version => {
                    "a second `%YAML` directive"
                }
                TokenKind::Directive(Directive::Yaml(major)) => {
                    has_version = true;
                    if major == 1 {
                        continue;
                    }
                    "Flink's YAML reader accepts only the YAML versions `1.x`"
                }
                TokenKind::Directive(Directive::Tag(handle, prefix)) => {
                    if handles.insert(handle, prefix).is_none() {
                        continue;
                    }
                    "a second `%TAG` directive for the same handle"
                }
                _ => continue,
            };
            return Err(SyntaxError {
                reason: reason.to_owned(),
                span,
            });
        }

        self.tags = with_default_handles(handles);
        Ok(())
    }

    fn document_content(&mut self) -> Result<Event, SyntaxError> {
        match self.peek()? {
            TokenKind::Directive(_)
            | TokenKind::DocumentStart
            | TokenKind::DocumentEnd
            | TokenKind::StreamEnd => {
                let event = self.empty_before(State::Done)?;
                self.pop();
                Ok(event)
            }
            _ => self.node(NodeContext::Block),
        }
    }

    /// `ParseDocumentEnd`. Then the text must end (`Composer.getSingleNode`).
    fn document_end(&mut self) -> Result<Event, SyntaxError> {
        if matches!(self.peek()?, TokenKind::Directive(_)) {
            return Err(self.unexpected("`...` before directives"));
        }

        while *self.peek()? == TokenKind::DocumentEnd {
            self.scanner.next()?;
        }

        match self.peek()? {
            TokenKind::StreamEnd => {
                self.state = State::Done;
                Ok(Event::Finish)
            }
            TokenKind::DocumentStart | TokenKind::Directive(_) => Err(SyntaxError {
                reason: "expected a single document, but found another one".to_owned(),
                span: self.scanner.peek()?.span,
            }),
            _ => Err(self.unexpected("the end of the document")),
        }
    }

    // Nodes.

    /// `parseNode`.
    fn node(&mut self, context: NodeContext) -> Result<Event, SyntaxError> {
        if matches!(self.peek()?, TokenKind::Alias(_)) {
            return self.alias();
        }

        let (properties, properties_end) = self.properties()?;
        let span = self.scanner.peek()?.span;
        let allows_blocks = context != NodeContext::Flow;
        match self.peek()? {
            TokenKind::BlockEntry if context == NodeContext::BlockMapping => {
                self.state = State::IndentlessSequence;
                Ok(Event::Sequence(properties, span))
            }
            TokenKind::Scalar(..) => self.scalar(properties),
            TokenKind::FlowSequenceStart => {
                let first = State::FlowSequence { first: true };
                self.begin(first, Event::Sequence(properties, span))
            }
            TokenKind::FlowMappingStart => {
                let first = State::FlowMapping { first: true };
                self.begin(first, Event::Mapping(properties, span))
            }
            TokenKind::BlockSequenceStart if allows_blocks => {
                self.begin(State::BlockSequence, Event::Sequence(properties, span))
            }
            TokenKind::BlockMappingStart if allows_blocks => {
                self.begin(State::BlockMappingKey, Event::Mapping(properties, span))
            }
            _ => {
                let Some(end) = properties_end else {
                    return Err(self.unexpected("a value"));
                };
                self.pop();
                // An empty text with the tag `!` is a string.
                let is_plain = properties.tag.is_none();
                let empty = JavaString::default();
                Ok(Event::Scalar(
                    empty,
                    is_plain,
                    properties,
                    Span::new(end, end),
                ))
            }
        }
    }

    fn alias(&mut self) -> Result<Event, SyntaxError> {
        self.pop();
        let Token { kind, span } = self.scanner.next()?;
        let name = match kind {
            TokenKind::Alias(name) => name,
            _ => String::new(),
        };
        Ok(Event::Alias(name, span))
    }

    /// Skips the token that begins a list or a map.
    fn begin(&mut self, state: State, event: Event) -> Result<Event, SyntaxError> {
        self.scanner.next()?;
        self.state = state;
        Ok(event)
    }

    fn scalar(&mut self, properties: Properties) -> Result<Event, SyntaxError> {
        self.pop();
        let Token { kind, span } = self.scanner.next()?;
        let (text, is_plain) = match kind {
            TokenKind::Scalar(text, is_plain) => (text, is_plain),
            _ => (JavaString::default(), true),
        };
        Ok(Event::Scalar(text, is_plain, properties, span))
    }

    /// An anchor and a tag, in any order, and their end. The end is `None` if there is neither.
    fn properties(&mut self) -> Result<(Properties, Option<usize>), SyntaxError> {
        let mut properties = Properties::default();
        let mut end = None;
        loop {
            let is_property = match self.peek()? {
                TokenKind::Anchor(_) => properties.anchor.is_none(),
                TokenKind::Tag(..) => properties.tag.is_none(),
                _ => false,
            };
            if !is_property {
                return Ok((properties, end));
            }

            let Token { kind, span } = self.scanner.next()?;
            end = Some(span.end);
            match kind {
                TokenKind::Anchor(name) => properties.anchor = Some(name),
                TokenKind::Tag(handle, suffix) => {
                    properties.tag = Some(self.full_tag(handle, &suffix, span)?);
                }
                _ => {}
            }
        }
    }

    /// Replaces the handle of a tag by its prefix.
    fn full_tag(
        &self,
        handle: Option<String>,
        suffix: &str,
        span: Span,
    ) -> Result<String, SyntaxError> {
        let prefix = match handle {
            None => "",
            Some(handle) => {
                self.tags
                    .get(&handle)
                    .map(String::as_str)
                    .ok_or_else(|| SyntaxError {
                        reason: "found a tag (`!`) with a handle that no directive defines"
                            .to_owned(),
                        span,
                    })?
            }
        };

        Ok(format!("{prefix}{suffix}"))
    }
}

/// Adds the two handles that every document has to those that its directives define.
fn with_default_handles(mut handles: HashMap<String, String>) -> HashMap<String, String> {
    for (handle, prefix) in [("!", "!"), ("!!", PREFIX)] {
        handles
            .entry(handle.to_owned())
            .or_insert_with(|| prefix.to_owned());
    }
    handles
}
