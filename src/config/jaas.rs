//! Reads a JAAS file, which tells a Java program how to log in:
//! `Client { some.LoginModule required username="flink" password="..."; };`

/// One way to log in. It has no `Debug`, because its options can hold a password.
#[allow(missing_debug_implementations)]
pub struct LoginModule {
    /// The name of the section, for example `Client`.
    pub section: String,
    pub class: String,
    options: Vec<(String, String)>,
}

impl LoginModule {
    /// The value of an option. The last one of that name counts.
    pub fn option(&self, name: &str) -> Option<&str> {
        let (_, value) = self.options.iter().rfind(|(key, _)| key == name)?;
        Some(value)
    }
}

#[derive(PartialEq)]
enum Token {
    /// A word, or a text that was in quotes.
    Text(String),
    Sign(char),
}

/// The login modules of all sections.
///
/// # Errors
/// The number of the line where the file stops being valid. The error repeats no text of the file,
/// because any of it can be a password.
pub fn read(text: &str) -> Result<Vec<LoginModule>, usize> {
    let mut reader = Reader {
        rest: text,
        last: text,
    };
    let modules = reader.sections();

    modules.ok_or_else(|| {
        let valid_part = &text[..text.len() - reader.last.len()];
        valid_part.matches('\n').count() + 1
    })
}

struct Reader<'a> {
    rest: &'a str,
    /// The text from the beginning of the last token.
    last: &'a str,
}

impl Reader<'_> {
    fn sections(&mut self) -> Option<Vec<LoginModule>> {
        let mut modules = Vec::new();
        while let Some(token) = self.next() {
            let Token::Text(section) = token else {
                return None;
            };
            self.sign('{')?;
            loop {
                match self.next()? {
                    Token::Sign('}') => break,
                    Token::Text(class) => modules.push(self.module(&section, class)?),
                    Token::Sign(_) => return None,
                }
            }
            self.sign(';')?;
        }
        Some(modules)
    }

    /// Reads what follows the class: a word such as `required`, the options and a semicolon.
    fn module(&mut self, section: &str, class: String) -> Option<LoginModule> {
        self.text()?;
        let mut options = Vec::new();
        while let Token::Text(name) = self.next()? {
            self.sign('=')?;
            options.push((name, self.text()?));
        }

        self.last.starts_with(';').then(|| LoginModule {
            section: section.to_owned(),
            class,
            options,
        })
    }

    fn sign(&mut self, sign: char) -> Option<()> {
        (self.next()? == Token::Sign(sign)).then_some(())
    }

    fn text(&mut self) -> Option<String> {
        match self.next()? {
            Token::Text(text) => Some(text),
            Token::Sign(_) => None,
        }
    }

    fn next(&mut self) -> Option<Token> {
        self.skip_comments();
        let first = self.rest.chars().next()?;
        self.last = self.rest;

        let is_word = |c: char| c.is_alphanumeric() || ".-_$*".contains(c);
        if is_word(first) {
            let end = self.rest.find(|c| !is_word(c)).unwrap_or(self.rest.len());
            let (word, rest) = self.rest.split_at(end);
            self.rest = rest;
            return Some(Token::Text(word.to_owned()));
        }

        self.rest = &self.rest[first.len_utf8()..];
        Some(match first {
            '"' | '\'' => Token::Text(self.quoted(first)),
            sign => Token::Sign(sign),
        })
    }

    /// The text up to the closing quote or the end of the line, as `StreamTokenizer` reads it.
    fn quoted(&mut self, quote: char) -> String {
        let mut text = String::new();
        let mut characters = self.rest.chars();
        while let Some(c) = characters.next().filter(|c| *c != quote && *c != '\n') {
            let unescaped = (c == '\\').then(|| characters.next()).flatten();
            text.push(match unescaped {
                Some('n') => '\n',
                Some('t') => '\t',
                Some('r') => '\r',
                other => other.unwrap_or(c),
            });
        }
        self.rest = characters.as_str();
        text
    }

    /// Skips blanks and comments. For Java, a single slash begins a comment, too.
    fn skip_comments(&mut self) {
        loop {
            self.rest = self.rest.trim_start();
            let end = match self.rest.as_bytes() {
                [b'/', b'*', ..] => "*/",
                [b'/', ..] => "\n",
                _ => return,
            };
            self.rest = self.rest.split_once(end).map_or("", |(_, rest)| rest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn sections_with_comments_and_quotes() {
        let text = "/* two\nsections */ Server { a.B required; };\n\
                    Client { // for ZooKeeper\n c.D required username=flink\n \
                    password=\"x;\\\"y // z\"; };";
        let modules = read(text).expect("it is valid");
        let client = &modules[1];
        assert_eq!([&client.section, &client.class], ["Client", "c.D"]);
        assert_eq!(client.option("username"), Some("flink"));
        assert_eq!(client.option("password"), Some("x;\"y // z"));
    }

    #[test]
    fn an_error_is_the_number_of_its_line() {
        let line = |text| read(text).err();
        assert_eq!(line("Client {\n a.B required\n user=\"x\"\n};"), Some(4));
        assert_eq!(line("Client {\n a.B required;\n}\n"), Some(3));
        assert_eq!(line("\n= ü"), Some(2));
        assert_eq!(line(""), None);
    }
}
