// Parses and formats links.

#include "app/core/scripts/link.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "app/core/scripts/packed_text.h"
#include "app/core/scripts/parse_values.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/script/server_names.h"
#include "raft/verify/experiment/experiment_plan.h"
#include "render/state/view_kinds.h"

namespace app::core {

namespace {

// ---- Percent-encoding ----

// Whether `c` needs no escaping: it neither ends a URL in running text nor acts as markup.
bool IsPlain(char c) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return letter || raft::IsDigit(c) ||
           std::string_view("-.:,/=").find(c) != std::string_view::npos;
}

std::string Escaped(std::string_view text) {
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    std::string escaped;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == ' ') {
            escaped += '+';
        } else if (IsPlain(c)) {
            escaped += c;
        } else {
            escaped.append({'%', kDigits[byte / 16], kDigits[byte % 16]});
        }
    }
    return escaped;
}

// Returns nullopt for an invalid escape, or unless the result is one line of valid UTF-8.
std::optional<std::string> Unescaped(std::string_view escaped) {
    std::string text;
    for (std::size_t i = 0; i < escaped.size(); ++i) {
        if (escaped[i] != '%') {
            text += escaped[i] == '+' ? ' ' : escaped[i];
            continue;
        }
        unsigned byte = 0;
        const char* const digits = escaped.data() + i + 1;
        const char* const end = digits + std::min<std::size_t>(2, escaped.size() - i - 1);
        const auto parse_result = std::from_chars(digits, end, byte, 16);
        if (parse_result.ec != std::errc() || parse_result.ptr != digits + 2) return std::nullopt;
        text += static_cast<char>(byte);
        i += 2;
    }
    const bool one_line = std::none_of(text.begin(), text.end(),
                                       [](char c) { return static_cast<unsigned char>(c) < ' '; });
    if (!one_line || FirstNonTextLine(text) > 0) return std::nullopt;
    return text;
}

// ---- Parameters ----

template <class Value, class To>
bool AssignIfPresent(std::optional<Value> value, To& to) {
    if (!value) return false;
    to = *std::move(value);
    return true;
}

// The values of "open=".
constexpr std::array<std::pair<views::Screen, std::string_view>, 4> kLinkedScreens{
    {{views::Screen::kRun, "sandbox"},
     {views::Screen::kMockExam, "exam"},
     {views::Screen::kTakeaways, "learned"},
     {views::Screen::kRules, "rules"}}};

constexpr std::array<LinkParameter, 15> kLinkParameters{
    {{"src", "https://example.org/demo.raft",
      "Download the script from this URL, at every visit. Web app only. A script on another site "
      "needs cross-origin access (CORS).",
      [](const std::string& value, Link& link) {
          link.script_url = value;
          return IsAddress(value);
      }},
     {"story", "2.…", "The script itself, as written by `raftarium link`.", nullptr},
     {"page", "5", "Go to this page, counted from 1. `page=end` goes past the last one.",
      [](const std::string& value, Link& link) {
          if (value == "end") link.page = kLinkLastPage;
          return value == "end" || (AssignIfPresent(CountIn(value), link.page) && link.page > 0);
      }},
     {"freely", "", "Start a run of your own from that page.",
      [](const std::string& value, Link& link) {
          link.in_side_run = true;
          return value.empty();
      }},
     {"at", "3.2s", "Go to this simulated time.",
      [](const std::string& value, Link& link) {
          return AssignIfPresent(ParseDuration(value), link.time);
      }},
     {"after", "12",
      "Branch off after this many actions of the script. It takes precedence over `at`.",
      [](const std::string& value, Link& link) {
          return AssignIfPresent(CountIn(value), link.after_action_count);
      }},
     {"do", "crash+S3;20ms;14-16",
      "Then run these items in order: commands, durations, and line numbers or ranges of the "
      "script.",
      nullptr},
     {"experiment", "figure-16", "Open the experiments page with these arguments of `experiment`.",
      [](const std::string& value, Link& link) {
          raft::sim::TokenReader reader(value, {});
          link.experiment_arguments = raft::verify::ReadPlan(reader).Text();
          return !reader.failed();
      }},
     {"open", "rules",
      "Open the `sandbox`, the mock `exam`, the page of `rules`, or what you have `learned`.",
      [](const std::string& value, Link& link) {
          for (const auto& [screen, name] : kLinkedScreens) {
              if (value == name) link.opened_screen = screen;
          }
          return link.opened_screen.has_value();
      }},
     {"change", "always-truncate,forget-vote",
      "With `open=rules`: change these rules. A `story` is then played as their counterexample.",
      [](const std::string& value, Link& link) {
          for (const std::string_view name : raft::SplitAt(value, ',')) {
              const auto bug = raft::sim::BugNamed(name);
              if (!bug || !raft::sim::AddBug(link.changed_rules, *bug).empty()) return false;
          }
          return true;
      }},
     {"until", "600ms",
      "The last page or time to which a clicker steps in an embedded view. Ignored elsewhere.",
      [](const std::string& value, Link& link) {
          if (AssignIfPresent(CountIn(value), link.until_page)) return link.until_page > 0;
          return AssignIfPresent(ParseDuration(value), link.until_time);
      }},
     {"bare", "",
      "Hide the bars and buttons. Keys and the servers' menus still work, and `Esc` shows the full "
      "interface, except in a slide deck. `render` ignores it.",
      [](const std::string& value, Link& link) {
          link.hide_controls = true;
          return value.empty();
      }},
     {"lang", "zh", "The language: `en` or `zh`.",
      [](const std::string& value, Link& link) {
          return AssignIfPresent(raft::LanguageOf(value), link.language);
      }},
     {"stage", "logs", "The main view.",
      [](const std::string& value, Link& link) {
          return AssignIfPresent(views::FindViewById(value), link.main_view);
      }},
     {"theme", "projector", "The theme: `light`, `dark` or `projector`.",
      [](const std::string& value, Link& link) {
          return AssignIfPresent(render::ThemeNamed(value), link.theme);
      }}}};

Error DamagedLinkError(std::string_view part) {
    return Error{raft::FormatText(_("the link is damaged at \"{part}\"; copy the whole link again"),
                                  {{"part", part}})};
}

// Parses one parameter, such as "at=3.2s", into `link`.
std::optional<Error> TakePart(std::string_view part, Link& link) {
    const std::size_t equals_pos = std::min(part.find('='), part.size());
    const std::string_view key = part.substr(0, equals_pos);
    const std::string_view escaped = part.substr(std::min(equals_pos + 1, part.size()));
    if (key == "do") {
        for (const std::string_view piece : raft::SplitAt(escaped, ';')) {
            auto action = Unescaped(piece);
            if (!action) return DamagedLinkError(piece);
            if (!action->empty()) link.actions.push_back(std::move(*action));
        }
        return std::nullopt;
    }
    if (key == "story") {
        if (!AssignIfPresent(UnpackText(escaped), link.embedded_script) ||
            FirstNonTextLine(link.embedded_script) > 0)
            return DamagedLinkError(part);
        return std::nullopt;
    }
    const auto value = Unescaped(escaped);
    if (!value) return DamagedLinkError(part);
    const auto* const parameter =
        std::find_if(kLinkParameters.data(), kLinkParameters.data() + kLinkParameters.size(),
                     [&](const LinkParameter& one) { return one.key == key; });
    if (parameter == kLinkParameters.data() + kLinkParameters.size()) {
        return Error{raft::FormatText(
            _("the link has an unknown parameter \"{part}\"; valid parameters are src, story, "
              "page, freely, at, after, do, experiment, open, change, until, bare, lang, stage and "
              "theme"),
            {{"part", part}})};
    }
    if (parameter->parse(*value, link)) return std::nullopt;
    const std::string example =
        std::string(key) + (*parameter->example == '\0' ? "" : "=") + parameter->example;
    return Error{
        raft::FormatText(_("the link has an invalid value in \"{part}\"; example: {example}"),
                         {{"part", part}, {"example", example}})};
}

}  // namespace

std::string SiteUrl() {
    return RAFTARIUM_SITE_URL;
}

std::span<const LinkParameter> LinkParameters() {
    return kLinkParameters;
}

bool IsAddress(std::string_view text) {
    return text.starts_with("https://") || text.starts_with("http://");
}

std::optional<std::size_t> CountIn(std::string_view text) {
    constexpr std::size_t kCountMax = 99'999;
    const auto count = ParseExactNumber<std::size_t>(text);
    return count && *count <= kCountMax ? count : std::nullopt;
}

bool IsLink(std::string_view text) {
    return text.starts_with('#') || IsAddress(text) || text.starts_with("file://");
}

Result<Link> ParseLink(std::string_view text) {
    const std::size_t hash_pos = std::min(text.find('#'), text.size());
    if (hash_pos + 1 >= text.size()) {
        return Error{raft::FormatText(
            _("{link} does not say what to open; put a scenario after the #, as in #figure-8"),
            {{"link", text}})};
    }
    Link link;
    if (IsAddress(text)) link.base_url = text.substr(0, hash_pos);
    auto parts = raft::SplitAt(text.substr(hash_pos + 1), '&');
    if (parts.front().find('=') == std::string_view::npos) {
        const auto scenario = Unescaped(parts.front());
        if (!scenario) return DamagedLinkError(parts.front());
        link.scenario_id = *scenario;
        parts.erase(parts.begin());
    }
    for (const std::string_view part : parts) {
        if (auto error = TakePart(part, link)) return *error;
    }
    return link;
}

std::string FormatLink(const Link& link) {
    std::string text = link.base_url + "#" + Escaped(link.scenario_id);
    const auto add_parameter = [&](std::string_view key, const std::string& value) {
        text += text.back() == '#' ? "" : "&";
        text.append(key).append("=").append(value);
    };
    if (!link.script_url.empty()) add_parameter("src", Escaped(link.script_url));
    if (!link.embedded_script.empty()) add_parameter("story", PackText(link.embedded_script));
    if (link.page > 0)
        add_parameter("page", link.page == kLinkLastPage ? "end" : std::to_string(link.page));
    if (link.in_side_run) text += "&freely";
    if (link.time) add_parameter("at", raft::sim::PrintDuration(*link.time));
    if (link.after_action_count) add_parameter("after", std::to_string(*link.after_action_count));
    const std::string actions = raft::Join(link.actions, ";", Escaped);
    if (!actions.empty()) add_parameter("do", actions);
    if (!link.experiment_arguments.empty())
        add_parameter("experiment", Escaped(link.experiment_arguments));
    for (const auto& [screen, name] : kLinkedScreens) {
        if (link.opened_screen == screen) add_parameter("open", std::string(name));
    }
    if (!link.changed_rules.empty())
        add_parameter("change", raft::sim::BugNames(link.changed_rules.List(), ","));
    if (link.until_page > 0) add_parameter("until", std::to_string(link.until_page));
    if (link.until_time) add_parameter("until", raft::sim::PrintDuration(*link.until_time));
    if (link.hide_controls) text += "&bare";
    if (link.language) add_parameter("lang", std::string(raft::CodeOf(*link.language)));
    if (link.main_view) add_parameter("stage", views::RowOf(*link.main_view).id);
    if (link.theme) add_parameter("theme", std::string(render::NameOf(*link.theme)));
    return text;
}

Result<LoadedScript> ScriptOf(const Link& link) {
    if (!link.script_url.empty()) {
        return Error{raft::FormatText(_("the link refers to a script at {url}, but this program "
                                        "does not download files; download the script and open it"),
                                      {{"url", link.script_url}})};
    }
    if (!link.embedded_script.empty()) {
        auto script = LoadScriptText("link", link.embedded_script);
        if (script.ok())
            script.value().path_or_id = FormatLink({.embedded_script = link.embedded_script});
        return script;
    }
    if (!link.scenario_id.empty()) return LoadBuiltin(link.scenario_id);
    return SandboxScript();
}

}  // namespace app::core
