// One black-box test run: simulates the network, disks, clients and clocks of a user's servers,
// records their responses, and checks safety and liveness.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/blackbox/line_protocol.h"
#include "app/blackbox/server_pool.h"
#include "app/blackbox/test_plan.h"
#include "raft/protocol/node.h"
#include "raft/protocol/safety.h"

namespace app::blackbox {

// A server's state, as inferred from its responses.
struct InferredState {
    Role role = Role::kFollower;
    Term term = 0;
    std::optional<NodeId> vote{};  // The vote cast in this term, even if it has forgotten it.
    std::uint32_t votes = 0;       // Votes received in this term: bit i for server i.
    raft::Log log{};
    Index applied = 0;
    Term persisted_term = 0;
    NodeId persisted_vote{};
};

// Returns a node of the built-in Raft implementation in `state`, with commit index `commit`.
[[nodiscard]] raft::Node MakeReferenceNode(NodeId id, std::uint32_t servers,
                                           const InferredState& state, Index commit);

// A decision of a server that differs from a rule of the paper. By itself it does not fail a run.
struct Deviation {
    const char* section = "";  // Section of the Raft paper, such as "§5.2".
    MsgId rule{};
    // What the server under test did.
    LocalizedText yours{};
    std::optional<raft::NodeEvent> ours{};  // What the reference node did in the same state.
    bool unsafe = true;                     // False if it can only affect liveness.
};

// A message that a server has sent, whether or not it was delivered.
struct PostedMessage {
    SentMessage message{};
    std::uint32_t step = 0;  // The step during which it was sent.
    std::size_t turn = 0;    // Index of the sending turn in `TestRun::turns()`.
};

// One input to a server, with its response and the state before and after.
struct ServerTurn {
    std::uint32_t step = 0;  // 0: the initial start.
    // Also `kCrash` for the initial start. Never `kRecovery`.
    TestStep::Kind kind = TestStep::Kind::kCrash;
    NodeId server{};
    std::string input{};
    std::optional<std::size_t> message{};  // Index into `TestRun::posted()`.
    std::string command{};
    std::optional<int> recovery_ms{};  // Time into the recovery phase; nullopt before it.
    RawAnswer answer{};
    std::shared_ptr<const ServerOutput> output{};  // Null if the response was missing or invalid.
    InferredState before{};
    InferredState after{};
    std::optional<Deviation> deviation{};

    // Whether the server sent and applied nothing, and kept its role and term.
    [[nodiscard]] bool idle() const;
};

// Why a run failed. `kProgram` means that a server died, hung or broke the line protocol.
struct TestFailure {
    enum class Kind : std::uint8_t { kSafety, kLiveness, kProgram };

    Kind kind = Kind::kSafety;
    MsgId name{};
    LocalizedText detail{};
};

// How a crash is simulated: by killing the process, or only by sending it a new "start" line. The
// latter is faster, since starting a process can take as long as a whole run.
enum class CrashMode : std::uint8_t { kKill, kOnlyStartLine };

// Executes steps against a pool of servers, which must outlive it. Stops at the first failure.
class TestRun {
  public:
    // Starts the servers with empty disks and executes the steps of `plan`.
    TestRun(const ServerPool& pool, const TestPlan& plan, CrashMode crashes);

    // Executes one step. Does nothing after a failure or the recovery phase, or if the step does
    // not apply (no such message, nothing to snapshot).
    void Do(TestStep step);
    // Returns the step that delivers `posted()[message]`.
    [[nodiscard]] TestStep DeliveryOf(std::size_t message) const;

    // The steps executed so far, numbered consecutively.
    [[nodiscard]] const TestPlan& plan() const { return plan_; }
    [[nodiscard]] const std::vector<ServerTurn>& turns() const { return turns_; }
    [[nodiscard]] const std::vector<PostedMessage>& posted() const { return posted_; }
    [[nodiscard]] const std::optional<TestFailure>& failure() const { return failure_; }
    [[nodiscard]] const InferredState& state(NodeId id) const {
        return servers_[Number(id) - 1].state;
    }
    [[nodiscard]] const std::vector<NodeId>& ids() const { return ids_; }
    // The entries that any server has applied.
    [[nodiscard]] const raft::Log& committed() const { return monitor_.committed(); }
    // Returns the first turn with an unsafe deviation. If there is none and liveness has failed,
    // returns the first with any deviation. Otherwise null.
    [[nodiscard]] const ServerTurn* FirstDeviation() const;

  private:
    struct ServerUnderTest {
        raft::Node node;  // Mirrors `state`, for the safety monitor.
        InferredState state{};
        PersistedValues disk{};
        raft::Rng random{};
        std::string last_line{};  // Avoids parsing again; most ticks get the same response.
        std::shared_ptr<const ServerOutput> last_output{};
    };

    // Returns the index in `posted_` of the step's message, or `posted_.size()` if there is none.
    [[nodiscard]] std::size_t MessageFor(const TestStep& step) const;
    void Start(NodeId id);  // Sends "start" with the server's disk and a new seed.
    void Tick(NodeId id);
    void Deliver(std::size_t message);
    void Command(NodeId id);          // Submits "x=N" with the next unused N.
    void Snapshot(NodeId id);         // At the applied index; fails the run if it is not persisted.
    void RunRecovery(NodeId absent);  // Runs without faults or `absent`, and checks liveness.
    // Returns the leader if all other servers except `absent` are followers in its term.
    [[nodiscard]] std::optional<NodeId> AgreedLeader(NodeId absent) const;
    // Fails the run with a reason chosen by the highest role reached since `first_turn`.
    void FailWithoutLeader(std::size_t first_turn);

    void Ask(ServerTurn begun);  // Runs, records and checks one turn, unless the run has failed.
    // Sends the input, and stores and parses the response in `turn`. Returns the error, if any.
    [[nodiscard]] LocalizedText Read(ServerTurn& turn);
    void TakeState(ServerTurn& turn) const;  // Infers `turn.after` from the response.
    void TakeApplied(ServerTurn& turn);      // Advances `turn.after.applied`, or fails the run.
    // Fails the run unless `index` is committed and `data` equals `MachineAt(index)`.
    void CheckSnapshot(NodeId id, Index index, const std::string& data);
    // Updates the server's `node` and reports the turn to `monitor_`. A violation fails the run.
    void Monitor(const ServerTurn& turn);
    // The state machine's value after applying `index`: the last command, since each overwrites x.
    [[nodiscard]] std::string MachineAt(Index index) const;
    // Records the failure, unless there already is one.
    void Fail(TestFailure::Kind kind, const MsgId& name, LocalizedText detail);

    const ServerPool* pool_;
    CrashMode crashes_;
    TestPlan plan_;
    // Given step number to number in `plan_`.
    std::map<std::uint32_t, std::uint32_t> renumbered_{{0, 0}};
    std::vector<NodeId> ids_{};
    std::vector<ServerUnderTest> servers_{};
    std::vector<ServerTurn> turns_{};
    std::vector<PostedMessage> posted_{};
    raft::SafetyMonitor monitor_{};
    std::optional<TestFailure> failure_{};
    std::optional<int> recovery_ms_{};
    std::uint32_t commands_ = 0;    // The number of commands submitted.
    std::size_t answer_bytes_ = 0;  // Total size of all responses; too many bytes fail the run.
};

// Checks the run's last turn against the paper's rules. Call it before the safety monitor has seen
// that turn.
[[nodiscard]] std::optional<Deviation> JudgeTurn(const TestRun& test_run);

}  // namespace app::blackbox
