// `PackagePlayer`: a student's progress in the lessons of an exported package.
//
// The player keeps the first answers outside the run, so that no way of restarting, leaving or
// reopening a lesson changes them. docs/internals/packages.md explains the design.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/result.h"
#include "app/session/workspace/workspace.h"
#include "render/state/app_state.h"

namespace app::session {

// The capacity of cmi.suspend_data in SCORM 1.2, in characters.
inline constexpr std::size_t kSuspendDataMax = 4096;

// Returns the script of `run` as a part of a package, with the steps that the user has added.
[[nodiscard]] Result<views::PackagedScript> PackagedScriptOf(const Run& run);

// Convert a package to and from JSON. An invalid `text` gives a package without scripts.
[[nodiscard]] std::string PackageAsJson(const views::Package& package);
[[nodiscard]] views::Package ParsePackage(std::string_view text);

class PackagePlayer {
  public:
    // Plays each lesson through, to find its questions and tasks. Returns an error if a script is
    // invalid or repeated, or if the progress in a SCORM package could exceed `kSuspendDataMax`.
    static Result<PackagePlayer> Load(const views::Package& package);

    // Returns the package's script `id`, with the student's progress, or null.
    [[nodiscard]] const LoadedScript* Find(const std::string& id) const;
    // Opens the package's script `id` where the student left it. Returns false if there is none.
    bool Open(Workspace& workspace, const std::string& id,
              Placement placement = Placement::kAlone) const;
    // Call once per frame. If `run` is one of the lessons, records its page and its new
    // answers, and gives it the earlier ones.
    void Update(Run& run);

    // Returns the progress as text. For SCORM it is printable ASCII of at most `kSuspendDataMax`
    // characters, and lacks the commands of tasks, without which a lesson cannot be handed in.
    [[nodiscard]] std::string ProgressText() const;
    // The inverse of `ProgressText`. Ignores invalid parts, and lessons whose questions have
    // changed since.
    void RestoreProgress(std::string_view text);
    // Increases whenever `ProgressText` changes.
    [[nodiscard]] std::size_t revision() const { return revision_; }

    [[nodiscard]] const views::PackageSummary& summary() const { return summary_; }
    // Returns the names of the scripts whose questions or tasks earn nothing, since they are not
    // lessons.
    [[nodiscard]] std::vector<std::string> UnscoredScripts() const;

  private:
    struct Part {
        LoadedScript script{};              // Its `homework` is the student's progress.
        std::vector<AnswerRecord> items{};  // The questions and tasks; none unless it is a lesson.
        std::size_t page_count = 0;
        std::string fingerprint{};  // Identifies the lesson in the progress text.
    };

    static Result<Part> LoadPart(const views::PackagedScript& packaged);
    static std::string CompactProgress(const Part& part);
    static void RestoreCompactProgress(std::string_view text, Part& part);
    // Recomputes the scores in `summary_`.
    void Summarize();

    std::vector<Part> parts_{};
    views::PackageSummary summary_{};  // Has a row for each of `parts_`.
    Revision run_revision_{};          // At the last `Update`.
    std::size_t revision_ = 0;
};

}  // namespace app::session
