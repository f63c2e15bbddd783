// `WorkStore`: the autosaves of all recent work, which all windows of a user share.
//
// Each piece of work has one file, work/ID.raft: a saved session whose second line is a
// `WorkRecord`. last.raft is a copy of the one that a window has shown last.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/os/result.h"
#include "app/session/scripts/scenarios.h"

namespace app::session {

// Identifies a piece of work in all windows, and after a restart. 0 means none.
using WorkId = std::uint64_t;

// Returns a random number other than 0, which differs between processes.
[[nodiscard]] std::uint64_t RandomId();

// What the user would lose with a piece of work, in ascending order.
enum class Effort : std::uint8_t {
    kNone,       // It was only watched.
    kFewClicks,  // A side run, an exercise, or a file that was only opened.
    kAnswers,    // An attempt at a lesson.
    kOwnRun,     // A run with actions, or a lecture of the user's own.
};

// Each effort has a limit of its own, so that no number of runs evicts an answer.
[[nodiscard]] constexpr std::size_t StoredWorkMax(Effort effort) {
    return effort == Effort::kNone ? 20 : 100;
}

// Tells a piece of work from others with the same title. It is worded only when it is shown.
struct WorkSummary {
    std::size_t page = 0;  // From 1. If it is 0, the last two fields apply instead.
    std::size_t page_count = 0;
    bool has_slides = false;
    raft::Micros duration = 0;
    std::string last_actions{};  // As commands.
};

// What is known of a piece of work without replaying it.
struct WorkRecord {
    enum class Kind : std::uint8_t { kRun, kOwnLecture, kLesson, kSideRun, kSideRunOfSlide };

    WorkId id = 0;
    // Changes with what the user has made, but not with the page or the time. It has no order.
    std::uint64_t version = 0;
    std::uint64_t base_version = 0;  // What its window had last read or written.
    std::uint64_t used_at_ms = 0;    // When it was last on screen, since 1970.
    WorkId origin_id = 0;            // The work on top of which it is open.
    Kind kind = Kind::kRun;
    Effort effort = Effort::kNone;
    raft::LocalizedText title{};
    WorkSummary summary{};
    std::string source{};          // See `SourceOf`.
    std::uint64_t text_hash = 0;   // See `TextHashOf`.
    std::uint64_t attempt_id = 0;  // `Homework::session_id`.
    std::uint64_t answer_count = 0;
    UserFile file{};
    bool has_unsaved_changes = false;  // Of the run, since it was opened or saved to `file`.
    bool has_written_file = false;  // The text that `file` stands for was saved, and not only read.
    bool is_on_page = false;
};

// Returns the record in the autosave at `path`; nullopt if that is unreadable or has none.
[[nodiscard]] std::optional<WorkRecord> ReadWorkRecord(const std::string& path);

struct WorkWrite {
    WorkRecord record{};
    std::string session_text{};
    bool has_own_changes = false;  // It has something that is neither in its base nor in a file.
    bool is_last = false;          // It is also written to last.raft.
};

// The methods may be called from any thread and process.
class WorkStore {
  public:
    // `last_path` is that of last.raft. REQUIRES: it is not empty.
    explicit WorkStore(std::string last_path) : last_path_(std::move(last_path)) {}

    [[nodiscard]] const std::string& last_path() const { return last_path_; }
    [[nodiscard]] std::string PathOf(WorkId id) const;
    // Whether `path` is one of the store's files.
    [[nodiscard]] bool Contains(const std::string& path) const;
    [[nodiscard]] std::optional<WorkRecord> Find(WorkId id) const;
    // Returns all records, the most recently used first.
    [[nodiscard]] std::vector<WorkRecord> List() const;

    // Replaces the stored version if that is the record's `base_version`. Otherwise another window
    // has changed the work, and its version stays: a write with changes of its own then gets a new
    // id, and any other is skipped. Returns the id that the work has from now on.
    [[nodiscard]] Result<WorkId> Write(WorkWrite write) const;

  private:
    [[nodiscard]] std::string folder() const;
    // Removes the oldest work with the effort of `written`, beyond its limit.
    void Trim(const WorkRecord& written) const;

    std::string last_path_;
};

// Returns the path of the user's last.raft, or "" if there is no state directory.
[[nodiscard]] std::string LastSessionPath();

}  // namespace app::session
