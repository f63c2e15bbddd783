// From a link to a run, and from a run to a link.
#pragma once

#include <string>
#include <string_view>

#include "app/core/scripts/link.h"
#include "app/core/workspace/workspace.h"

namespace app::core {

// Returns a run of `script` whose jobs pause it at the link's target. A lesson has the answers in
// `progress`, and resumes at its page if the link names none.
[[nodiscard]] Opening OpeningOfLink(const Link& link, LoadedScript script,
                                    const raft::course::StudentProgress& progress = {});
// Opens that in a new workspace, at once. Returns an error if the target is unreachable.
[[nodiscard]] Result<Workspace> WorkspaceAt(const Link& link, LoadedScript script);
// Returns a link, without display settings, that reproduces the current cluster state exactly.
// Returns an error if there is none.
[[nodiscard]] Result<Link> LinkToCurrentState(Run& run);

// For the CLI: returns the link's script or, if the link names a point in the run, a script that
// replays the run up to that point. Nothing is downloaded: "src=" stands for `script_at_url`.
[[nodiscard]] Result<LoadedScript> ScriptFromLink(std::string_view link,
                                                  const LoadedScript* script_at_url = nullptr);
// Returns a link that embeds the whole file or scenario `source`, or an error if it is too long.
[[nodiscard]] Result<std::string> EmbeddedScriptLink(const std::string& source,
                                                     const std::string& base);
// Applies the link's language, theme, main view and layout to `ui`. They are not saved.
void ApplyLinkLook(const Link& link, views::UiState& ui);
// Returns a link with those of them that the user has not changed since.
[[nodiscard]] std::string LinkLookOf(const views::UiState& ui);
// Applies the link's look and its base URL to `ui`, and opens its screen.
void ApplyLinkAppearance(const Link& link, Workspace& workspace, views::UiState& ui);

}  // namespace app::core
