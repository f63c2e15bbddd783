// Random walks: runs of a small cluster in which nothing happens by itself. Each step delivers one
// message, fires one timer, sends one request or injects one fault.
//
// The runs of fuzzer.h depend on timing, so removing a command changes all that follows. A step of
// a walk can be removed alone, and a shrunk walk is as short as a run that one would draw by hand.
#pragma once

#include <bitset>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/base/data_file.h"
#include "raft/base/random.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/verify/model_check/counterexample.h"

namespace raft::verify {

// What a walk may use besides the rules of Figure 2 and lost, late and duplicated messages.
enum class Feature : std::uint8_t {
    // The extensions, and the faults that Figure 2 does not assume.
    kMembershipChanges,
    kLeases,  // With CheckQuorum, and with clocks that drift within the bound.
    kReads,   // By ReadIndex.
    kCheckQuorum,
    kSnapshots,
    kSessions,
    kDiskFaults,
    kFastClocks,
    kPreVote,
    kPipelining,
    kFastBackoff,
    kNoop,
    // These only vary a run.
    kCrashes,
    kPartialRequests,  // An AppendEntries has at most one entry.
    kSingleServerChanges,
    kSnapshotChunks,
};

struct FeatureSpec {
    Feature feature{};
    const char* id = "";  // In assets/data/rule_changes.json.
    MsgId name{};         // Empty unless it is an extension.
    const char* settings =
        "";           // The arguments of the `set` commands that select it, joined by ";".
    int percent = 0;  // How often a search with all extensions uses it.
};
// Returns one row for each feature, in their order.
[[nodiscard]] std::span<const FeatureSpec> FeatureSpecs();

class Features {
  public:
    Features(std::initializer_list<Feature> features = {}) {
        for (const Feature feature : features) Set(feature, true);
    }
    [[nodiscard]] bool Has(Feature feature) const {
        return bits_[static_cast<std::size_t>(feature)];
    }
    void Set(Feature feature, bool is_on) { bits_[static_cast<std::size_t>(feature)] = is_on; }
    // Returns the names of the extensions that this set has and `other` lacks.
    [[nodiscard]] std::vector<LocalizedText> ExtensionsBeyond(const Features& other) const;

  private:
    std::bitset<static_cast<std::size_t>(Feature::kSnapshotChunks) + 1> bits_{};
};

// The cluster with which a walk starts.
struct WalkSetup {
    std::uint32_t server_count = 3;
    BugSet bugs{};  // Without two alternatives to one rule.
    Features features{};

    // Returns the commands that create the cluster, inject the bugs, and turn off what it lacks.
    [[nodiscard]] Commands CreationCommands() const;
    // Returns the cluster, which records no events. Its commands follow those above.
    [[nodiscard]] PreparedCluster Prepare() const;
};

// What a violation of safety does to the state machines or their clients.
enum class Anomaly : std::uint8_t {
    kDifferentCommands,  // They are applied at one index.
    kLostWrite,          // It had been acknowledged.
    kExecutedTwice,
    kStaleRead,
};

struct WalkStep {
    enum class Kind : std::uint8_t {
        kDeliver,
        kTimeout,
        kHeartbeat,
        kEmptyHeartbeat,
        kPut,
        kIncrement,  // In the session of one client.
        kRetry,      // Of that client's last increment.
        kLateRetry,  // Delivers the oldest delayed retry.
        kRead,
        kChange,  // To the voters in `server_mask`.
        kSnapshot,
        kWait,     // Advances all clocks. Those in `server_mask` run fast, within the drift bound.
        kRestart,  // A crash, if the server is up, and a restart.
        kDamage,   // The same, with damage to the last entry on its disk.
        kStop,     // A crash without a restart.
        kFastClock,  // Doubles the rate of its clock, for when time runs by itself again.
    };
    enum class Fault : std::uint8_t {
        kNone,
        kDuplicate,         // A copy of the message stays in flight.
        kDelay,             // The retry stays in flight.
        kCrashBeforeWrite,  // The server then restarts, as it does in the next two.
        kCrashAfterWrite,   // After its first write, if the step causes several.
        kFailedWrite,
    };

    Kind kind = Kind::kDeliver;
    NodeId server{};  // The server that acts or receives.
    Fault fault = Fault::kNone;
    std::uint32_t server_mask = 0;  // Bit n - 1 stands for Sn.
    // For `kDeliver`. The message is the oldest from `sender` of this type that the step `sent_by`
    // has sent. If a shrinker has removed that step, it is the newest from any step.
    NodeId sender{};
    MessageType type{};
    std::uint32_t sent_by = 0;
    std::uint32_t id = 0;  // Unique in its walk, and not 0.
    // Saves the search for that message, in the walk whose `DeliveryOf` has set it.
    sim::MessageId message_id = 0;
};

// Reads a run of `BugNotes::known_runs`, which has "servers", "features" and "steps". A step is
// "timeout S1", "heartbeat S1", "put S1", "read S1", "snapshot S1", "restart S1", "stop S1",
// "change S1" followed by the new voters, "wait" followed by the fast clocks, or a message such as
// "RequestVote S1 S2", which delivers the newest of its kind. If "copy" follows, a copy of it stays
// in flight.
[[nodiscard]] std::vector<WalkStep> ReadKnownWalk(const DataValue& run, WalkSetup& setup);

// Executes steps on a cluster, and keeps those that took place.
class Walk {
  public:
    enum class End : std::uint8_t { kAtViolation, kAtAnomaly };

    // `start` is that of `WalkSetup::Prepare`. Only `Stage` needs `keeps_commands`.
    Walk(sim::Cluster start, const Features& features, End end, bool keeps_commands = false)
        : cluster_(std::move(start)),
          features_(features),
          end_(end),
          keeps_commands_(keeps_commands) {}

    // Returns false, and does nothing, if the step is not possible or the walk has ended.
    bool Take(WalkStep step);
    [[nodiscard]] bool has_ended() const {
        return end_ == End::kAtAnomaly ? anomaly_.has_value() : !cluster_.violations().empty();
    }
    // Only a walk that ends at an anomaly looks for it.
    [[nodiscard]] std::optional<Anomaly> anomaly() const { return anomaly_; }
    // See `KnownFailure::anomaly`.
    [[nodiscard]] const LocalizedText& anomaly_text() const { return anomaly_text_; }
    [[nodiscard]] const Features& features() const { return features_; }
    // Returns the step that delivers `message`, which is in flight.
    [[nodiscard]] WalkStep DeliveryOf(const sim::InFlightMessage& message) const;

    [[nodiscard]] sim::Cluster& cluster() { return cluster_; }
    [[nodiscard]] const std::vector<WalkStep>& steps() const { return steps_; }

    // Returns the steps as commands that follow those of `start`. For the sake of playback,
    // they drop the messages that are never delivered, and let 10 ms pass before each step.
    [[nodiscard]] std::vector<StagedStep> Stage(sim::Cluster start) const;

  private:
    template <class CommandStruct>
    bool Do(const CommandStruct& command);
    [[nodiscard]] const sim::InFlightMessage* MessageOf(const WalkStep& step) const;
    [[nodiscard]] bool IsPossible(const WalkStep& step) const;
    void Input(const WalkStep& step);  // What the step does without its fault.
    void Request(const WalkStep& step);
    void Wait(std::uint32_t fast_mask);
    void TimeOut(NodeId server);
    void Restart(NodeId server);
    // Whether the receiver would only pretend to accept `message`.
    [[nodiscard]] bool ContradictsCommit(const Message& message) const;
    [[nodiscard]] std::optional<Anomaly> FindAnomaly();
    [[nodiscard]] std::optional<Anomaly> FindAnomalyAt(NodeId server,
                                                       const explain::NamedEntry& applied);

    sim::Cluster cluster_;
    Features features_;
    End end_;
    bool keeps_commands_;
    std::vector<WalkStep> steps_{};
    std::vector<std::vector<sim::Command>> commands_{};  // Of each step.
    std::vector<std::uint32_t> step_by_message_{};  // The id of the step that sent each message.
    std::uint32_t last_step_id_ = 0;
    std::uint32_t put_count_ = 0;
    std::uint32_t increment_count_ = 0;
    // For `FindAnomaly`, by index: who applied an entry first, that entry, and the value after it.
    std::map<Index, std::pair<NodeId, Entry>> applied_entries_{};
    std::map<Index, std::string> values_{};
    std::optional<Anomaly> anomaly_{};
    LocalizedText anomaly_text_{};
};

// Extends `walk` at random, until it has given `turn_count` turns to servers or has ended. It does
// not depend on the injected bugs, except through what the servers do.
void WalkAtRandom(Walk& walk, int turn_count, Rng& rng);

}  // namespace raft::verify
