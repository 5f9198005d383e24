//! Ranks documents by BM25: the score of the whole document, plus that of its best passage.

use super::tokenizer::may_mean;
use std::collections::BTreeMap;
use wavetank_base::collections::by_key;

/// BM25's `k1`: how much repeating a term adds.
const SATURATION: f64 = 4.0;
/// BM25's `b`: how much a long text is discounted.
const LENGTH_DISCOUNT: f64 = 0.2;
/// The weight of two adjacent terms, beside their own.
const PAIR_WEIGHT: f64 = 0.25;
/// Results below this share of the best score are left out.
const SCORE_MIN: f64 = 0.4;

#[derive(Default)]
pub struct FullTextIndex {
    documents: SearchTermPostings,
    passages: SearchTermPostings,
    /// The document of each passage.
    owners: Vec<usize>,
}

impl FullTextIndex {
    /// Adds the next passage to the last document or a new one. Each term counts `weight` times.
    pub fn add(&mut self, document: usize, terms: &[String], weight: f64) {
        for (term, _) in with_pairs(terms) {
            self.documents.add(document, term.clone(), weight);
            self.passages.add(self.owners.len(), term, weight);
        }
        self.owners.push(document);
    }

    /// The number of the best passage of each matching document, best first.
    pub fn search(&self, query: &[String]) -> Vec<usize> {
        let known = &self.documents.counts;
        let correct = |typed: &String| {
            let meant = || known.keys().find(|term| !term.contains(' ') && may_mean(typed, term));
            if known.contains_key(typed) { typed } else { meant().unwrap_or(typed) }.clone()
        };
        let query = with_pairs(&query.iter().map(correct).collect::<Vec<_>>());
        let documents = self.documents.score(&query);
        let mut best = vec![(0, 0.0); documents.len()];
        for (passage, score) in self.passages.score(&query).into_iter().enumerate() {
            let document = self.owners[passage];
            if score + documents[document] > best[document].1 {
                best[document] = (passage, score + documents[document]);
            }
        }
        let least = SCORE_MIN * best.iter().map(|(_, score)| *score).fold(0.0, f64::max);
        best.retain(|(_, score)| *score > least);
        by_key(best, |(_, score)| (score * -1e6) as i64).into_iter().map(|(passage, _)| passage).collect()
    }
}

fn with_pairs(terms: &[String]) -> Vec<(String, f64)> {
    let pairs = terms.windows(2).map(|pair| (pair.join(" "), PAIR_WEIGHT));
    terms.iter().map(|term| (term.clone(), 1.0)).chain(pairs).collect()
}

#[derive(Default)]
struct SearchTermPostings {
    /// For each term: the texts that have it, and how often.
    counts: BTreeMap<String, Vec<(usize, f64)>>,
    lengths: Vec<f64>,
}

impl SearchTermPostings {
    fn add(&mut self, text: usize, term: String, weight: f64) {
        self.lengths.resize(text + 1, 0.0);
        self.lengths[text] += 1.0;
        let counts = self.counts.entry(term).or_default();
        match counts.last_mut() {
            Some((last, count)) if *last == text => *count += weight,
            _ => counts.push((text, weight)),
        }
    }

    fn score(&self, query: &[(String, f64)]) -> Vec<f64> {
        let total = self.lengths.len() as f64;
        let mean_length = self.lengths.iter().sum::<f64>() / total;
        let mut scores = vec![0.0; self.lengths.len()];
        for (at, word @ (term, weight)) in query.iter().enumerate() {
            let Some(counts) = self.counts.get(term).filter(|_| !query[..at].contains(word)) else {
                continue;
            };
            let rarity = f64::log10(1.0 + total / counts.len() as f64);
            for &(text, count) in counts {
                let length = 1.0 + LENGTH_DISCOUNT * (self.lengths[text] / mean_length - 1.0);
                scores[text] += weight * rarity * count / (count + SATURATION * length);
            }
        }
        scores
    }
}
