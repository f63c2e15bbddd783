// What a person does to a cluster, as a value. The commands themselves stand in raft/sim/language,
// a file for each chapter of the help.
//
// A menu entry, a key, a drag and a script line all make the same value, and Cluster::Do takes it;
// there is no second way to act on a cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "raft/sim/cluster/outcome.h"

namespace raft::sim {

struct Simulation;

// What a command does. Whoever treats commands differently asks for this.
enum class CommandKind : std::uint8_t {
    kAct,        // Changes what is to happen, and is an event itself: the root of what it leads to.
    kQuiet,      // Changes it, too, without an event that says so.
    kLesson,     // Speaks to the reader of a lesson; the history keeps it.
    kBeginning,  // Everything begins anew.
    kTime,       // Lets time pass.
    kHistory,    // Goes elsewhere in history, or changes its tree.
    kQuestion,   // Changes nothing.
};

// Holds any one command: a struct with these members.
//
//     static constexpr CommandKind kKind;
//     std::string Text() const;             one line that parses to the same command again
//     Outcome Do(Simulation& sim) const;    its effect; left out if it has none on the cluster
//     static constexpr bool kOnlyAsks;      left out, unless the cluster need not recover from it
//     static constexpr bool kOfRecording;   left out, unless it may change a recording
//     bool operator==(...) const;
//
// It is no std::variant, so that a source compiles only the commands that it names. Copies share
// the struct, which never changes.
class Command {
  public:
    struct Type {
        CommandKind kind;
        bool disturbs;
        bool of_recording;
        std::string (*text)(const void* one);
        Outcome (*act)(const void* one, Simulation& sim);
        bool (*equal)(const void* one, const void* other);
        void (*destroy)(const void* one);
    };

    // Does nothing, and its text is empty.
    Command();
    template <class One>
    requires std::is_same_v<decltype(One::kKind), const CommandKind> Command(One one)
        : Command(kTypeOf<One>, new One(std::move(one))) {}
    // The same without memory of its own, for who does millions. REQUIRES: `one` outlives it and
    // all its copies.
    template <class One>
    [[nodiscard]] static Command Lent(const One& one) {
        return Command(kTypeOf<One>, std::shared_ptr<const void>(std::shared_ptr<void>(), &one));
    }
    // Moving copies, too: no command is ever empty.
    Command(const Command& other) noexcept;
    Command& operator=(const Command& other) noexcept;
    ~Command();

    // Whether it is one of these.
    template <class... Ones>
    [[nodiscard]] bool Is() const {
        return ((type_ == &kTypeOf<Ones>) || ...);
    }
    // Null if it is another one.
    template <class One>
    [[nodiscard]] const One* As() const {
        return Is<One>() ? static_cast<const One*>(one_.get()) : nullptr;
    }
    // The same object for all commands of one struct.
    [[nodiscard]] const Type& type() const { return *type_; }
    // Its effect alone: Simulation::Do adds what all commands have in common.
    Outcome DoOn(Simulation& sim) const;

    bool operator==(const Command& other) const;
    friend std::string Print(const Command& command);

  private:
    Command(const Type& type, const void* owned);
    Command(const Type& type, std::shared_ptr<const void> one)
        : type_(&type), one_(std::move(one)) {}

    template <class One>
    struct Calls {
        static constexpr bool kDisturbs = !requires { One::kOnlyAsks; };
        static constexpr bool kOfRecording = requires { One::kOfRecording; };
        static const One& Of(const void* one) { return *static_cast<const One*>(one); }
        static std::string Text(const void* one) { return Of(one).Text(); }
        static Outcome Act([[maybe_unused]] const void* one, [[maybe_unused]] Simulation& sim) {
            if constexpr (requires { &One::Do; }) return Of(one).Do(sim);
            return std::nullopt;
        }
        static bool Equal(const void* one, const void* other) { return Of(one) == Of(other); }
        static void Destroy(const void* one) { delete &Of(one); }
    };
    template <class One>
    static constexpr Type kTypeOf{
        One::kKind,       Calls<One>::kDisturbs, Calls<One>::kOfRecording, &Calls<One>::Text,
        &Calls<One>::Act, &Calls<One>::Equal,    &Calls<One>::Destroy};

    const Type* type_;
    std::shared_ptr<const void> one_;
};

// One line that parses to an equal command again.
[[nodiscard]] std::string Print(const Command& command);

[[nodiscard]] inline CommandKind KindOf(const Command& command) {
    return command.type().kind;
}
// Whether it changes what is to happen.
[[nodiscard]] inline bool IsAct(const Command& command) {
    return KindOf(command) <= CommandKind::kBeginning;
}

}  // namespace raft::sim
