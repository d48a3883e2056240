//! `--select` and `--ignore`: ids of rules, beginnings of ids, or names.

use super::nearest::nearest;
use super::rule::Rule;
use crate::words::usual_word;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    select: Vec<String>,
    ignore: Vec<String>,
}

impl Selection {
    /// Checks the given ids and names. If `select` is empty, all rules are selected.
    ///
    /// # Errors
    /// Fails if a word is not the id or name of a rule. The message suggests the most similar one.
    pub fn new(rules: &[&Rule], select: &[String], ignore: &[String]) -> Result<Self, String> {
        let is_known = |word: &&String| rules.iter().any(|rule| matches(word, rule));
        if let Some(unknown) = select.iter().chain(ignore).find(|word| !is_known(word)) {
            let names = rules.iter().flat_map(|rule| [rule.id, rule.name]);
            let hint = nearest(unknown, names)
                .map_or_else(String::new, |near| format!("; did you mean `{near}`?"));
            return Err(format!("no rule is called `{unknown}`{hint}"));
        }

        Ok(Self {
            select: select.to_vec(),
            ignore: ignore.to_vec(),
        })
    }

    /// True if the rule is selected and not ignored.
    pub fn takes(&self, rule: &Rule) -> bool {
        let is_selected =
            self.select.is_empty() || self.select.iter().any(|word| matches(word, rule));
        is_selected && !self.ignore.iter().any(|word| matches(word, rule))
    }
}

/// True if the word means this rule: `HA`, `HA0`, `HA003`, `missing-storage-dir` or `all`.
fn matches(word: &str, rule: &Rule) -> bool {
    let usual = usual_word(word);
    let is_beginning_of_id = !usual.is_empty() && rule.id.to_lowercase().starts_with(&usual);
    usual == "all" || usual == rule.name || is_beginning_of_id
}

#[cfg(test)]
mod tests {
    use super::Selection;
    use crate::rules::list::RULES;

    #[test]
    fn families_names_and_errors() {
        let words = |list: &[&str]| list.iter().map(|s| (*s).to_owned()).collect::<Vec<_>>();
        let selection = Selection::new(RULES, &words(&["HA"]), &words(&["missing-quorum"]))
            .expect("known words");
        let taken: Vec<&str> = RULES
            .iter()
            .filter(|r| selection.takes(r))
            .map(|r| r.id)
            .collect();
        assert!(
            taken.iter().all(|id| id.starts_with("HA"))
                && !taken.contains(&"HA004")
                && taken.contains(&"HA003")
        );
        let error = Selection::new(RULES, &words(&["missing-qorum"]), &[]).expect_err("unknown");
        assert!(error.contains("missing-quorum"), "{error}");
    }
}
