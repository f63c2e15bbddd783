// `Command`: a type-erased script command. The concrete commands are in raft/sim/commands/.
//
// Menu entries, keys, drags and script lines all produce a `Command` and pass it to `Cluster::Do`,
// which is the only way to act on a cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "raft/protocol/types.h"
#include "raft/sim/types/status.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

// The server id that represents the word "leader" in a command until `NameLeader` replaces it.
constexpr NodeId kLeaderPlaceholder{1'000'000};

// Classifies commands. The order matters: kinds up to `kNewCluster` are actions (see `IsAction`).
enum class CommandKind : std::uint8_t {
    kAction,        // Changes the run and emits a `CommandEvent`, the root cause of its effects.
    kSilentAction,  // Changes the run without emitting a `CommandEvent`.
    kLesson,        // Addresses the reader of a lesson; stored in the history.
    kNewCluster,    // Replaces the cluster with a new one.
    kTime,          // Advances time.
    kHistory,       // Moves within the history, or edits its branches or bookmarks.
    kQuestion,      // A query; changes nothing.
};

// Holds any one command, which is a struct with these members:
//
//     static constexpr CommandKind kKind;
//     Status Do(Simulation& sim) const;       optional: its effect on the cluster
//     static constexpr bool kNotAFault;       optional: does not restart the stall grace period
//     static constexpr bool kAllowedOnTrace;  optional: may modify an imported trace
//     static constexpr bool kAllowedInDrawing;  optional: may modify a state that is only drawn
//     static constexpr bool kIsSetting;       optional: sets an option, also of a server or a link
//     bool stages_timers() const;             optional: holds or releases all servers' timers
//     bool operator==(...) const;
//
// Its syntax is an argument list in the command table; see raft/sim/script/arguments.h.
//
// It is not a `std::variant`, so that a source file compiles only the commands it uses. Copies
// share the struct, which is immutable.
class Command {
  public:
    // The dispatch table of one command struct.
    struct Type {
        CommandKind kind;
        bool is_fault;
        bool allowed_on_trace;
        bool allowed_in_drawing;
        bool is_setting;
        bool (*stages_timers)(const void* value);
        Status (*execute)(const void* value, Simulation& sim);
        const void* (*copy)(const void* value);
        bool (*equal)(const void* value, const void* other);
        void (*destroy)(const void* value);
    };

    // A no-op command with empty text.
    Command();
    template <class Struct>
    requires std::is_same_v<decltype(Struct::kKind), const CommandKind> Command(Struct value)
        : Command(kTypeOf<Struct>, new Struct(std::move(value))) {}
    // Wraps `value` without allocating, for callers that execute millions of commands. REQUIRES:
    // `value` outlives the result and all its copies.
    template <class Struct>
    [[nodiscard]] static Command Borrowed(const Struct& value) {
        return Command(kTypeOf<Struct>,
                       std::shared_ptr<const void>(std::shared_ptr<void>(), &value));
    }
    // Returns an equal command that stays valid even if this one is `Borrowed`.
    [[nodiscard]] Command Owned() const;
    // There are no move operations, so a `Command` is never empty.
    Command(const Command& other) noexcept;
    Command& operator=(const Command& other) noexcept;
    ~Command();

    // Whether it holds one of the types `Structs`.
    template <class... Structs>
    [[nodiscard]] bool Is() const {
        return ((type_ == &kTypeOf<Structs>) || ...);
    }
    // Returns null if it holds another type.
    template <class Struct>
    [[nodiscard]] const Struct* As() const {
        return Is<Struct>() ? static_cast<const Struct*>(value_.get()) : nullptr;
    }
    // The same object for all commands of one type.
    [[nodiscard]] const Type& type() const { return *type_; }
    template <class Struct>
    [[nodiscard]] static constexpr const Type& TypeOf() {
        return kTypeOf<Struct>;
    }
    // Applies only the command's own effect; `Simulation::Do` adds the steps common to all
    // commands.
    Status DoOn(Simulation& sim) const;
    [[nodiscard]] bool stages_timers() const { return type_->stages_timers(value_.get()); }

    // The source text, which the parser attaches to a command whose struct contains
    // `kLeaderPlaceholder`.
    struct Unresolved {
        std::string text;
        // Parses `text` again with the leader of `sim`, and on success stores the result.
        Status (*parse)(const std::string& text, const Simulation& sim, Command& result);
    };
    // Null if the command does not say "leader".
    [[nodiscard]] const Unresolved* unresolved() const { return unresolved_.get(); }
    void SetUnresolved(Unresolved unresolved);

    bool operator==(const Command& other) const;

  private:
    Command(const Type& type, const void* owned);
    Command(const Type& type, std::shared_ptr<const void> value)
        : type_(&type), value_(std::move(value)) {}

    template <class Struct>
    struct Calls {
        static constexpr bool kDisturbs = !requires { Struct::kNotAFault; };
        static constexpr bool kAllowedOnTrace = requires { Struct::kAllowedOnTrace; };
        static constexpr bool kAllowedInDrawing = requires { Struct::kAllowedInDrawing; };
        static constexpr bool kIsSetting = requires { Struct::kIsSetting; };
        static const Struct& Of(const void* value) { return *static_cast<const Struct*>(value); }
        static Status Execute([[maybe_unused]] const void* value,
                              [[maybe_unused]] Simulation& sim) {
            if constexpr (requires { &Struct::Do; }) return Of(value).Do(sim);
            return Status::Ok();
        }
        static bool StagesTimers([[maybe_unused]] const void* value) {
            if constexpr (requires { &Struct::stages_timers; }) return Of(value).stages_timers();
            return false;
        }
        static const void* Copy(const void* value) { return new Struct(Of(value)); }
        static bool Equal(const void* value, const void* other) { return Of(value) == Of(other); }
        static void Destroy(const void* value) { delete &Of(value); }
    };
    template <class Struct>
    static constexpr Type kTypeOf{Struct::kKind,
                                  Calls<Struct>::kDisturbs,
                                  Calls<Struct>::kAllowedOnTrace,
                                  Calls<Struct>::kAllowedInDrawing,
                                  Calls<Struct>::kIsSetting,
                                  &Calls<Struct>::StagesTimers,
                                  &Calls<Struct>::Execute,
                                  &Calls<Struct>::Copy,
                                  &Calls<Struct>::Equal,
                                  &Calls<Struct>::Destroy};

    const Type* type_;
    std::shared_ptr<const void> value_;
    std::shared_ptr<const Unresolved> unresolved_{};
};

// Replaces "leader" in `command` by the running leader with the highest term. Fails, and leaves
// `command` unchanged, if there is none or the result is invalid, as in "cut S1 S1". Does nothing
// to a command without that word, or to an `at`.
Status NameLeader(const Simulation& sim, Command& command);

[[nodiscard]] inline CommandKind KindOf(const Command& command) {
    return command.type().kind;
}
// Whether `command` is an action: a command that changes the course of the run.
[[nodiscard]] inline bool IsAction(const Command& command) {
    return KindOf(command) <= CommandKind::kNewCluster;
}
// Whether `command`, executed at time `now`, only prepares what follows, and so is no step of the
// run: a setting at time 0, or a hold or release of all timers, which the window adds to an action.
[[nodiscard]] inline bool IsPreparation(const Command& command, Micros now) {
    return command.stages_timers() || (command.type().is_setting && now == 0);
}

}  // namespace raft::sim
