// Full-text search in English and Chinese, ranked by BM25F (Robertson and Zaragoza, 2009).
//
// Documents and queries are analyzed alike. A text is split into tokens: English words and single
// Chinese characters. The longest run of tokens that assets/data/search_words.json lists becomes
// one term, which its synonyms in both languages share. Other English words are stemmed, other
// Chinese text is indexed by pairs of characters, and stop words are dropped.
//
// A long question shares scattered words with many documents. A document therefore also scores for
// the one of its wordings (a title or a keyword phrase) that the query covers best. People also use
// neighboring concepts loosely, such as "log" for "entry", so a related word is a partial match.
//
// If a question finds nothing useful, add its words to search_words.json, or a short wording to the
// answer's "keywords" in assets/data/faq.json. The ranking parameters have little effect.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace raft::course {

// The fields of a document, from the most to the least important. Each may mix languages.
struct SearchDocument {
    std::string title{};     // One line per language.
    std::string keywords{};  // Phrases, separated by commas.
    std::string text{};
    std::string parent_title{};  // For a part of something larger, the title of the whole.
};

struct SearchHit {
    std::size_t document_index = 0;  // Index into the documents of the `SearchIndex`.
    float score = 0;                 // Positive. Comparable only among the hits of one query.
    bool matches_all_words = false;  // No word of the query is missing, except stop words.
};

class SearchIndex {
  public:
    SearchIndex() = default;
    explicit SearchIndex(std::span<const SearchDocument> documents);

    // Returns the documents that contain a term of `query` or a related one, in document order. The
    // last word may be unfinished, and a word that occurs nowhere is read as a typing error. A
    // query of stop words alone finds the titles that contain all of them. Accepts any bytes.
    [[nodiscard]] std::vector<SearchHit> Find(std::string_view query) const;

  private:
    struct Posting {
        std::uint64_t term = 0;
        std::uint32_t document_index = 0;
        float frequency = 0;  // Summed over the fields, weighted and normalized by their lengths.
    };

    using TermWeights = std::map<std::uint64_t, float>;

    struct Wording {
        std::uint32_t document_index = 0;
        std::vector<std::uint64_t> terms{};  // Sorted and distinct.
        float weight = 0;                    // The sum of `Specificity` over `terms`.
    };

    // Appends the wordings of `document`. REQUIRES: `postings_` is complete.
    void AddWordings(const SearchDocument& document, std::uint32_t document_index);
    [[nodiscard]] float InverseDocumentFrequency(std::uint64_t term) const;
    // Returns the inverse document frequency of `term`, reduced unless it names a concept of Raft.
    [[nodiscard]] float Specificity(std::uint64_t term) const;
    // Returns the terms that are related to `query_words` and not among them, with lower weights.
    [[nodiscard]] TermWeights RelatedTerms(const TermWeights& query_words) const;
    // Returns the score of each document's best wording: the weight of the words that it shares
    // with the query, times the share of the wording that they make up.
    [[nodiscard]] std::vector<float> WordingScores(const TermWeights& query_words) const;
    // Returns one hit per document, with a score of 0 if it has no term of `tokens`.
    [[nodiscard]] std::vector<SearchHit> Score(std::span<const std::string> tokens) const;
    // Returns the most frequent words that start with `prefix` and are longer.
    [[nodiscard]] std::vector<std::string> Completions(const std::string& prefix) const;
    // Returns the word that `word` is most likely a typing error of, or else `word`.
    [[nodiscard]] std::string Corrected(const std::string& word) const;
    // Returns whether some form of `word` is in a document or in the list of words.
    [[nodiscard]] bool Knows(const std::string& word) const;
    [[nodiscard]] std::span<const Posting> PostingsOf(std::uint64_t term) const;

    std::size_t document_count_ = 0;
    std::vector<Posting> postings_{};  // Sorted by term, then by document.
    std::vector<Wording> wordings_{};
    std::map<std::string, int> word_counts_{};  // The English words as written, in lower case.
};

// Identifies the words of a phrase, whatever their forms, synonyms and language.
using SearchTopic = std::vector<std::uint64_t>;

// Returns the things that `text` names, without stop words. "What is the difference between a term
// and an index?" has the same two topics as "terms, indices".
[[nodiscard]] std::vector<SearchTopic> TopicsOf(std::string_view text);

// Returns whether `query` has a question mark or a word such as "why".
[[nodiscard]] bool IsWordedAsQuestion(std::string_view query);

}  // namespace raft::course
