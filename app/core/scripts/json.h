// JSON encoding of cluster state, messages and events. External programs depend on these fields.
//
// Servers are written by display name ("S3"), "no server" is null, and field order is preserved.
#pragma once

#include <limits>

#include "app/os/json_line.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/history/history.h"
#include "raft/sim/types/cluster_event.h"

namespace raft::verify {
class ModelCheckJob;
class Reconstruction;
}  // namespace raft::verify

namespace app::core {

[[nodiscard]] Json EntryJson(raft::Index index, const raft::Entry& entry);
// Encodes a message in flight.
[[nodiscard]] Json FlightJson(const raft::sim::InFlightMessage& in_flight);
// The inclusive range of log indices to list. The default is the whole log.
struct LogIndexRange {
    raft::Index first = 1;
    raft::Index last = std::numeric_limits<raft::Index>::max();
};
// Encodes one server. For an imported trace, what it does not reveal is null or omitted.
[[nodiscard]] Json ServerJson(const raft::sim::Cluster& cluster, const raft::sim::Server& server,
                              const LogIndexRange& log_range = {});
// Returns {"id":...,"cause":...,"at_us":...,"kind":...} plus the fields of the event's kind.
[[nodiscard]] Json EventJson(const raft::sim::Event& event);

// Returns {"ok":true,"now_us":...,"servers":[...],...}. Equal runs give equal values. Event ids are
// therefore omitted: their numbering continues from the previous cluster.
[[nodiscard]] Json StateJson(const raft::sim::Cluster& cluster,
                             const LogIndexRange& log_range = {});
// As above, plus the event that each violation conflicts with ("conflicting_event") and the fields
// "branch", "branches" and "bookmarks" of `BranchesJson`.
[[nodiscard]] Json StateJson(const raft::sim::History& history,
                             const LogIndexRange& log_range = {});
// Returns {"ok":true,"now_us":...,"branch":"main","branches":[...],"bookmarks":[...]}.
[[nodiscard]] Json BranchesJson(const raft::sim::History& history);

// Returns {"ok":true,"now_us":...,"branch":...,"event":{...},"chain":[...],"omitted":0}. The chain
// runs from the event's direct cause to its root cause; each element is an event with its "text". A
// message that was delivered or lost also has "sent_us".
[[nodiscard]] Json WhyJson(raft::sim::History& history, raft::sim::EventId event);
// Returns {"ok":true,"now_us":...,"left":{...},"right":{...},"divergence":{...},"servers":[...]}.
// Each branch is taken at the current time, or at its end if it ends earlier.
[[nodiscard]] Json CompareJson(raft::sim::History& history, raft::sim::BranchId left,
                               raft::sim::BranchId right);

// Encodes a model checker result: its verdict, bounds (null: unbounded) and, if a run was found,
// the commands of that run.
[[nodiscard]] Json ModelCheckJson(const raft::verify::ModelCheckJob& check_job);
// Returns {"ok":true,"answer":...,"elections":[...],"entries":[...],"runs":[...],"script":...},
// with texts in English. REQUIRES: `job` is done.
[[nodiscard]] Json AnswerKeyJson(const raft::verify::Reconstruction& job);

}  // namespace app::core
