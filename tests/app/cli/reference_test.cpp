// Generates the pages of docs/reference and the FAQ from the program's tables, and checks that the
// committed pages are up to date. RAFTARIUM_UPDATE_GOLDEN=1 rewrites them. Also checks the
// handwritten page on real systems against those tables.
#include <doctest/doctest.h>

#include <array>
#include <fstream>
#include <iterator>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "app/cli/subcommands.h"
#include "app/core/scripts/json.h"
#include "app/core/scripts/link.h"
#include "app/core/workspace/learning.h"
#include "raft/base/text.h"
#include "raft/course/help/faq.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/command_table.h"
#include "render/actions/actions.h"
#include "render/course/search.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/harness.h"

namespace app::reference_test {

namespace {

constexpr auto kEnglish = raft::Language::kEnglish;
constexpr std::string_view kMarker =
    "<!-- tests/app/cli/reference_test.cpp generates the rest of this page. -->\n";

// `page` is relative to docs/.
std::string ReadPage(const std::string& page) {
    std::ifstream file("docs/" + page);
    return {std::istreambuf_iterator<char>(file), {}};
}

// Returns the handwritten part of a page, up to and including the marker.
std::string Introduction(const std::string& page) {
    const std::string text = ReadPage(page);
    const std::size_t marker = text.find(kMarker);
    REQUIRE_MESSAGE(marker != std::string::npos, (page + " has no marker"));
    return text.substr(0, marker + kMarker.size());
}

void CheckPage(const std::string& page, const std::string& generated) {
    CheckGolden("../../docs/" + page, Introduction(page) + generated);
}

// ---- Markdown ----

std::string Code(std::string_view text) {
    return "`" + std::string(text) + "`";
}

std::string Block(const char* language, std::string text) {
    while (text.ends_with('\n')) text.pop_back();
    return std::string("\n```") + language + "\n" + text + "\n```\n";
}

std::string Row(const Lines& cells) {
    std::string row = "|";
    for (const std::string& cell : cells) row += " " + cell + " |";
    return row + "\n";
}

std::string TableHead(const Lines& cells) {
    return "\n" + Row(cells) + Row(Lines(cells.size(), "---"));
}

// Returns the command that opens a scenario. A clone has no web app to link to; on the site,
// app/packaging/site replaces the command with a link whose text is `label`.
std::string OpenCommand(const std::string& scenario_id, const std::string& label) {
    return Code("raftarium " + scenario_id) + "<!-- site link: " + label + " -->";
}

// ---- Scripts ----

// Returns the output of `help TOPIC`.
std::string ScriptHelp(std::string_view topic) {
    return raft::sim::Help(topic).value_or("");
}

// How the help of an option begins. It follows the help of a command of the same name, if any.
std::string OptionUsage(std::string_view name) {
    return "set " + std::string(name) + " VALUE\n";
}

std::string Commands() {
    std::string text;
    // The overview has a heading for each category, followed by one indented line per command.
    const std::string overview = raft::sim::Help();
    for (const std::string_view line :
         raft::SplitAt(std::string_view(overview).substr(0, overview.rfind("\n\n")), '\n')) {
        if (line.empty()) continue;
        if (!line.starts_with(' ')) {
            text += "\n## " + std::string(line) + "\n";
            continue;
        }
        const raft::sim::CommandSpec& row = *raft::sim::FindCommand(raft::SplitWords(line).front());
        text += std::string("\n### ") + row.keyword + "\n\n" + row.description.english() + "\n";
        std::string help = ScriptHelp(row.keyword);
        help = help.substr(0, help.find("\n" + OptionUsage(row.keyword)));
        const std::string description = row.description.english();
        text += Block("text", help.replace(help.find(description), description.size(), ""));
    }
    return text;
}

std::string Options() {
    std::string text = "\n## Options\n\nThese are the arguments of [`set`](#set).\n";
    for (const raft::sim::OptionSpec& row : raft::sim::kOptions) {
        const std::string help = ScriptHelp(row.name);
        const std::string description = row.description.english();
        text += std::string("\n### set ") + row.name + "\n\n" + description + "\n";
        const std::string head = OptionUsage(row.name) + description + "\n";
        text += Block("text", help.substr(help.find(head) + head.size()));
    }
    return text;
}

std::string Bugs() {
    std::string text =
        "\n## Injectable bugs\n\nThese are the arguments of [`break`](#break).\n" +
        TableHead({"Bug", "Mistake", "Correct behavior", "Steps of the shortest counterexample"});
    for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
        const raft::DataValue* const shortest =
            spec.model_check_case ? spec.model_check_case->Find("shortest") : nullptr;
        const std::string steps =
            shortest != nullptr ? std::to_string(shortest->Integer())
            : spec.is_harmless  ? "(none found) " + raft::sim::NotesOf(spec.bug).reason.english()
            : spec.violates_liveness ? "(violates liveness)"
            : spec.model_check_case  ? "(beyond the model)"
                                     : "(violates safety)";
        text += Row({Code(spec.name), raft::sim::DescribeBug(spec.bug).english(),
                     spec.correct_rule_text.english(), steps});
    }
    return text;
}

// ---- Real systems ----

// Returns the lines of a page that begin with `prefix`.
Lines LinesOf(const std::string& page, std::string_view prefix) {
    const std::string text = ReadPage(page);
    Lines lines;
    for (const std::string_view line : raft::SplitAt(text, '\n')) {
        if (line.starts_with(prefix)) lines.emplace_back(line);
    }
    return lines;
}

// Returns the scenarios that a page links to, in order.
Lines LinkedScenarios(const std::string& page) {
    const std::string text = ReadPage(page);
    const std::regex link("`raftarium ([^`]+)`");
    return {std::sregex_token_iterator(text.begin(), text.end(), link, 1), {}};
}

// ---- Command line ----

std::string HelpOf(const std::string& subcommand) {
    cli::CommandLine args(subcommand, {"--help", "--lang", "en"});
    REQUIRE(cli::RunSubcommand(args, nullptr).ok());
    return args.Help();
}

// ---- JSON ----

// Adds the names of all fields in `json` to `names`, except in maps from servers or keys to values.
void CollectFields(const Json& json, std::set<std::string>& names) {
    if (!json.is_structured()) return;
    for (const auto& [key, value] : json.items()) {
        if (json.is_object()) names.insert(key);
        if (key != "kv" && key != "next" && key != "match" && key != "progress")
            CollectFields(value, names);
    }
}

// The first event of one kind, and the fields that only later ones had.
struct EventExample {  // NOLINT(bugprone-exception-escape): the destructor of Json allocates.
    Json json{};
    std::string description{};
    std::set<std::string> other_fields{};
};

}  // namespace

TEST_CASE("reference: script commands, options and bugs") {
    CheckPage("reference/scripts.md", Commands() + Options() + Bugs());
}

TEST_CASE("reference: every line of the script language's help is on the page") {
    Lines topics;
    for (const auto& row : raft::sim::CommandSpecs()) topics.emplace_back(row.keyword);
    for (const auto& row : raft::sim::kOptions) topics.emplace_back(row.name);
    for (const auto& row : raft::sim::BugSpecs()) topics.emplace_back(row.name);
    const std::string page = ReadPage("reference/scripts.md");
    for (const std::string& topic : topics) {
        const std::string help = ScriptHelp(topic);
        CHECK_MESSAGE(!help.empty(), topic);
        for (const std::string_view line : raft::SplitAt(help, '\n')) {
            // These only repeat the topic.
            if (line == "break " + topic || line == "set " + topic + " VALUE") continue;
            CHECK_MESSAGE(page.find(line) != std::string::npos, (topic + ": " + std::string(line)));
        }
    }
}

TEST_CASE("real systems: the page and each bug's scenario name the releases that have the bug") {
    const Lines rows = LinesOf("real-systems.md", "|");
    const auto check = [&](const std::string& id, const std::string& release, bool is_measured) {
        INFO(id, ": ", release);
        const auto script = core::FindScenario(id);
        REQUIRE(script);
        CHECK(script->find(release) != std::string_view::npos);
        int row_count = 0;
        for (const std::string& row : rows) {
            if (row.find(release) == row.npos || row.find(Code("raftarium " + id)) == row.npos)
                continue;
            CHECK((row.find("Measured") != row.npos) == is_measured);
            row_count += 1;
        }
        CHECK(row_count == 1);
    };
    for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
        for (const auto& release : spec.measured_releases) check("bug-" + spec.name, release, true);
        for (const auto& release : spec.source_inspected_releases)
            check("bug-" + spec.name, release, false);
    }
}

TEST_CASE("real systems: both languages have the same structure, and link to existing scenarios") {
    for (const std::string_view prefix : {"#", "|"}) {
        CAPTURE(prefix);
        const std::size_t line_count = LinesOf("real-systems.md", prefix).size();
        CHECK(line_count > 0);
        CHECK(LinesOf("real-systems.zh.md", prefix).size() == line_count);
    }
    const Lines ids = LinkedScenarios("real-systems.md");
    CHECK_FALSE(ids.empty());
    CHECK(LinkedScenarios("real-systems.zh.md") == ids);
    for (const std::string& id : ids) CHECK_MESSAGE(core::FindScenario(id), id);
}

TEST_CASE("reference: the frequently asked questions") {
    for (const auto& [page, code, run, source] :
         {std::array{"faq.md", "en", "See it run", "Where it was asked"},
          {"faq.zh.md", "zh", "观看演示", "问题出处"}}) {
        const raft::Language language = *raft::LanguageOf(code);
        std::string text;
        for (const raft::course::FaqSection& section : raft::course::Faq()) {
            text += "\n## " + section.title.In(language) + "\n";
            for (const raft::course::FaqEntry& entry : section.entries) {
                text += "\n### " + entry.question.In(language) + "\n\n" +
                        entry.answer.In(language) + "\n";
                std::vector<std::string> links;
                const std::string& id = entry.scenario_id;
                const int line = render::views::ResultFor(entry, core::Scenarios()).script_line;
                const std::string argument = line > 0 ? "'" + core::LinkToLine(id, line) + "'" : id;
                if (!id.empty()) links.push_back(OpenCommand(argument, run));
                if (!entry.source_url.empty())
                    links.push_back(std::string("[") + source + "](" + entry.source_url + ")");
                if (!links.empty()) text += "\n" + raft::Join(links, " · ") + "\n";
            }
        }
        CheckPage(page, text);
    }
}

TEST_CASE("reference: the help of every subcommand") {
    const std::string overview = HelpOf("");
    std::string text = "\n## raftarium\n" + Block("text", overview);
    for (const std::string_view line : raft::SplitAt(overview, '\n')) {
        const auto words = raft::SplitWords(line);
        if (!line.starts_with("  raftarium ")) continue;
        const std::string name = cli::FindSubcommand({std::string(words[1])}).subcommand();
        if (name.empty()) continue;
        // The lists of script commands and of bugs are on another page.
        const std::regex bugs(R"((\(repeatable\), one of):\s+[a-z0-9-]+(,\s+[a-z0-9-]+)+)");
        const std::string help = std::regex_replace(HelpOf(name), bugs, "$1 the injectable bugs");
        text +=
            "\n## " + name + "\n" + Block("text", help.substr(0, help.find("\nScript commands:")));
    }
    CheckPage("reference/cli.md", text);
}

TEST_CASE("reference: the parameters of links") {
    std::string text = TableHead({"Parameter", "Example", "Meaning"});
    for (const core::LinkParameter& row : core::LinkParameters()) {
        const std::string value = *row.example == '\0' ? "" : std::string("=") + row.example;
        text += Row({Code(row.key), Code(std::string(row.key) + value), row.description});
    }
    CheckPage("reference/links.md", text);
}

TEST_CASE("reference: shortcuts, actions and views") {
    namespace views = render::views;
    ImGuiContext* const context = ImGui::CreateContext();  // For the names of the keys.
    std::string text;
    std::optional<views::ActionGroup> group;
    for (const views::ActionSpec& row : views::Actions()) {
        if (row.chords.empty()) continue;
        if (group != row.group) {
            text += std::string("\n## ") + NameOf(row.group).english() + "\n" +
                    TableHead({"Keys", "Action", "Effect"});
        }
        group = row.group;
        std::string keys;
        for (const views::KeyChord& chord : row.chords)
            keys += (keys.empty() ? "" : ", ") +
                    Code(ShortcutLabel(views::ActionSpec{.chords = {chord}}, kEnglish));
        text += Row({keys, row.title.english(), row.description.english()});
    }
    ImGui::DestroyContext(context);
    text += "\n## View names\n\nLinks and `render` identify the views by these names.\n" +
            TableHead({"Name", "Contents"});
    for (const views::ViewSpec& row : views::kViewSpecs)
        text += Row({Code(row.id), row.description.english()});
    CheckPage("reference/keys.md", text);
}

TEST_CASE("reference: every field of the state is described, and every kind of event is listed") {
    std::set<std::string> fields;
    std::map<std::string, EventExample> examples;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        core::Workspace workspace = PlayedToEnd(scenario.script_text);
        Json state = core::StateJson(workspace.run().history());
        state["messages"] = Json::array();  // Their fields are generated below.
        CollectFields(state, fields);
        for (raft::sim::EventId id = 1; id <= workspace.run().cluster().last_event(); ++id) {
            const auto* const event = workspace.run().document().Find(id);
            if (event == nullptr) continue;
            Json json = core::EventJson(*event);
            for (const char* common : {"id", "cause", "at_us"}) json.erase(common);
            EventExample& example = examples[json.at("kind")];
            if (example.json.is_null())
                example = {json, raft::explain::Describe(*event, kEnglish).text};
            for (const auto& [key, value] : json.items()) {
                if (!example.json.contains(key)) example.other_fields.insert(key);
            }
        }
    }
    const std::string introduction = Introduction("reference/json.md");
    for (const std::string& field : fields)
        CHECK_MESSAGE(introduction.find(Code(field)) != std::string::npos, field);

    std::string text = "\n## Message fields\n" + TableHead({"`type`", "Fields"});
    for (std::size_t type = 0; type < raft::kMessageTypeCount; ++type) {
        raft::Message message{.body = raft::EmptyBody(static_cast<raft::MessageType>(type))};
        std::string names;
        for (const auto& field : raft::FieldsOf(message))
            names += (names.empty() ? "" : ", ") + Code(field.name);
        text += Row({raft::NameOf(raft::TypeOf(message)), names});
    }
    text +=
        "\n## Event kinds\n\nThe examples come from the built-in scenarios, and omit `id`, `cause` "
        "and `at_us`.\n";
    std::string others;
    for (const char* kind : raft::sim::kEventKinds) {
        const auto found = examples.find(kind);
        if (found == examples.end()) {
            others += (others.empty() ? "" : ", ") + Code(kind);
            continue;
        }
        const EventExample& example = found->second;
        text += std::string("\n### ") + kind + "\n\n> " + example.description + "\n" +
                Block("json", ToJsonLine(example.json));
        const char* separator = "\nOther events of this kind also have: ";
        for (const std::string& field : example.other_fields)
            text += std::exchange(separator, ", ") + Code(field);
        if (!example.other_fields.empty()) text += ".\n";
    }
    CheckPage("reference/json.md", text + "\n### Other kinds\n\n" + others + ".\n");
}

}  // namespace app::reference_test
