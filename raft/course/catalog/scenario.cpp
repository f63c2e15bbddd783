// Parses the header comments of scenarios, and orders scenarios by topic.

#include "raft/course/catalog/scenario.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"

namespace raft::course {

namespace {

// Removes the whitespace at the start of `text`, including unusual spaces.
std::string_view WithoutIndent(std::string_view text) {
    while (!text.empty()) {
        const auto [code, bytes] = FirstUtf8Char(text);
        if (!Trim(AsciiLookalike(code).value_or(bytes)).empty()) break;
        text.remove_prefix(bytes.size());
    }
    return text;
}

// Returns the rest of `comment` if it starts with `word`, which is in lower case. Case, spaces and
// the width of a colon do not matter.
std::optional<std::string> AfterWord(std::string_view word, std::string_view comment) {
    for (const char expected : word) {
        if (expected == ' ') continue;
        comment = WithoutIndent(comment);
        const auto [code, bytes] = FirstUtf8Char(comment);
        if (!EqualsIgnoreCase(AsciiLookalike(code).value_or(bytes), {&expected, 1}))
            return std::nullopt;
        comment.remove_prefix(bytes.size());
    }
    return std::string(Trim(WithoutIndent(comment)));
}

// Appends a continuation line. Chinese text is joined without a space.
void AppendContinuation(std::string& description, std::string_view line) {
    const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
    const bool needs_space =
        !description.empty() && (is_ascii(description.back()) || is_ascii(line.front()));
    description.append(needs_space ? " " : "").append(line);
}

// Returns a scenario's `Topic::code_letter` and its rank in that topic; {' ', 0} if it has no
// topic.
std::pair<char, int> TopicAndRank(const Scenario& scenario) {
    if (!scenario.source_url.empty()) return {'T', 0};
    if (scenario.IsBuiltInLecture()) return {'L', 0};
    if (scenario.topic_and_misconception_codes.empty()) return {' ', 0};
    const std::string& main_key = scenario.topic_and_misconception_codes.front();
    if (const auto bug = sim::BugNamed(main_key)) return {'G', static_cast<int>(*bug)};
    int number = 0;
    std::from_chars(main_key.data() + 1, main_key.data() + main_key.size(), number);
    return {main_key.front(), number};
}

// Parses a header field that is the same in all languages. Returns false for any other comment.
bool TakeField(std::string_view comment, Scenario& scenario) {
    if (const auto covers = AfterWord("covers:", comment)) {
        const auto codes = SplitWords(*covers);
        scenario.topic_and_misconception_codes.assign(codes.begin(), codes.end());
    } else if (const auto names = AfterWord("names:", comment)) {
        scenario.use_student_names = EqualsIgnoreCase(*names, "class");
    } else if (const auto source = AfterWord("source:", comment)) {
        scenario.source_url = *source;
    } else if (const auto view = AfterWord("view:", comment)) {
        scenario.dock_view_id = ToLower(*view);
    } else if (const auto open = AfterWord("open:", comment)) {
        scenario.opens_complete = EqualsIgnoreCase(*open, "complete");
    } else if (const auto lesson = AfterWord("lesson:", comment)) {
        scenario.lesson_number = *lesson;
    } else if (const auto link = AfterWord(kAttemptField, comment)) {
        scenario.attempted_challenge_link = *link;
    } else if (const auto exercise = AfterWord("exercise:", comment)) {
        scenario.is_exercise = EqualsIgnoreCase(*exercise, "yes");
    } else if (const auto example = AfterWord("example:", comment)) {
        scenario.is_example = EqualsIgnoreCase(*example, "yes");
    } else if (const auto topic = AfterWord("topic:", comment)) {
        scenario.topic_id = *topic;
    } else if (const auto section = AfterWord("section:", comment)) {
        scenario.paper_section = *section;
    } else if (const auto taught_in = AfterWord("taught-in:", comment)) {
        scenario.taught_in_lesson = *taught_in;
    } else if (const auto core = AfterWord("core:", comment)) {
        scenario.is_core = EqualsIgnoreCase(*core, "yes");
    } else {
        return false;
    }
    return true;
}

// Returns the end of a field's name: ":" for English, and "-zh:" for Chinese.
std::string FieldSuffix(std::size_t language_index) {
    return language_index == 0 ? ":" : "-" + std::string(Languages()[language_index]) + ":";
}

std::vector<ReviewedPage> ReadReviewedPages(const Scenario& lesson) {
    std::vector<ReviewedPage> pages;
    std::string_view text = lesson.script_text;
    for (int number = 1; !text.empty(); ++number) {
        const std::string_view line = TakeUpTo(text, '\n');
        if (const auto kind = AfterWord("# generator:", line)) pages.push_back({number, *kind});
        if (line.starts_with("# review:")) {
            pages.push_back({number, "lesson-" + lesson.lesson_number + "-" +
                                         std::to_string(pages.size() + 1)});
        }
        for (std::size_t i = 0; i < Languages().size() && !pages.empty(); ++i) {
            if (const auto introduction = AfterWord("# review" + FieldSuffix(i), line))
                pages.back().introduction.Write(static_cast<Language>(i), *introduction);
        }
    }
    return pages;
}

constexpr LessonTopic kLessonTopics[] = {
    {"election", _("Leader election"), "§5.2"},
    {"replication", _("Log replication"), "§5.3"},
    {"safety", _("Safety and Figure 8"), "§5.4"},
    {"persistence", _("Persistence and client sessions"), "§5.5, §8"},
    {"snapshots", _("Snapshots"), "§7"},
    {"reads", _("Linearizable reads and leases"), "§8"},
    {"membership", _("Membership changes"), "§6"},
};

}  // namespace

Scenario ReadScenario(std::string id, std::string_view text) {
    Scenario scenario{.id = std::move(id), .script_text = text};
    // Each language has its own field names: "title:", "title-zh:".
    std::vector<std::string> descriptions(Languages().size());
    std::string* description = nullptr;  // The description that a continuation line extends.
    const auto parse_translated_field = [&](std::string_view comment) {
        for (std::size_t i = 0; i < descriptions.size(); ++i) {
            const std::string suffix = FieldSuffix(i);
            for (const auto& [name, field] : {std::pair{"title", &scenario.title},
                                              {"learned", &scenario.takeaway},
                                              {"in-code", &scenario.coding_advice},
                                              {"next", &scenario.next_lesson_teaser}}) {
                const auto value = AfterWord(name + suffix, comment);
                if (!value) continue;
                field->Write(static_cast<Language>(i), *value);
                return true;
            }
            if (const auto about = AfterWord("about" + suffix, comment)) {
                descriptions[i] = *about;
                description = &descriptions[i];
                return true;
            }
        }
        return false;
    };
    for (text = WithoutIndent(text); !text.empty();) {
        const std::string_view line = WithoutIndent(TakeUpTo(text, '\n'));
        if (!line.starts_with('#')) break;
        const std::string_view comment = Trim(line.substr(1));
        if (parse_translated_field(comment) || TakeField(comment, scenario)) continue;
        if (comment.empty())
            description = nullptr;  // What follows is for the reader of the script.
        if (description != nullptr) AppendContinuation(*description, comment);
    }
    if (scenario.title.LiteralIn(Language::kEnglish) == nullptr) {
        scenario.title.Write(Language::kEnglish, scenario.id);
    }
    for (std::size_t i = 0; i < descriptions.size(); ++i) {
        scenario.description.Write(static_cast<Language>(i), std::move(descriptions[i]));
    }
    if (!scenario.lesson_number.empty()) scenario.reviewed_pages = ReadReviewedPages(scenario);
    return scenario;
}

LocalizedText WarningAboutHeader(std::string_view text) {
    const Scenario header = ReadScenario("", text);
    for (int number = 1; !text.empty(); ++number) {
        const std::string_view line = TakeUpTo(text, '\n');
        const std::string lesson = AfterWord("# lesson:", line).value_or("");
        if ((header.title.english().empty() && !AfterWord("# title:", line).value_or("").empty()) ||
            (header.lesson_number.empty() && SplitWords(lesson).size() == 1)) {
            return FormatText(
                _("line {line}: this header line is ignored; move it to the top of the script"),
                {{"line", number}});
        }
    }
    return {};
}

std::string_view ExerciseKindIn(std::string_view id) {
    if (!id.starts_with(kPracticePrefix)) return {};
    id.remove_prefix(kPracticePrefix.size());
    return TakeUpTo(id, ':');
}

PageOfLesson PageOfExercise(std::span<const Scenario> scenarios, std::string_view exercise_id) {
    const std::string_view kind = ExerciseKindIn(exercise_id);
    for (const Scenario& lesson : scenarios) {
        for (const ReviewedPage& page : lesson.reviewed_pages) {
            if (page.exercise_kind == kind) return {&lesson, &page};
        }
    }
    return {};
}

RunKind RunKindOf(const Scenario& scenario, const sim::Script& script) {
    if (scenario.is_exercise) return RunKind::kExercise;
    if (!scenario.lesson_number.empty()) {
        const bool is_numbered = scenario.lesson_number.find_first_of("0123456789") == 0;
        return is_numbered ? RunKind::kCourseLesson : RunKind::kOtherLesson;
    }
    const auto first = std::ranges::find_if(script.lines, [](const sim::Script::Line& line) {
        return line.command
            .Is<sim::SlideTitle, sim::Say, sim::Question, sim::Task, sim::ActionPrompt>();
    });
    const bool begins_with_slide =
        first != script.lines.end() && first->command.Is<sim::SlideTitle>();
    return begins_with_slide ? RunKind::kLecture : RunKind::kScenario;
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

std::vector<Topic> TopicsOf(const std::vector<Scenario>& scenarios) {
    std::vector<Topic> topics = {{'A', _("Leader election")},
                                 {'B', _("Log replication")},
                                 {'C', _("Persistence")},
                                 {'D', _("Snapshots")},
                                 {'E', _("Membership changes")},
                                 {'F', _("Linearizable reads and leases")},
                                 {'G', _("Common implementation bugs")},
                                 {'T', _("Reported problems, by symptom")},
                                 {kChallengeTopicLetter, _("Challenges")},
                                 {'L', _("Lectures")}};
    for (Topic& topic : topics) {
        for (std::size_t i = 0; i < scenarios.size(); ++i) {
            const bool belongs = TopicAndRank(scenarios[i]).first == topic.code_letter &&
                                 scenarios[i].lesson_number.empty();
            if (belongs) topic.scenario_indexes.push_back(i);
        }
        std::stable_sort(topic.scenario_indexes.begin(), topic.scenario_indexes.end(),
                         [&](std::size_t a, std::size_t b) {
                             return TopicAndRank(scenarios[a]) < TopicAndRank(scenarios[b]);
                         });
    }
    return topics;
}

std::span<const LessonTopic> LessonTopics() {
    return kLessonTopics;
}

std::string LessonAfter(const std::vector<Scenario>& scenarios, const std::string& lesson) {
    const auto finished = std::ranges::find(scenarios, lesson, &Scenario::lesson_number);
    if (finished == scenarios.end() || finished->id == kFinalLessonId) return "";
    auto next = std::ranges::find(finished + 1, scenarios.end(), true, &Scenario::is_core);
    if (!finished->is_core || next == scenarios.end())
        next = std::ranges::find_if(finished + 1, scenarios.end(), &Scenario::InCourse);
    return next == scenarios.end() ? std::string(kFinalLessonId) : next->id;
}

}  // namespace raft::course
