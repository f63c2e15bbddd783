// `Command`: a type-erased script command. The concrete commands are in raft/sim/script/.
//
// Menu entries, keys, drags and script lines all produce a `Command` and pass it to `Cluster::Do`,
// which is the only way to act on a cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "raft/sim/cluster/status.h"

namespace raft::sim {

struct Simulation;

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
//     std::string Text() const;               one line that parses to an equal command
//     Status Do(Simulation& sim) const;       optional: its effect on the cluster
//     static constexpr bool kNotAFault;       optional: does not restart the stall grace period
//     static constexpr bool kAllowedOnTrace;  optional: may modify an imported trace
//     bool operator==(...) const;
//
// It is not a `std::variant`, so that a source file compiles only the commands it uses. Copies
// share the struct, which is immutable.
class Command {
  public:
    // The dispatch table of one command struct.
    struct Type {
        CommandKind kind;
        bool disturbs;
        bool allowed_on_trace;
        std::string (*text)(const void* one);
        Status (*act)(const void* one, Simulation& sim);
        bool (*equal)(const void* one, const void* other);
        void (*destroy)(const void* one);
    };

    // A no-op command with empty text.
    Command();
    template <class One>
    requires std::is_same_v<decltype(One::kKind), const CommandKind> Command(One one)
        : Command(kTypeOf<One>, new One(std::move(one))) {}
    // Wraps `one` without allocating, for callers that execute millions of commands. REQUIRES:
    // `one` outlives the result and all its copies.
    template <class One>
    [[nodiscard]] static Command Borrowed(const One& one) {
        return Command(kTypeOf<One>, std::shared_ptr<const void>(std::shared_ptr<void>(), &one));
    }
    // There are no move operations, so a `Command` is never empty.
    Command(const Command& other) noexcept;
    Command& operator=(const Command& other) noexcept;
    ~Command();

    // Whether it holds one of the types `Ones`.
    template <class... Ones>
    [[nodiscard]] bool Is() const {
        return ((type_ == &kTypeOf<Ones>) || ...);
    }
    // Returns null if it holds another type.
    template <class One>
    [[nodiscard]] const One* As() const {
        return Is<One>() ? static_cast<const One*>(one_.get()) : nullptr;
    }
    // The same object for all commands of one type.
    [[nodiscard]] const Type& type() const { return *type_; }
    // Applies only the command's own effect; `Simulation::Do` adds the steps common to all
    // commands.
    Status DoOn(Simulation& sim) const;

    bool operator==(const Command& other) const;
    friend std::string Print(const Command& command);

  private:
    Command(const Type& type, const void* owned);
    Command(const Type& type, std::shared_ptr<const void> one)
        : type_(&type), one_(std::move(one)) {}

    template <class One>
    struct Calls {
        static constexpr bool kDisturbs = !requires { One::kNotAFault; };
        static constexpr bool kAllowedOnTrace = requires { One::kAllowedOnTrace; };
        static const One& Of(const void* one) { return *static_cast<const One*>(one); }
        static std::string Text(const void* one) { return Of(one).Text(); }
        static Status Execute([[maybe_unused]] const void* one, [[maybe_unused]] Simulation& sim) {
            if constexpr (requires { &One::Do; }) return Of(one).Do(sim);
            return Status::Ok();
        }
        static bool Equal(const void* one, const void* other) { return Of(one) == Of(other); }
        static void Destroy(const void* one) { delete &Of(one); }
    };
    template <class One>
    static constexpr Type kTypeOf{
        One::kKind,           Calls<One>::kDisturbs, Calls<One>::kAllowedOnTrace, &Calls<One>::Text,
        &Calls<One>::Execute, &Calls<One>::Equal,    &Calls<One>::Destroy};

    const Type* type_;
    std::shared_ptr<const void> one_;
};

// Returns one script line that parses to an equal command.
[[nodiscard]] std::string Print(const Command& command);

[[nodiscard]] inline CommandKind KindOf(const Command& command) {
    return command.type().kind;
}
// Whether `command` is an action: a command that changes the course of the run.
[[nodiscard]] inline bool IsAction(const Command& command) {
    return KindOf(command) <= CommandKind::kNewCluster;
}

}  // namespace raft::sim
