// The protocol of `raftarium drive`: one command per input line, one JSON object per output line.
#pragma once

#include <cstddef>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "app/core/scripts/json.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/token_reader.h"

namespace app::core {

// Selects the events that responses include. Set by the `events` command.
struct EventFilter {
    std::vector<std::string_view> kinds{};  // Empty: all kinds.
    std::vector<raft::NodeId> servers{};    // Empty: all servers.
    // Keep only the last N matches.
    std::size_t max_events = std::numeric_limits<std::size_t>::max();

    // Whether `event` matches `kinds` and `servers`. The caller applies `max_events`.
    [[nodiscard]] bool Accepts(const raft::sim::Event& event) const;
};

// Executes commands and queries on a cluster on behalf of another program, and responds in JSON.
class JsonDriver {
  public:
    using CommandExecutor = std::function<raft::sim::Status(const raft::sim::Command&)>;
    // Drives a cluster of its own: five servers, seed 1.
    JsonDriver();
    // Drives a shared `history`, which must outlive this object. Commands are executed through
    // `execute`.
    JsonDriver(raft::sim::History& history, CommandExecutor execute);

    // Executes one input line, which may hold arbitrary bytes, and returns the response. A rejected
    // line leaves the cluster unchanged.
    [[nodiscard]] Json Answer(std::string_view line);
    // Like `Answer`, but streams the response to `print` event by event. As one JSON value, the
    // events of a long run would need ten times the memory that they take in the cluster.
    void PrintAnswer(std::string_view line, const std::function<void(std::string_view)>& print);

    [[nodiscard]] const raft::sim::Cluster& cluster() const { return history_->cluster(); }

  private:
    using TokenReader = raft::sim::TokenReader;

    // Executes `line` and returns the response with its last field, "events", still empty. The
    // events that belong there are left in `reported_events_`.
    [[nodiscard]] Json Begin(std::string_view line);
    // Answers the query with the keyword `word`, such as `state` or `help`, whose arguments are in
    // `reader`. If `reader` has failed afterwards, its error is the response.
    [[nodiscard]] Json AnswerQuery(std::string_view word, TokenReader& reader);
    [[nodiscard]] Json Compare(TokenReader& reader);
    [[nodiscard]] Json Why(TokenReader& reader);  // Answers both `why` and `why not`.
    [[nodiscard]] Json State(TokenReader& reader) const;
    // Handles `events`: replaces `filter_` and discards the events not yet reported.
    [[nodiscard]] Json ChooseEvents(TokenReader& reader);
    [[nodiscard]] Json Do(const raft::sim::Command& command);
    // Builds an "ok" response, and appends the events that pass `filter_` to `reported_events_`.
    [[nodiscard]] Json Success(bool with_branch);

    std::shared_ptr<raft::sim::History> owned_history_{};
    raft::sim::History* history_;
    CommandExecutor execute_;
    std::optional<EventFilter> filter_{};  // nullopt: report all events.
    // Events simulated again because `execute_` had already consumed them.
    std::vector<raft::sim::Event> resimulated_events_{};
    std::vector<const raft::sim::Event*> reported_events_{};
};

}  // namespace app::core
