// Parses the header comments of scenarios and orders scenarios by topic.

#include "raft/course/scenario.h"

#include <optional>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"

namespace raft::course {

namespace {

// Returns the rest of `comment` if it starts with `word`.
std::optional<std::string> AfterWord(std::string_view word, std::string_view comment) {
    if (!comment.starts_with(word)) return std::nullopt;
    return std::string(Trim(comment.substr(word.size())));
}

// Appends a continuation line. Chinese text is joined without a space.
void Continue(std::string& summary, std::string_view line) {
    const auto ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
    const bool blank = !summary.empty() && (ascii(summary.back()) || ascii(line.front()));
    summary.append(blank ? " " : "").append(line);
}

// Returns a scenario's `Topic::letter` and its rank in that topic; {' ', 0} if it has no topic.
std::pair<char, int> FirstRow(const Scenario& scenario) {
    if (!scenario.source.empty()) return {'T', 0};
    if (scenario.covers.empty()) return {' ', 0};
    const std::string& row = scenario.covers.front();
    if (const auto bug = sim::BugNamed(row)) return {'G', static_cast<int>(*bug)};
    int number = 0;
    std::from_chars(row.data() + 1, row.data() + row.size(), number);
    return {row.front(), number};
}

}  // namespace

Scenario ReadScenario(std::string id, std::string_view text) {
    Scenario scenario{.id = std::move(id), .text = text};
    // Each language has its own field names: "title:", "title-zh:".
    std::vector<std::string> summaries(Languages().size());
    std::string* summary = nullptr;  // The summary that a continuation line extends.
    const auto take = [&](std::string_view comment) {
        for (std::size_t i = 0; i < summaries.size(); ++i) {
            const std::string ending = i == 0 ? ":" : "-" + std::string(Languages()[i]) + ":";
            if (const auto title = AfterWord("title" + ending, comment)) {
                scenario.title.Write(static_cast<Language>(i), *title);
                return true;
            }
            if (const auto learned = AfterWord("learned" + ending, comment)) {
                scenario.learned.Write(static_cast<Language>(i), *learned);
                return true;
            }
            if (const auto next = AfterWord("next" + ending, comment)) {
                scenario.next.Write(static_cast<Language>(i), *next);
                return true;
            }
            if (const auto about = AfterWord("about" + ending, comment)) {
                summaries[i] = *about;
                summary = &summaries[i];
                return true;
            }
        }
        return false;
    };
    while (!text.empty() && text.front() == '#') {
        const std::string_view comment = Trim(TakeUpTo(text, '\n').substr(1));
        if (take(comment)) continue;
        if (const auto covers = AfterWord("covers:", comment)) {
            const auto words = SplitWords(*covers);
            scenario.covers.assign(words.begin(), words.end());
        } else if (const auto names = AfterWord("names:", comment)) {
            scenario.class_names = *names == "class";
        } else if (const auto source = AfterWord("source:", comment)) {
            scenario.source = *source;
        } else if (const auto view = AfterWord("view:", comment)) {
            scenario.view = *view;
        } else if (const auto lesson = AfterWord("lesson:", comment)) {
            scenario.lesson = *lesson;
        } else if (const auto topic = AfterWord("topic:", comment)) {
            scenario.topic = *topic;
        } else if (const auto section = AfterWord("section:", comment)) {
            scenario.section = *section;
        } else if (const auto rule = AfterWord("rule:", comment)) {
            scenario.rule = *rule;
        } else if (const auto core = AfterWord("core:", comment)) {
            scenario.core = *core == "yes";
        } else if (!comment.empty() && summary != nullptr) {
            Continue(*summary, comment);
        }
    }
    if (scenario.title.LiteralIn(Language::kEnglish) == nullptr) {
        scenario.title.Write(Language::kEnglish, scenario.id);
    }
    for (std::size_t i = 0; i < summaries.size(); ++i) {
        scenario.summary.Write(static_cast<Language>(i), std::move(summaries[i]));
    }
    return scenario;
}

std::string HeaderComments(std::string_view field, const LocalizedText& text) {
    std::string lines;
    for (const std::string_view code : Languages()) {
        const Language language = *LanguageOf(code);
        lines.append("# ").append(field);
        if (language != Language::kEnglish) lines.append("-").append(code);
        lines.append(": " + text.In(language) + "\n");
    }
    return lines;
}

std::vector<Topic> TopicsOf(const std::vector<Scenario>& all) {
    std::vector<Topic> course = {{'A', _("Roles, terms, elections")},
                                 {'B', _("Log replication")},
                                 {'C', _("What is on disk")},
                                 {'D', _("Snapshots")},
                                 {'E', _("Membership")},
                                 {'F', _("Reads")},
                                 {'G', _("Rules that people get wrong")},
                                 {'T', _("From the trackers: found by symptom")}};
    for (Topic& topic : course) {
        for (std::size_t i = 0; i < all.size(); ++i) {
            const bool here = FirstRow(all[i]).first == topic.letter && all[i].lesson.empty();
            if (here) topic.scenarios.push_back(i);
        }
        std::stable_sort(
            topic.scenarios.begin(), topic.scenarios.end(),
            [&](std::size_t a, std::size_t b) { return FirstRow(all[a]) < FirstRow(all[b]); });
    }
    return course;
}

std::string LessonAfter(const std::vector<Scenario>& all, const std::string& lesson) {
    bool passed = false;
    for (const Scenario& one : all) {
        if (passed && one.InCourse() && one.lesson != lesson) return one.id;
        passed = passed || one.lesson == lesson;
    }
    return passed ? std::string(kChallengeId) : "";
}

}  // namespace raft::course
