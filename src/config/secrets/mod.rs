//! Finds and masks secrets in values, texts, znodes and configuration files.
//!
//! Not here: the code that masks the output, which is in `report`.

mod command;
mod file;
mod find;
mod forms;
mod generated;
mod likely;
mod logins;
pub(super) mod names;
pub(super) mod pairs;

pub use command::{command_secrets, has_unusual_digits, is_flag_name, quotable_argument};
pub use file::{Masked, spans, values};
pub(crate) use generated::looks_generated;
pub(crate) use likely::{begins_with_login, is_cut_in_login};
pub use names::{HIDDEN, is_sensitive};
pub use pairs::likely_secrets;
pub(crate) use pairs::without_likely_secrets;

use super::source::Span;
use std::borrow::Cow;

/// The value of a key, masked if it is a secret or contains one.
pub fn masked(key: &str, value: &str) -> String {
    if is_sensitive(key) {
        return HIDDEN.to_owned();
    }
    text(value).into_owned()
}

/// A masked secret may have contained a quote, and without it, another part of the text looks like
/// a secret. So masking is repeated until nothing changes. A text that still changes after so many
/// rounds was written to deceive fctl, and is hidden completely.
const MAX_ROUNDS: usize = 8;

/// Masks the secrets in a text.
pub fn text(text: &str) -> Cow<'_, str> {
    let mut shown = Cow::Borrowed(text);
    for _ in 0..MAX_ROUNDS {
        let secrets = find::secrets(shown.as_bytes());
        let is_masked = secrets
            .iter()
            .all(|span| shown.get(span.start..span.end) == Some(HIDDEN));
        if is_masked {
            return shown;
        }
        shown = Cow::Owned(find::mask_spans(&shown, &secrets));
    }
    Cow::Borrowed(HIDDEN)
}

/// Masks the secrets in the bytes of a znode. Each byte of a secret becomes a `*`, because
/// serialised objects contain the lengths of their texts.
pub fn bytes(data: &[u8]) -> Cow<'_, [u8]> {
    let mut shown = Cow::Borrowed(data);
    for _ in 0..MAX_ROUNDS {
        let mut secrets = find::secrets(&shown);
        secrets.retain(|span| shown[span.start..span.end].iter().any(|b| *b != b'*'));
        if secrets.is_empty() {
            return shown;
        }
        for Span { start, end } in secrets {
            shown.to_mut()[start..end].fill(b'*');
        }
    }
    Cow::Owned(vec![b'*'; data.len()])
}

/// Masks a text that is recorded together with the bytes of a znode. If a part of both was equal,
/// it is still equal.
pub fn recorded(text: &str) -> Cow<'_, str> {
    match bytes(text.as_bytes()) {
        Cow::Borrowed(_) => Cow::Borrowed(text),
        Cow::Owned(shown) => Cow::Owned(String::from_utf8_lossy(&shown).into_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::{bytes, masked, text};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn no_password_of_a_uri_survives(front in PIECES, inside in "[!-~äß]{0,12}") {
            prop_assume!(!inside.contains(":/"));
            let planted = format!("{front} s3://user:{inside}hushhush@bucket/x");
            let shown = text(&planted);
            prop_assert!(!shown.contains("hushhush"), "{shown}");
            prop_assert_eq!(text(&shown), shown.clone());
            let data = bytes(planted.as_bytes());
            prop_assert_eq!(data.len(), planted.len());
            prop_assert_eq!(bytes(&data), data.clone());
        }
    }

    /// Signs and words that mean something to the masker.
    const PIECES: &str = "(password|://|: |=|\"|'|`|\\\\|\\{|\\}|,|;|@|--token|-D| |a|ä|\n|Cookie|\\*|\\|\n|\\.\\.\\.|/|:80){0,12}";

    #[test]
    fn values_and_parts_of_values() {
        assert_eq!(masked("s3.secret-key", "abc"), "******");
        assert_eq!(masked("s3.access-key", "abc"), "******");
        for (before, after) in [
            (
                "-Djavax.net.ssl.keyStorePassword=changeit -Dx=y",
                "-Djavax.net.ssl.keyStorePassword=****** -Dx=y",
            ),
            ("x -Ds3.secret-key abc y", "x -Ds3.secret-key ****** y"),
            ("x -D s3.secret-key abc y", "x -D s3.secret-key ****** y"),
            (
                r#"["--db.password", "a b", "-D", "s3.secret-key","c", "y"]"#,
                r#"["--db.password", ******, "-D", "s3.secret-key",******, "y"]"#,
            ),
            ("host=h;password=a b;user=c d", "host=h;password=****** d"),
            ("password=a b;User Id=c", "password=****** Id=c"),
            ("password=a token: b;c=d e", "password=****** token: ******"),
            ("h?password=a b c&user=d e", "h?password=****** e"),
            ("h;password={a; b=c} d", "h;password=****** d"),
            ("-Da.password=b -Dc;d=e", "-Da.password=****** -Dc;d=e"),
            ("password=a run;exit", "password=****** run;exit"),
            ("http://u:p@h/x", "http://******@h/x"),
            ("[{password: x}, y]", "[{password: ******}, y]"),
            (
                r#"-Da.keyStorePassword="x y, z" -Db=c"#,
                r"-Da.keyStorePassword=****** -Db=c",
            ),
            ("`-Da.password=x` is set", "`-Da.password=******` is set"),
            ("s3://AK:ab/C?D,#:@e@bucket/x y", "s3://******@bucket/x y"),
            ("https://ghp_x@h, http://h", "https://******@h, http://h"),
            ("s3://a:b@x/y,s3://c:d@z", "s3://******@x/y,s3://******@z"),
            ("redis.auth: x, snowflake.passcode=y", "redis.auth: ******"),
            (
                "jwt.signing.key=x and jwt.signingKey=y",
                "jwt.signing.key=****** and jwt.signingKey=******",
            ),
            (
                "basic.auth.user.info=x and BASIC_AUTH_USER_INFO=y",
                "basic.auth.user.info=****** and BASIC_AUTH_USER_INFO=******",
            ),
            ("pull with ghp_0123456789.", "pull with ******."),
            ("(AKIAIOSFODNN7EXAMPLE)", "(******)"),
            (
                "a -----BEGIN RSA PRIVATE KEY-----\nxyz\n-----END RSA PRIVATE KEY----- b",
                "a ****** b",
            ),
            ("-----BEGIN PRIVATE KEY-----\nxyz", "******"),
        ] {
            assert_eq!(text(before), after);
            assert_eq!(text(after), after, "masking twice changes nothing");
        }
    }

    #[test]
    fn what_is_no_secret() {
        for shown in [
            "akka.tcp://flink@h:6123/user/rpc/dispatcher_1",
            "pekko.ssl.tcp://flink@h:6123/user",
            "hdfs://nn:8020/user/flink@REALM/ha",
            "s3://bucket/users/jane@example.com/ha",
            "abfss://container@account.dfs.core.windows.net/ha",
            "passing: 1, the fencing token, state.backend: rocksdb",
            "write `s3.secret-key: ...`",
            "ssl.keystore: /etc/x.jks",
            "-Djavax.net.ssl.keyStore=/etc/secrets/x.jks",
            "token-provider.class: org.example.Provider",
            "bypass: true, compass: north",
            "secret-store-1:2181,secret-store-2:2181",
            "http://auth:8080/x",
            "mail.smtp.auth=true, ssl.client.auth=required, oauth: x",
            "ASIA-PACIFIC-SOUTHEAST-1, half_a_word_of_more_than_thirty_letters, task-1, disk_live_migration",
            "npm_config_registry, dapi-gateway, xapp-1",
            "-----BEGIN CERTIFICATE-----\nxyz\n-----END CERTIFICATE-----",
            "://",
            "@",
            "=",
        ] {
            assert_eq!(text(shown), shown);
        }
    }

    #[test]
    fn unclosed_quotes_do_not_take_long() {
        let shown = text(&"\\'password=hush\n".repeat(200_000)).into_owned();
        assert!(!shown.contains("hush"));
    }

    #[test]
    fn bytes_keep_their_length() {
        for (before, after) in [
            (
                "s3://AKIA:s3cr3t@bucket/ha x",
                "s3://***********@bucket/ha x",
            ),
            (
                "t\0\u{1}1hdfs://nn:8020/flink/a@b:c",
                "t\0\u{1}1hdfs://nn:8020/flink/a@b:c",
            ),
            ("a://u:p@x b://v:pw@y", "a://***@x b://****@y"),
            // The letter after the NUL is the length of the text.
            ("t\0Aghp_0123456789 x", "t\0A************** x"),
        ] {
            assert_eq!(*bytes(before.as_bytes()), *after.as_bytes(), "{before}");
        }
    }
}
