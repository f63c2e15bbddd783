// Shareable links: URLs that encode a scenario, a point in its run, and display settings.
//
//     BASE#figure-8&at=3.2s&lang=zh&stage=logs&theme=projector
//
// BASE is the URL of the web app; the desktop program needs none. After the # comes a scenario id
// (none for a new cluster), followed by any of the `LinkParameters`.
//
// A link can do only what a script can do. It reads and writes no files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/os/result.h"
#include "raft/base/i18n.h"
#include "raft/sim/types/time.h"
#include "render/state/ui_state.h"

namespace app::core {

namespace views = render::views;

// The value of `Link::page` for "page=end": a page number after the last page.
inline constexpr std::size_t kLinkLastPage = 1'000'000;

// A parsed link. The fields correspond to the `LinkParameters`.
struct Link {
    std::string base_url{};
    std::string scenario_id{};
    std::string script_url{};
    std::string embedded_script{};  // The decompressed script.
    std::size_t page = 0;           // From 1; 0: do not stop at a page.
    bool in_side_run = false;
    std::optional<raft::sim::Micros> time{};
    std::optional<std::size_t> after_action_count{};
    // The items of "do=".
    std::vector<std::string> actions{};
    std::optional<raft::Language> language{};
    std::optional<views::ViewKind> main_view{};
    std::optional<render::ThemeKind> theme{};
    std::string experiment_arguments{};
    std::optional<views::Screen> opened_screen{};
    raft::BugSet changed_rules{};
    std::size_t until_page = 0;  // 0: "until=" names no page.
    std::optional<raft::sim::Micros> until_time{};
    bool hide_controls = false;

    // Whether the link names a point in the run, other than by a page.
    [[nodiscard]] bool HasTargetPosition() const {
        return time || after_action_count || !actions.empty();
    }
    bool operator==(const Link&) const = default;
};

// One parameter of a link. docs/reference/links.md is generated from these.
struct LinkParameter {
    std::string_view key;
    const char* example;      // Of a value; empty if the parameter takes none.
    const char* description;  // In Markdown.
    // Stores the unescaped value in the link, and returns false if it is invalid. Null if the value
    // has its own encoding.
    bool (*parse)(const std::string& value, Link& link);
};
[[nodiscard]] std::span<const LinkParameter> LinkParameters();

// How the `source` of a script begins if it is a link that contains the script.
inline constexpr std::string_view kStoryPrefix = "#story=";

// The longest link that is generated. RFC 9110 §4.1 recommends support for URLs of this length.
inline constexpr std::size_t kLinkLengthMax = 8000;

// The address of the published web app: the CMake variable RAFTARIUM_SITE_URL. Empty by default.
[[nodiscard]] std::string SiteUrl();

// Whether `text` is meant as a link: it starts with "#", "http://", "https://" or "file://".
[[nodiscard]] bool IsLink(std::string_view text);
// Whether `text` starts with "http://" or "https://".
[[nodiscard]] bool IsAddress(std::string_view text);
// Parses a number in a link, which is at most 99,999.
[[nodiscard]] std::optional<std::size_t> CountIn(std::string_view text);
// Parses a link. `text` is untrusted; the error quotes the part that is invalid.
[[nodiscard]] Result<Link> ParseLink(std::string_view text);
// The inverse of `ParseLink`.
[[nodiscard]] std::string FormatLink(const Link& link);

// Loads the script that `link` names, for `OpeningOfLink`. Returns an error for `src` links: a
// caller that can fetch the URL uses `LoadScriptText` instead.
[[nodiscard]] Result<LoadedScript> ScriptOf(const Link& link);

}  // namespace app::core
