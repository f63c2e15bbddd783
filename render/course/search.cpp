// Chooses what the search covers, and ranks the kinds of results against each other.
#include "render/course/search.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "raft/base/text.h"
#include "raft/course/help/glossary.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "render/actions/actions.h"

namespace render::views {

namespace {

using raft::course::SearchDocument;
using ResultKind = SearchResult::Kind;

// The values of `CourseSearch::Item::weight`. An answer ranks above a run that merely mentions the
// words, and a correct cluster above one with an injected bug.
constexpr float kQuestionWeight = 1.15F;
constexpr float kLessonWeight = 1.05F;
constexpr float kBugWeight = 0.85F;
constexpr float kGlossaryWeight = 0.85F;
constexpr float kCommandWeight = 0.8F;
constexpr float kHowToActionWeight = 1.5F;  // For an action that has all words of "How do I ...?"

#ifdef __EMSCRIPTEN__
constexpr const char* kExportKeywords = "SVG PNG";
#else
constexpr const char* kExportKeywords = "PDF SVG PNG PPTX latex lecture";
#endif

std::string InAllLanguages(const raft::LocalizedText& text) {
    std::string all;
    for (std::size_t i = 0; i < raft::Languages().size(); ++i)
        all += text.In(static_cast<Language>(i)) + "\n";
    return all;
}

SearchDocument DocumentOf(const SearchResult& result) {
    return {.title = InAllLanguages(result.title), .text = InAllLanguages(result.text)};
}

// Returns the words that other programs use for what `action` offers.
std::string KeywordsOf(const ActionSpec& action) {
    constexpr std::pair<std::string_view, MsgId> kKeywords[] = {
        {"Faster", _("speed up the animation or the simulation, too slow", "search terms")},
        {"Slower", _("slow down the animation or the simulation, too fast", "search terms")},
        {"Options…",
         _("change the number of servers, set the latency or the packet loss", "search terms")},
        {"Zoom in", _("font size, make the text larger or bigger, too small", "search terms")},
        {"Zoom out", _("font size, make the text smaller", "search terms")},
        {"Start over", _("reset the cluster or the simulation", "search terms")},
        {"Copy link", _("share or send a link to students", "search terms")},
        {"Open file…", _("load or import my own script, trace or logs", "search terms")},
        {"Start or stop random faults", _("chaos testing", "search terms")},
        {"Course", _("tutorial, getting started, for beginners", "search terms")},
        {"Full screen", _("fullscreen for a projector", "search terms")},
        {"Keyboard and mouse", _("keyboard shortcuts, hotkeys", "search terms")},
        {"Change a rule",
         _("summary of Raft, cheat sheet, all rules on one page, Figure 2, print the rules",
           "search terms")}};
    if (action.id == Action::kExport) return kExportKeywords;
    for (const auto& [title, keywords] : kKeywords) {
        if (raft::LocalizedText(action.title).english() == title) return InAllLanguages(keywords);
    }
    return "";
}

bool EqualsInSomeLanguage(const raft::LocalizedText& text, std::string_view query) {
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        if (raft::EqualsIgnoreCase(text.In(static_cast<Language>(i)), query)) return true;
    }
    return false;
}

// Returns whether `query` is the whole title or id of something other than a command. The few
// lectures are also named by their label.
bool IsNamedBy(const SearchResult& result, std::string_view query) {
    if ((result.is_script() && result.script_line > 0) || result.kind == ResultKind::kCommand)
        return false;
    if (result.is_script() && result.is_whole_lecture() &&
        (EqualsInSomeLanguage(_("lecture"), query) || EqualsInSomeLanguage(_("Lectures"), query)))
        return true;
    return (result.is_script() && result.scenario->id == query) ||
           EqualsInSomeLanguage(result.title, query);
}

using RankedResults = std::vector<std::pair<float, const SearchResult*>>;  // With their scores.

void SortByScore(RankedResults& ranked_results) {
    std::ranges::stable_sort(ranked_results,
                             [](const auto& a, const auto& b) { return a.first > b.first; });
}

// If `query` names only terms of the glossary, as "What are X and Y?" does, moves their definitions
// up to just after the best result. A definition has each word only once, so it scores low.
// REQUIRES: `ranked_results` is sorted.
void PromoteDefinitions(std::string_view query, RankedResults& ranked_results) {
    std::vector<float*> definition_scores;
    for (const raft::course::SearchTopic& topic : raft::course::TopicsOf(query)) {
        const auto definition = std::ranges::find_if(ranked_results, [&](const auto& ranked) {
            if (ranked.second->kind != ResultKind::kGlossary) return false;
            const auto defined_topics = raft::course::TopicsOf(ranked.second->title.english());
            return defined_topics.size() == 1 && defined_topics.front() == topic;
        });
        if (definition == ranked_results.end()) return;
        definition_scores.push_back(&definition->first);
    }
    for (float* const score : definition_scores) *score = ranked_results.front().first;
    SortByScore(ranked_results);
}

// Returns whether the title of `lesson`, in some language, has all the words of `query`.
bool TitleHasWords(const Scenario& lesson, std::string_view query) {
    const auto words_of = [](std::string_view text) {
        std::set<std::uint64_t> words;
        for (const raft::course::SearchTopic& topic : raft::course::TopicsOf(text))
            words.insert(topic.begin(), topic.end());
        return words;
    };
    const std::set<std::uint64_t> query_words = words_of(query);
    return !query_words.empty() &&
           std::ranges::includes(words_of(InAllLanguages(lesson.title)), query_words);
}

// Moves the best lesson whose title has all the words of `query` to the front. Only an action that
// the query names, and a script whose id is more than one word, stay before it.
void PutLessonOnSubjectFirst(std::string_view query, std::vector<SearchResult>& results) {
    if (raft::course::TopicsOf(query).size() > 1) return;  // It compares several subjects.
    const auto lesson = std::ranges::find_if(results, [&](const SearchResult& result) {
        return result.kind == ResultKind::kLesson && TitleHasWords(*result.scenario, query);
    });
    if (lesson == results.end()) return;
    std::rotate(results.begin(), lesson, lesson + 1);
    std::stable_partition(results.begin(), results.end(), [&](const SearchResult& result) {
        return result.is_script() ? result.scenario->id == query && query.find('-') != query.npos
                                  : result.kind == ResultKind::kAction && IsNamedBy(result, query);
    });
}

// Returns whether `lesson` covers the main topic of `scenario`.
bool Teaches(const Scenario& lesson, const Scenario& scenario) {
    const std::vector<std::string>& topics = scenario.topic_and_misconception_codes;
    return !topics.empty() &&
           std::ranges::count(lesson.topic_and_misconception_codes, topics.front()) > 0;
}

// Moves a lesson up to just before a scenario on its subject, unless it matches much less well.
// REQUIRES: `ranked_results` is sorted.
void PromoteLessons(RankedResults& ranked_results) {
    constexpr float kShareOfScoreMin = 0.7F;
    for (auto it = ranked_results.begin(); it != ranked_results.end(); ++it) {
        if (it->second->kind != ResultKind::kScenario) continue;
        const auto lesson =
            std::find_if(ranked_results.begin(), ranked_results.end(), [&](const auto& ranked) {
                return ranked.second->kind == ResultKind::kLesson &&
                       Teaches(*ranked.second->scenario, *it->second->scenario);
            });
        if (lesson == ranked_results.end() || lesson < it ||
            lesson->first < kShareOfScoreMin * it->first)
            continue;
        lesson->first = it->first;
        std::rotate(it, lesson, lesson + 1);
    }
}

// The FAQ has many entries on each subject. After the best few, each further one scores less, so
// that the other kinds of results remain in sight. REQUIRES: `ranked_results` is sorted.
void ThinOutQuestions(RankedResults& ranked_results) {
    constexpr int kUnchangedCount = 3;
    constexpr float kDecay = 0.8F;
    int count = 0;
    float factor = 1;
    for (auto& [score, result] : ranked_results) {
        if (result->kind != ResultKind::kQuestion || ++count <= kUnchangedCount) continue;
        factor *= kDecay;
        score *= factor;
    }
    SortByScore(ranked_results);
}

raft::course::SearchIndex IndexOfRuleChanges() {
    std::vector<SearchDocument> documents;
    for (const raft::sim::BugSpec& bug : raft::sim::BugSpecs()) {
        documents.push_back({.title = InAllLanguages(bug.description),
                             .keywords = bug.name,
                             .text = InAllLanguages(bug.rule_edits.front().replacement_text) +
                                     InAllLanguages(raft::sim::NotesOf(bug.bug).reason)});
    }
    return raft::course::SearchIndex(documents);
}

// Returns where `query` first has one of `phrases`, which are separated by commas; else npos.
std::size_t FindPhrase(std::string_view query, const MsgId& phrases) {
    const std::string all = raft::ReplaceAll(InAllLanguages(phrases), "\n", ",");
    std::size_t first = std::string::npos;
    for (const std::string_view phrase : raft::SplitAt(all, ',')) {
        if (!phrase.empty()) first = std::min(first, raft::ToLower(query).find(phrase));
    }
    return first;
}

bool AsksWhatIf(std::string_view query) {
    return FindPhrase(query, _("what if,happens if,goes wrong,why must,why does raft need",
                               "search terms")) != std::string::npos;
}

bool AsksHowTo(std::string_view query) {
    return FindPhrase(query, _("how do i ,how can i ,how to ,is there a ", "search terms")) == 0 ||
           FindPhrase(query, _("where is the ,where can i ", "search terms")) != std::string::npos;
}

// Inserts the best few of `hits`, which are bugs. They come after the best answer, because most
// "what if" questions are about a fault and not about a rule. Their text does not tell the verdict.
void InsertRuleChanges(std::vector<raft::course::SearchHit> hits,
                       std::vector<SearchResult>& results) {
    constexpr std::size_t kCountMax = 3;
    constexpr float kShareOfBestScoreMin = 0.7F;
    std::ranges::stable_sort(hits, std::greater(), &raft::course::SearchHit::score);
    for (std::size_t i = 0; i < std::min(hits.size(), kCountMax) &&
                            hits[i].score >= kShareOfBestScoreMin * hits[0].score;
         ++i) {
        const raft::sim::BugSpec& bug = raft::sim::BugSpecs()[hits[i].document_index];
        SearchResult result{ResultKind::kRuleChange, bug.description,
                            _("Find out what goes wrong with this change.")};
        result.changed_rules.emplace().Set(bug.bug, true);
        const std::size_t position = i + (hits[0].matches_all_words ? 1 : 3);
        results.insert(
            results.begin() + static_cast<std::ptrdiff_t>(std::min(position, results.size())),
            result);
    }
}

// Whoever looks up the rules, as by "cheat sheet", must not get a change from an earlier visit.
// A query that begins like the action's title does what its menu item does.
void AskForUnchangedRules(std::string_view query, std::vector<SearchResult>& results) {
    const auto rules = std::ranges::find(results, &SpecOf(Action::kRules), &SearchResult::action);
    if (rules == results.end()) return;
    query = raft::Trim(query);
    const std::string first_word = raft::ToLower(query.substr(0, query.find(' ')));
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const std::string title = raft::ToLower(rules->title.In(static_cast<Language>(i)));
        if (title.starts_with(first_word)) return;
    }
    rules->changed_rules.emplace();
}

struct SearchCache {
    std::optional<CourseSearch> search{};
    // A message in all languages, as it was when `search` was built.
    std::string catalog_fingerprint{};
    std::string query{};
    std::vector<SearchResult> results{};
};

}  // namespace

MsgId LabelOf(const SearchResult& result) {
    switch (result.kind) {
        case ResultKind::kQuestion:
            return _("FAQ");
        case ResultKind::kLesson:
            return _("lesson");
        case ResultKind::kScenario:
            return result.scenario->IsBuiltInLecture() ? _("lecture") : _("scenario");
        case ResultKind::kGlossary:
            return _("glossary");
        case ResultKind::kRuleChange:
            return _("changed rule");
        case ResultKind::kCommand:
            return _("command");
        case ResultKind::kAction:
            return _("action");
    }
    RAFT_CHECK(false);
}

SearchResult ResultFor(const raft::course::FaqEntry& entry, std::span<const Scenario> scenarios) {
    const auto scenario = std::ranges::find(scenarios, entry.scenario_id, &Scenario::id);
    SearchResult result{ResultKind::kQuestion, entry.question, entry.answer};
    if (scenario == scenarios.end()) return result;
    result.scenario = &*scenario;
    if (entry.caption_start.empty()) return result;
    const std::string_view text = scenario->script_text;
    if (const std::size_t at = text.find("say \"" + entry.caption_start); at != text.npos)
        result.script_line = 1 + static_cast<int>(std::ranges::count(text.substr(0, at), '\n'));
    return result;
}

CourseSearch::CourseSearch(std::span<const Scenario> scenarios) {
    std::vector<SearchDocument> documents;
    for (const raft::course::FaqSection& section : raft::course::Faq()) {
        for (const raft::course::FaqEntry& entry : section.entries) {
            const SearchResult result = ResultFor(entry, scenarios);
            if (result.scenario == nullptr && !entry.scenario_id.empty()) continue;
            items_.push_back({result, kQuestionWeight});
            documents.push_back(DocumentOf(result));
            documents.back().keywords = entry.keywords;
        }
    }
    for (const Scenario& scenario : scenarios) AddScenario(scenario, documents);
    for (const raft::course::GlossaryEntry& entry : raft::course::Glossary()) {
        const auto lesson =
            std::ranges::find(scenarios, entry.lesson_number, &Scenario::lesson_number);
        const bool has_lesson = !entry.lesson_number.empty() && lesson != scenarios.end();
        items_.push_back(
            {{ResultKind::kGlossary, entry.word, entry.definition, has_lesson ? &*lesson : nullptr},
             kGlossaryWeight});
        documents.push_back(DocumentOf(items_.back().result));
    }
    AddCommandsAndActions(documents);
    index_ = raft::course::SearchIndex(documents);
    rule_change_index_ = IndexOfRuleChanges();
}

void CourseSearch::AddScenario(const Scenario& scenario, std::vector<SearchDocument>& documents) {
    namespace sim = raft::sim;
    const bool is_lesson = !scenario.lesson_number.empty();
    const float weight = is_lesson                         ? kLessonWeight
                         : scenario.id.starts_with("bug-") ? kBugWeight
                                                           : 1;
    SearchResult result{is_lesson ? ResultKind::kLesson : ResultKind::kScenario, scenario.title,
                        scenario.description, &scenario};
    items_.push_back({result, weight});
    documents.push_back(DocumentOf(result));
    documents.back().text += InAllLanguages(scenario.takeaway) + scenario.paper_section;
    documents.back().parent_title = scenario.id;
    if (is_lesson) documents.back().keywords = "lesson " + scenario.lesson_number;
    if (scenario.IsBuiltInLecture()) documents.back().keywords = InAllLanguages(_("lecture"));

    const auto parsed = sim::ParseScript(scenario.script_text);
    const auto* const script = std::get_if<sim::Script>(&parsed);
    if (script == nullptr) return;
    // A question leads to the text after it, which answers it. Scenes are left out, because they
    // show what would happen if a wrong answer were right.
    std::string question_text;
    for (const sim::Script::Line& line : script->lines) {
        if (line.command.Is<sim::MakeCluster>()) question_text.clear();
        if (const auto* const ask = line.command.As<sim::Question>())
            question_text = InAllLanguages(ask->text);
        const auto* const say = line.command.As<sim::Say>();
        if (say == nullptr) continue;
        result.text = say->text;
        result.script_line = line.line_number;
        items_.push_back({result, weight});
        documents.push_back({.text = std::exchange(question_text, {}) + InAllLanguages(say->text),
                             .parent_title = InAllLanguages(scenario.title)});
    }
}

void CourseSearch::AddCommandsAndActions(std::vector<SearchDocument>& documents) {
    namespace sim = raft::sim;
    const auto add_command = [&](const std::string& words, const raft::LocalizedText& description) {
        items_.push_back(
            {{ResultKind::kCommand, raft::LocalizedText(words), description}, kCommandWeight});
        documents.push_back({.title = words, .text = InAllLanguages(description)});
    };
    for (const sim::CommandSpec& command : sim::CommandSpecs()) {
        if (sim::WhyNotInteractive(command).empty())
            add_command(command.keyword, command.description);
    }
    for (const sim::OptionSpec& option : sim::kOptions)
        add_command(std::string("set ") + option.name, option.description);
    for (std::size_t i = 0; i < raft::kBugCount; ++i) {
        const sim::BugSpec& bug = sim::SpecOf(static_cast<raft::Bug>(i));
        add_command("break " + bug.name, bug.description);
    }
    for (const ActionSpec& action : Actions()) {
        if (action.id == Action::kPalette) continue;
        items_.push_back({{.kind = ResultKind::kAction,
                           .title = action.title,
                           .text = action.description,
                           .action = &action}});
        documents.push_back(DocumentOf(items_.back().result));
        documents.back().keywords = KeywordsOf(action);
    }
}

std::vector<SearchResult> CourseSearch::Find(std::string_view query) const {
    constexpr std::size_t kResultsMax = 30;
    constexpr float kShareOfBestScoreMin = 0.2F;
    const std::string_view trimmed_query = raft::Trim(query);
    std::vector<SearchResult> results;
    if (EqualsInSomeLanguage(_("glossary"), trimmed_query)) {
        for (const Item& item : items_) {
            if (item.result.kind == ResultKind::kGlossary) results.push_back(item.result);
        }
        return results;
    }
    // A command or an action rarely answers a question, and is useless if it does something else.
    const bool is_question = raft::course::IsWordedAsQuestion(query);
    const bool asks_how_to = AsksHowTo(trimmed_query);
    RankedResults ranked_results;
    RankedResults partly_matching_actions;  // They are better than no result.
    for (const raft::course::SearchHit& hit : index_.Find(query)) {
        const auto& [result, weight] = items_[hit.document_index];
        const bool is_command_or_action =
            result.kind == ResultKind::kCommand ||
            (result.kind == ResultKind::kAction && result.action->id != Action::kRules);
        if (IsNamedBy(result, trimmed_query)) {
            results.push_back(result);
        } else if (result.kind == ResultKind::kAction && hit.matches_all_words && asks_how_to) {
            ranked_results.emplace_back(hit.score * kHowToActionWeight, &result);
        } else if (!is_command_or_action || (hit.matches_all_words && !is_question)) {
            ranked_results.emplace_back(hit.score * weight, &result);
        } else if (result.kind == ResultKind::kAction) {
            partly_matching_actions.emplace_back(hit.score, &result);
        }
    }
    if (ranked_results.empty()) ranked_results = std::move(partly_matching_actions);
    SortByScore(ranked_results);
    if (!is_question) ThinOutQuestions(ranked_results);
    PromoteDefinitions(query, ranked_results);
    PromoteLessons(ranked_results);
    for (const auto& [score, result] : ranked_results) {
        if (results.size() >= kResultsMax || score < kShareOfBestScoreMin * ranked_results[0].first)
            break;
        const auto same_script = [next = result](const SearchResult& listed_result) {
            return next->is_script() && listed_result.is_script() &&
                   listed_result.scenario == next->scenario;
        };
        if (std::ranges::none_of(results, same_script)) results.push_back(*result);
    }
    if (!is_question) PutLessonOnSubjectFirst(trimmed_query, results);
    AskForUnchangedRules(trimmed_query, results);
    if (AsksWhatIf(query)) InsertRuleChanges(rule_change_index_.Find(query), results);
    return results;
}

const std::vector<SearchResult>& SearchResults(const View& view, std::string_view query) {
    auto& cache = view.ViewState<SearchCache>();
    // The web app downloads a catalog of translations only when its language is chosen.
    if (std::string catalog_fingerprint = InAllLanguages(_("glossary"));
        catalog_fingerprint != cache.catalog_fingerprint)
        cache = {.catalog_fingerprint = std::move(catalog_fingerprint)};
    if (query == cache.query) return cache.results;
    cache.query = query;
    cache.results.clear();
    if (raft::Trim(query).empty()) return cache.results;
    if (!cache.search) cache.search.emplace(view.app_state.scenarios);
    cache.results = cache.search->Find(query);
    return cache.results;
}

}  // namespace render::views
