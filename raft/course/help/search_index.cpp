// Text analysis, the inverted index, and the correction and completion of queries.
#include "raft/course/help/search_index.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <iterator>
#include <set>
#include <utility>

#include "raft/base/data_file.h"
#include "raft/base/text.h"
#include "raft/sim/script/token_reader.h"

namespace raft::course {

namespace {

// ---- Tokens ----

// Stands for any punctuation that ends a phrase.
constexpr std::string_view kPunctuationToken = ".";

bool IsAsciiLower(char c) {
    return c >= 'a' && c <= 'z';
}
bool IsAsciiUpper(char c) {
    return c >= 'A' && c <= 'Z';
}
bool IsChineseToken(std::string_view token) {
    return static_cast<unsigned char>(token.front()) >= 0x80;
}

// Removes the ending of an English word, so that "replicas" matches "replica", and "replicated"
// matches "replication". The result need not be a word.
std::string StemOf(std::string word) {
    const auto strip = [&](std::string_view ending, std::size_t stem_length_min) {
        if (!word.ends_with(ending) || word.size() < ending.size() + stem_length_min) return false;
        word.resize(word.size() - ending.size());
        return true;
    };
    const auto vowel_at = [&](std::size_t at) {
        return std::string_view("aeiou").find(word[at]) != std::string_view::npos;
    };
    if (!word.ends_with("ss") && !word.ends_with("us")) strip("s", 3);
    if (!word.ends_with("eed") && (strip("ed", 3) || strip("ing", 3))) {
        const char last_char = word.back();
        if (word.size() > 3 && last_char == word[word.size() - 2] && last_char != 'l' &&
            last_char != 's') {
            word.pop_back();  // "committed"
        } else if (word.size() == 3 && vowel_at(1) && !vowel_at(2) && last_char < 'w') {
            word += 'e';  // "voted", but not "fixed"
        }
    }
    if (!word.ends_with("ply")) strip("ly", 4);
    if (word.ends_with("tion")) strip("ion", 4);
    strip("e", 4);
    if (word.size() > 3 && word.back() == 'y') word.back() = 'i';
    return word;
}

// Appends the parts of an identifier such as "TestFigure8" or "last_index", in lower case. "S1" and
// "2PC" have one part.
void AppendIdentifierParts(std::string_view word, std::vector<std::string>& tokens) {
    std::string part;
    for (std::size_t i = 0; i <= word.size(); ++i) {
        const char c = i < word.size() ? word[i] : '_';
        const bool lower_follows = i + 1 < word.size() && IsAsciiLower(word[i + 1]);
        const bool starts_part =
            part.size() > 1 && IsAsciiLower(word[i - 1]) && (IsAsciiUpper(c) || IsDigit(c));
        const bool follows_number = !part.empty() && IsDigit(part.back()) && IsAsciiUpper(c);
        if (!part.empty() && (c == '_' || starts_part || (follows_number && lower_follows)))
            tokens.push_back(std::exchange(part, {}));
        if (c != '_') part += ToLower(c);
    }
}

// The term of each listed phrase, by the stems of its tokens, each followed by a space.
using PhraseTable = std::map<std::string, std::uint64_t, std::less<>>;
constexpr std::uint64_t kStopWordTerm = 0;
constexpr std::uint64_t kQuestionWordTerm = 1;  // Also a stop word.

// Splits `text` into words in lower case, Chinese characters and `kPunctuationToken`. An identifier
// is split too, unless `phrases` lists it or is null.
std::vector<std::string> Tokenize(std::string_view text, const PhraseTable* phrases) {
    const auto is_word_char = [](char c) {
        return IsAsciiLower(c) || IsAsciiUpper(c) || IsDigit(c) || c == '_';
    };
    std::vector<std::string> tokens;
    while (!text.empty()) {
        std::size_t length = 0;
        while (length < text.size() && is_word_char(text[length])) ++length;
        if (length == 0) {
            const Utf8Char next_char = FirstUtf8Char(text);
            text.remove_prefix(next_char.bytes.size());
            if (next_char.code_point >= 0x4E00 && next_char.code_point <= 0x9FFF) {
                tokens.emplace_back(next_char.bytes);
            } else if (next_char.code_point != ' ' && next_char.code_point != '-') {
                tokens.emplace_back(kPunctuationToken);
            }
            continue;
        }
        const std::string_view word = text.substr(0, length);
        text.remove_prefix(length);
        if (word.ends_with('n') && (text.starts_with("'t") || text.starts_with("\u2019t"))) {
            tokens.emplace_back("not");
            text.remove_prefix(text.find('t') + 1);
            continue;
        }
        const std::size_t first_part = tokens.size();
        AppendIdentifierParts(word, tokens);
        if (tokens.size() < first_part + 2) continue;
        std::string whole_word = ToLower(word);
        std::erase(whole_word, '_');
        if (phrases != nullptr && !phrases->contains(StemOf(whole_word) + " ")) continue;
        tokens.resize(first_part);
        tokens.push_back(std::move(whole_word));
    }
    return tokens;
}

// ---- The list of words ----

struct SearchWords {
    PhraseTable phrases{};
    std::vector<std::string> english_words{};  // Those of the synonyms, as written.
    // The terms of "synonyms", which name Raft's concepts, unlike those of "general_words".
    std::set<std::uint64_t> technical_terms{};
    // All pairs of terms that share a line of "related_words", in both orders.
    std::set<std::pair<std::uint64_t, std::uint64_t>> related_terms{};
};

// Adds a line of "related_words". REQUIRES: `words.phrases` is complete.
void AddRelatedWords(const DataValue& line, SearchWords& words) {
    std::vector<std::uint64_t> terms;
    for (const std::string_view phrase : SplitAt(line.String(), ',')) {
        std::string key;
        for (const std::string& token : Tokenize(phrase, nullptr)) key += StemOf(token) + " ";
        const auto listed = words.phrases.find(key);
        if (listed == words.phrases.end() || listed->second <= kQuestionWordTerm)
            line.Fail("\"" + std::string(Trim(phrase)) + "\" is not a synonym or a general word");
        for (const std::uint64_t earlier_term : terms) {
            words.related_terms.emplace(earlier_term, listed->second);
            words.related_terms.emplace(listed->second, earlier_term);
        }
        terms.push_back(listed->second);
    }
}

SearchWords ReadSearchWords() {
    SearchWords words;
    const auto add = [&](const DataValue& line, std::string_view phrase, std::uint64_t term) {
        std::string key;
        std::string joined_tokens;
        for (const std::string& token : Tokenize(phrase, nullptr)) {
            key += StemOf(token) + " ";
            joined_tokens += token;
            if (term > kQuestionWordTerm && !IsChineseToken(token))
                words.english_words.push_back(token);
        }
        if (words.phrases.emplace(key, term).first->second != term)
            line.Fail("\"" + std::string(phrase) + "\", or another form of it, is listed twice");
        // "prevote" is "pre-vote".
        if (!IsChineseToken(joined_tokens))
            words.phrases.emplace(StemOf(joined_tokens) + " ", term);
    };
    const DataValue file = ReadDataFile("search_words.json");
    for (const auto& [key, term] :
         {std::pair{"stop_words", kStopWordTerm}, {"question_words", kQuestionWordTerm}}) {
        for (const DataValue& line : file.At(key).Items()) {
            for (const std::string_view word : SplitWords(line.String())) add(line, word, term);
        }
    }
    for (const std::string_view key : {"synonyms", "general_words"}) {
        for (const DataValue& line : file.At(key).Items()) {
            const std::uint64_t term = Fnv1a(line.String(), Fnv1a(key));
            if (key == "synonyms") words.technical_terms.insert(term);
            for (const std::string_view phrase : SplitAt(line.String(), ','))
                add(line, Trim(phrase), term);
        }
    }
    for (const DataValue& line : file.At("related_words").Items()) AddRelatedWords(line, words);
    return words;
}

const SearchWords& ListedWords() {
    static const SearchWords words = ReadSearchWords();
    return words;
}

struct PhraseMatch {
    std::size_t length = 0;  // In tokens; 0 if no phrase matches.
    std::uint64_t term = kStopWordTerm;
};

// Returns the longest listed phrase at the start of `stems`.
PhraseMatch LongestPhrase(std::span<const std::string> stems) {
    const PhraseTable& phrases = ListedWords().phrases;
    PhraseMatch longest;
    std::string key;
    for (std::size_t i = 0; i < stems.size(); ++i) {
        key.append(stems[i]).append(" ");
        const auto next = phrases.lower_bound(key);
        if (next == phrases.end() || !next->first.starts_with(key)) break;
        if (next->first == key) longest = {i + 1, next->second};
    }
    return longest;
}

// ---- Terms ----

enum class TermRole : std::uint8_t {
    kWord,      // A word, or a listed phrase.
    kPart,      // A word within a listed phrase: "timeout" in "election timeout".
    kPair,      // Two neighboring words, in either order.
    kSpelling,  // One token, without its synonyms. Only titles are indexed by these.
};

struct SearchTerm {
    std::uint64_t id = 0;
    TermRole role = TermRole::kWord;
    bool is_compound = false;  // A phrase of several words, which are terms too.
};

SearchTerm SpellingTerm(const std::string& token) {
    return {Fnv1a(StemOf(token), Fnv1a("spelling")), TermRole::kSpelling};
}

// Appends the words within `phrase`, whose own term is `phrase_term`. A single Chinese character
// rarely keeps its meaning within a word, so it does not count.
void AppendParts(std::span<const std::string> phrase, std::uint64_t phrase_term,
                 std::vector<SearchTerm>& terms) {
    for (std::size_t at = 0; at < phrase.size() && phrase.size() > 1;) {
        const PhraseMatch part =
            LongestPhrase(phrase.subspan(at, phrase.size() - std::max<std::size_t>(at, 1)));
        const std::uint64_t id = part.length > 0 ? part.term : Fnv1a(phrase[at]);
        const bool is_word = part.length > 1 || !IsChineseToken(phrase[at]);
        if (is_word && id > kQuestionWordTerm && id != phrase_term &&
            phrase[at] != kPunctuationToken)
            terms.push_back({id, TermRole::kPart});
        at += std::max<std::size_t>(part.length, 1);
    }
}

std::vector<std::string> StemsOf(std::span<const std::string> tokens) {
    std::vector<std::string> stems;
    for (const std::string& token : tokens) stems.push_back(StemOf(token));
    return stems;
}

// Returns the terms of all roles but `kSpelling`.
std::vector<SearchTerm> TermsOf(std::span<const std::string> tokens) {
    const std::vector<std::string> all_stems = StemsOf(tokens);
    std::vector<SearchTerm> terms;
    std::uint64_t previous_term = 0;  // The last word since the last punctuation, or 0.
    for (std::span<const std::string> stems = all_stems; !stems.empty();) {
        const PhraseMatch phrase = LongestPhrase(stems);
        const auto matched_stems = stems.first(std::max<std::size_t>(phrase.length, 1));
        stems = stems.subspan(matched_stems.size());
        if (matched_stems[0] == kPunctuationToken) {
            previous_term = 0;
        } else if (phrase.length == 0 && IsChineseToken(matched_stems[0])) {
            if (!stems.empty() && IsChineseToken(stems[0]) && LongestPhrase(stems).length < 2)
                terms.push_back({Fnv1a(stems[0], Fnv1a(matched_stems[0])), TermRole::kPart});
        } else if (phrase.length == 0 || phrase.term > kQuestionWordTerm) {
            const std::uint64_t id = phrase.length > 0 ? phrase.term : Fnv1a(matched_stems[0]);
            const std::size_t terms_before = terms.size();
            AppendParts(matched_stems, id, terms);
            terms.push_back({id, TermRole::kWord, terms.size() >= terms_before + 2});
            if (previous_term != 0 && previous_term != id)
                terms.push_back({previous_term + id, TermRole::kPair});
            previous_term = id;
        }
    }
    return terms;
}

// ---- Ranking ----

// The parameters of BM25F. A field of `typical_word_count` has exactly its weight.
struct SearchField {
    std::string SearchDocument::*text;
    float weight;
    float typical_word_count;
};
constexpr std::array kSearchFields{SearchField{&SearchDocument::title, 3.0F, 10},
                                   SearchField{&SearchDocument::keywords, 2.5F, 20},
                                   SearchField{&SearchDocument::text, 0.6F, 40},
                                   SearchField{&SearchDocument::parent_title, 0.3F, 10}};
constexpr float kTermSaturation = 3.0F;       // k1
constexpr float kLengthNormalization = 0.4F;  // b

// The weight of a query's term, by `TermRole`.
constexpr std::array kRoleWeights{1.0F, 0.6F, 0.3F, 0.1F};
constexpr float kCompoundWeight = 0.5F;  // Reduced, because its words also score.
// All documents are about Raft, so Raft's terms are frequent, and incidental ones are rare. Plain
// BM25 would therefore rank a question by its incidental words.
constexpr float kGeneralWordWeight = 0.65F;

constexpr float kRelatedWordWeight = 0.3F;
constexpr float kWordingWeight = 0.3F;  // Of the best wording, relative to BM25F.

// Returns the sorted, distinct ids of the words among `terms`, including those within phrases.
std::vector<std::uint64_t> WordIdsOf(std::span<const SearchTerm> terms) {
    std::vector<std::uint64_t> ids;
    for (const SearchTerm& term : terms) {
        if (term.role <= TermRole::kPart) ids.push_back(term.id);
    }
    std::ranges::sort(ids);
    ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
    return ids;
}

// Returns whether one insertion, deletion, substitution or transposition turns `a` into `b`.
bool DiffersByOneEdit(std::string_view a, std::string_view b) {
    while (!a.empty() && !b.empty() && a.front() == b.front()) {
        a.remove_prefix(1);
        b.remove_prefix(1);
    }
    while (!a.empty() && !b.empty() && a.back() == b.back()) {
        a.remove_suffix(1);
        b.remove_suffix(1);
    }
    const bool is_transposition = a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0];
    return is_transposition || (a.size() <= 1 && b.size() <= 1);
}

}  // namespace

SearchIndex::SearchIndex(std::span<const SearchDocument> documents)
    : document_count_(documents.size()) {
    for (const std::string& word : ListedWords().english_words) word_counts_[word] += 1;
    std::vector<Posting> occurrences;
    for (std::uint32_t document = 0; document < documents.size(); ++document) {
        for (const SearchField& field : kSearchFields) {
            const auto tokens = Tokenize(documents[document].*field.text, &ListedWords().phrases);
            std::vector<SearchTerm> terms = TermsOf(tokens);
            for (const std::string& token : tokens) {
                if (IsAsciiLower(token.front())) word_counts_[token] += 1;
                if (field.text == &SearchDocument::title) terms.push_back(SpellingTerm(token));
            }
            const auto word_count = std::ranges::count(terms, TermRole::kWord, &SearchTerm::role);
            const float relative_length = static_cast<float>(word_count) / field.typical_word_count;
            const float frequency =
                field.weight / (1 + kLengthNormalization * (relative_length - 1));
            for (const SearchTerm& term : terms)
                occurrences.push_back({term.id, document, frequency});
        }
    }
    std::ranges::stable_sort(occurrences, {}, &Posting::term);
    for (const Posting& occurrence : occurrences) {
        if (postings_.empty() || postings_.back().term != occurrence.term ||
            postings_.back().document_index != occurrence.document_index) {
            postings_.push_back(occurrence);
        } else {
            postings_.back().frequency += occurrence.frequency;
        }
    }
    for (std::uint32_t document = 0; document < documents.size(); ++document)
        AddWordings(documents[document], document);
}

void SearchIndex::AddWordings(const SearchDocument& document, std::uint32_t document_index) {
    std::vector<std::string_view> texts = SplitAt(document.title, '\n');
    std::ranges::copy(SplitAt(document.keywords, ','), std::back_inserter(texts));
    for (const std::string_view text : texts) {
        Wording wording{document_index, WordIdsOf(TermsOf(Tokenize(text, &ListedWords().phrases)))};
        for (const std::uint64_t term : wording.terms) wording.weight += Specificity(term);
        if (!wording.terms.empty()) wordings_.push_back(std::move(wording));
    }
}

float SearchIndex::InverseDocumentFrequency(std::uint64_t term) const {
    const auto frequency = static_cast<float>(PostingsOf(term).size());
    return std::log(1 +
                    (static_cast<float>(document_count_) - frequency + 0.5F) / (frequency + 0.5F));
}

float SearchIndex::Specificity(std::uint64_t term) const {
    return InverseDocumentFrequency(term) *
           (ListedWords().technical_terms.contains(term) ? 1 : kGeneralWordWeight);
}

SearchIndex::TermWeights SearchIndex::RelatedTerms(const TermWeights& query_words) const {
    TermWeights related_terms;
    for (const auto& [term, related_term] : ListedWords().related_terms) {
        if (!query_words.contains(term) || query_words.contains(related_term)) continue;
        // A rare word must not outweigh the common one that was typed.
        const float weight =
            kRelatedWordWeight * std::min(Specificity(term), Specificity(related_term));
        related_terms[related_term] = std::max(related_terms[related_term], weight);
    }
    return related_terms;
}

std::vector<float> SearchIndex::WordingScores(const TermWeights& query_words) const {
    std::vector<float> scores(document_count_);
    for (const Wording& wording : wordings_) {
        float matched_weight = 0;
        for (const std::uint64_t term : wording.terms) {
            const auto word = query_words.find(term);
            if (word != query_words.end()) matched_weight += word->second;
        }
        float& best = scores[wording.document_index];
        best = std::max(best, matched_weight * (matched_weight / wording.weight));
    }
    return scores;
}

std::span<const SearchIndex::Posting> SearchIndex::PostingsOf(std::uint64_t term) const {
    return {std::ranges::lower_bound(postings_, term, {}, &Posting::term),
            std::ranges::upper_bound(postings_, term, {}, &Posting::term)};
}

bool SearchIndex::Knows(const std::string& word) const {
    const std::string stem = StemOf(word);
    return word_counts_.contains(word) || ListedWords().phrases.contains(stem + " ") ||
           !PostingsOf(Fnv1a(stem)).empty();
}

std::vector<std::string> SearchIndex::Completions(const std::string& prefix) const {
    constexpr std::size_t kCompletionsMax = 12;
    std::vector<std::pair<int, std::string>> ranked_words;
    for (auto it = word_counts_.upper_bound(prefix);
         it != word_counts_.end() && it->first.starts_with(prefix); ++it) {
        if (!TermsOf({&it->first, 1}).empty()) ranked_words.emplace_back(-it->second, it->first);
    }
    std::ranges::sort(ranked_words);
    ranked_words.resize(std::min(ranked_words.size(), kCompletionsMax));
    std::vector<std::string> words;
    for (auto& [count, word] : ranked_words) words.push_back(std::move(word));
    return words;
}

std::string SearchIndex::Corrected(const std::string& word) const {
    // Minimum lengths for a correction. A short word is often a different word, not a typo.
    constexpr std::size_t kLengthForOneEdit = 4;
    constexpr std::size_t kLengthForTwoEdits = 9;
    if (word.size() < kLengthForOneEdit || !IsAsciiLower(word.front()) || Knows(word)) return word;
    std::string best_word = word;
    int best_count = 0;
    std::vector<const char*> words_with_same_initial;
    for (auto it = word_counts_.lower_bound(word.substr(0, 1));
         it != word_counts_.end() && it->first.front() == word.front(); ++it) {
        words_with_same_initial.push_back(it->first.c_str());
        if (it->second <= best_count || !DiffersByOneEdit(word, it->first)) continue;
        best_word = it->first;
        best_count = it->second;
    }
    if (best_count > 0 || word.size() < kLengthForTwoEdits) return best_word;
    return sim::ClosestMatch(words_with_same_initial, word).value_or(word);
}

std::vector<SearchHit> SearchIndex::Score(std::span<const std::string> tokens) const {
    std::vector<SearchTerm> terms = TermsOf(tokens);
    const bool only_stop_words = terms.empty();
    for (const std::string& token : tokens) {
        if (token == kPunctuationToken) continue;
        const bool is_word = !IsChineseToken(token) && !TermsOf({&token, 1}).empty();
        if (only_stop_words || is_word) terms.push_back(SpellingTerm(token));
    }
    // A repeated term counts once, in its most important role.
    std::ranges::sort(terms, {},
                      [](const SearchTerm& term) { return std::pair(term.id, term.role); });
    const auto same_id = [](const SearchTerm& a, const SearchTerm& b) { return a.id == b.id; };
    terms.erase(std::unique(terms.begin(), terms.end(), same_id), terms.end());

    std::vector<SearchHit> hits(document_count_);
    std::vector<std::size_t> matched_word_counts(document_count_);
    std::size_t query_word_count = 0;
    const auto add_term = [&](std::uint64_t term, float weight) {
        for (const Posting& posting : PostingsOf(term)) {
            hits[posting.document_index].score +=
                weight * posting.frequency / (posting.frequency + kTermSaturation);
        }
    };
    TermWeights query_words;
    for (const SearchTerm& term : terms) {
        const bool is_word = term.role <= TermRole::kPart;
        const float weight = is_word ? Specificity(term.id) : InverseDocumentFrequency(term.id);
        if (is_word) query_words[term.id] = weight;
        add_term(term.id, weight * kRoleWeights.at(static_cast<std::size_t>(term.role)) *
                              (term.is_compound ? kCompoundWeight : 1));
        if (term.role != TermRole::kWord && !only_stop_words) continue;
        query_word_count += 1;
        for (const Posting& posting : PostingsOf(term.id))
            matched_word_counts[posting.document_index] += 1;
    }
    for (const auto& [term, weight] : RelatedTerms(query_words)) {
        add_term(term, weight);
        query_words[term] = weight;
    }
    const std::vector<float> wording_scores = WordingScores(query_words);
    for (std::size_t i = 0; i < hits.size(); ++i) {
        hits[i].document_index = i;
        hits[i].score += kWordingWeight * wording_scores[i];
        hits[i].matches_all_words = matched_word_counts[i] == query_word_count;
        if (only_stop_words && !hits[i].matches_all_words) hits[i].score = 0;
    }
    return hits;
}

std::vector<SearchHit> SearchIndex::Find(std::string_view query) const {
    constexpr std::size_t kQueryBytesMax = 1000;
    // Keeps the documents that have the word as typed above those that have a longer one.
    constexpr float kCompletionWeight = 0.5F;
    query = TruncateUtf8(query, kQueryBytesMax);
    std::vector<std::string> tokens = Tokenize(query, &ListedWords().phrases);
    if (tokens.empty()) return {};
    std::vector<std::string> completions;
    const bool is_last_word_partial =
        IsAsciiLower(ToLower(query.back())) &&
        (tokens.size() == 1 || tokens.back().size() < 3 || !Knows(tokens.back()));
    if (is_last_word_partial) completions = Completions(tokens.back());
    const bool last_is_word = completions.empty() || Knows(tokens.back());
    for (std::size_t i = 0; i < tokens.size() - (last_is_word ? 0 : 1); ++i)
        tokens[i] = Corrected(tokens[i]);

    std::vector<SearchHit> hits = Score(tokens);
    for (const std::string& completion : completions) {
        tokens.back() = completion;
        for (SearchHit hit : Score(tokens)) {
            hit.score *= last_is_word ? kCompletionWeight : 1;
            SearchHit& best = hits[hit.document_index];
            best.matches_all_words = best.matches_all_words || hit.matches_all_words;
            best.score = std::max(best.score, hit.score);
        }
    }
    std::erase_if(hits, [](const SearchHit& hit) { return hit.score <= 0; });
    return hits;
}

std::vector<SearchTopic> TopicsOf(std::string_view text) {
    // The last two are Chinese for "and".
    constexpr std::array<std::string_view, 8> kSeparators{
        kPunctuationToken, "and", "or", "vs", "versus", "from", "\u548C", "\u4E0E"};
    static const std::uint64_t difference_term =
        TermsOf(Tokenize("difference", nullptr)).front().id;
    const std::vector<std::string> tokens = Tokenize(text, &ListedWords().phrases);
    std::vector<SearchTopic> topics;
    for (auto begin = tokens.begin(); begin != tokens.end();) {
        const auto end =
            std::find_first_of(begin, tokens.end(), kSeparators.begin(), kSeparators.end());
        SearchTopic topic;
        for (const SearchTerm& term : TermsOf({begin, end})) {
            if (term.role == TermRole::kWord && term.id != difference_term)
                topic.push_back(term.id);
        }
        if (!topic.empty()) topics.push_back(std::move(topic));
        begin = end == tokens.end() ? end : std::next(end);
    }
    return topics;
}

bool IsWordedAsQuestion(std::string_view query) {
    if (query.find('?') != query.npos || query.find("\uFF1F") != query.npos) return true;
    const std::vector<std::string> stems = StemsOf(Tokenize(query, nullptr));
    for (std::size_t i = 0; i < stems.size(); ++i) {
        if (LongestPhrase(std::span(stems).subspan(i)).term == kQuestionWordTerm) return true;
    }
    return false;
}

}  // namespace raft::course
