// Maps cluster state to what views display: roles, term hues, log cells and safety properties.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "render/state/picture_view.h"
#include "render/widgets/icons.h"

namespace render::views {

// A server's role as displayed: "paused" and "down" replace the Raft role.
using DisplayRole = raft::sim::StateBand::State;

// What a log cell displays for one entry.
struct EntryCell {
    raft::Term term = 0;
    std::string label{};        // "x=1", or for a configuration "C_new S1–S3,S5".
    std::string short_label{};  // One word for a cell too narrow for `label`; empty for a command.
    std::string term_name{};    // "term 2", for a cell that has room for more than the number.
    bool is_known_committed = false;  // This server's commitIndex has reached it.
    bool is_durable = true;           // False until the entry is durable on this server's disk.
    bool was_skipped = false;         // This server's state machine did not execute its command.
    bool is_damaged = false;          // This server's disk can no longer read it.
    bool shows_term = true;           // False until a lesson has introduced terms.
    bool has_outline = true;          // False if the view does not say what is committed.
};

// Returns the hue index for `Theme::Term`: `term` - 1, or `kNoTermHue` for term 0.
[[nodiscard]] std::size_t HueOf(raft::Term term);
// Returns the term in whose color `term` is drawn. Until a lesson has introduced terms, that is
// always term 1.
[[nodiscard]] raft::Term ColorTermOf(const PictureView& view, raft::Term term);
// Convert between server ids and slots. `SlotOf` returns `kNonServerSlot` for an id not in the
// cluster.
[[nodiscard]] Slot SlotOf(const raft::sim::Cluster& cluster, raft::NodeId id);
// Returns `kDown`, `kPaused` or the server's role.
[[nodiscard]] DisplayRole DisplayRoleOf(const raft::sim::Server& server);
// Like `DisplayRoleOf`, but a paused server keeps its role.
[[nodiscard]] DisplayRole RoleOf(const raft::sim::Server& server);
// Returns the localized name, such as "Leader", "Follower" or "Crashed".
[[nodiscard]] std::string RoleTitle(DisplayRole role, const Translator& translator);
// Returns whether `server` follows a leader, or waits for one, without being a voter in its own
// configuration or in the committed one.
[[nodiscard]] bool IsNonVoter(const raft::sim::Cluster& cluster, const raft::sim::Server& server);
// Returns the title of the server's role. A non-voter is "Joining", "Learner" or "Non-member".
[[nodiscard]] std::string ServerTitle(const PictureView& view, const raft::sim::Server& server);
[[nodiscard]] std::string ServerTitle(const raft::sim::Cluster& cluster,
                                      const raft::sim::Server& server,
                                      const Translator& translator);
// Returns that title as a label in lower case, such as "leader". Empty for an ordinary follower.
[[nodiscard]] std::string RoleLabel(const PictureView& view, const raft::sim::Server& server);
// Returns whether that title is "Non-member".
[[nodiscard]] bool IsTitledNonMember(const raft::sim::Cluster& cluster,
                                     const raft::sim::Server& server);
// Returns each slot's side of a network partition, as the lowest slot that it is connected to,
// directly or not. Returns an empty vector if there is only one side.
[[nodiscard]] std::vector<std::size_t> PartitionSidesOf(const raft::sim::Cluster& cluster);
// One side of a partition.
struct PartitionSide {
    // The server whose configuration is used, since servers may differ: a leader, else a candidate,
    // else the server with the most up-to-date log, which is the most likely to be elected.
    const raft::sim::Server* representative = nullptr;
    raft::NodeId best_connected{};  // The server that is connected to the most voters.
    bool has_majority = false;      // Whether those voters are a majority.
};
// REQUIRES: `side` is an element of `sides`.
[[nodiscard]] PartitionSide SideOf(const raft::sim::Cluster& cluster,
                                   const std::vector<std::size_t>& sides, std::size_t side);
// Returns whether a majority of the leader's voters have a higher term, so it can commit nothing.
[[nodiscard]] bool IsSuperseded(const raft::sim::Cluster& cluster, const raft::Node& leader);
// Returns whether `server` leads an earlier term than another leader, or `IsSuperseded`. False
// where the view must not give away who can commit.
[[nodiscard]] bool IsStaleLeader(const PictureView& view, const raft::sim::Server& server);
// Returns server `id` as it was before the latest step, or null if no change is highlighted.
[[nodiscard]] const raft::sim::Server* ServerBeforeStep(const PictureView& view, raft::NodeId id);
// Returns whether any page of a lesson shows `part` beside the current cluster.
[[nodiscard]] bool ExampleShows(const PictureView& view, raft::sim::ScreenPart part);
// Returns how long a finished item, such as a request, stays visible, in simulated time: a few
// seconds of playback. Returns nullopt in a lesson or a figure, whose text may refer to the item.
[[nodiscard]] std::optional<Micros> FinishedDuration(const PictureView& view);
// Returns the `simulated` time for which a mark stays. While the run plays at a fixed speed, that
// is extended to last for `real` time. A paused picture does not depend on the speed.
[[nodiscard]] Micros LifetimeOfMark(const PictureView& view, Micros simulated, Micros real);
// Returns the name of a server if it fits in a symbol, and otherwise one or two characters.
[[nodiscard]] std::string ShortName(const PictureView& view, raft::NodeId id);
// Returns how a request ended, such as "acknowledged". Empty for `kWaiting`.
[[nodiscard]] MsgId StatusTitle(raft::sim::RequestStatus status);
// Returns " #7" for serial number 7, or "" if there is none or the view does not show sessions.
[[nodiscard]] std::string SerialSuffix(const PictureView& view, std::uint64_t serial);
// Returns at most `max_count` values of a state machine, such as "x=1", in the order of their keys,
// and then "…" if it has more. The value of `latest_key` is among them.
[[nodiscard]] std::vector<std::string> StateItems(const raft::StateMachine& machine,
                                                  std::size_t max_count,
                                                  const std::string& latest_key = {});
// The same for `server`'s state machine and the key that it applied last. Empty if it is down.
[[nodiscard]] std::vector<std::string> StateItems(const raft::sim::Server& server,
                                                  std::size_t max_count);
// Returns whether the logs have a column for the state machines.
[[nodiscard]] bool HasStateColumn(const PictureView& view);
// Returns whether the latest step has changed the values in the state machine of `server`.
[[nodiscard]] bool HasStateChanged(const PictureView& view, const raft::sim::Server& server);
// Returns a few values on one line, or a word for an empty state machine or for a crashed one.
[[nodiscard]] std::string StateMachineText(const PictureView& view,
                                           const raft::sim::Server& server);
// Names each fault of `disk` in a few words, such as "Disk full". Empty if it has none.
[[nodiscard]] std::vector<std::string> DiskFaultTexts(const raft::sim::Disk& disk,
                                                      const Translator& translator);
// Shortens a long key or value, so that it does not widen a label.
[[nodiscard]] std::string Abbreviated(std::string text, std::size_t max_bytes = 18);
// Describes `entry` without any one server's state, such as whether it is committed or durable.
[[nodiscard]] EntryCell CellOf(const PictureView& view, const raft::Entry& entry);
// Describes the log entry at `index`. REQUIRES: `node` is in the view's cluster and has that entry.
[[nodiscard]] EntryCell CellOf(const PictureView& view, const raft::Node& node, raft::Index index);
// Returns the server that `target` refers to, or null.
[[nodiscard]] const raft::sim::Server* ServerAt(const raft::sim::Cluster& cluster,
                                                const Target& target);
[[nodiscard]] const raft::sim::ClientMessage* ClientMessageAt(const raft::sim::Cluster& cluster,
                                                              const Target& target);
// Returns whether pictures show `message`. The simulator ends a connection, as at a crash, with a
// reply that no server has sent. That is shown only while it is held, so that it can be released.
[[nodiscard]] bool IsPictured(const raft::sim::ClientMessage& message);
// Returns "ClientReply S1 → C1".
[[nodiscard]] std::string ClientMessageTitle(const raft::sim::ClientHop& hop);

// The statement of a safety property that is checked in every run, and its place in the Raft paper.
struct PropertyStatement {
    MsgId text;
    const char* paper_sections = "";  // Sections of the paper: "§5.2".
};
[[nodiscard]] PropertyStatement PropertyStatementOf(raft::Property property);

// How a verdict is drawn: `kGood` as a check mark, `kPlain` as unknown, and the rest as a warning.
struct StatusLook {
    Icon icon{};
    Color text_color{};
    Color fill{};
};
[[nodiscard]] StatusLook LookOf(const Theme& theme, Tone tone);

// Returns the time remaining (> 0) on `server`'s lease at the cluster's current time, measured on
// the server's own clock. Returns nullopt if it holds no lease or is down.
[[nodiscard]] std::optional<Micros> LeaseLeft(const raft::sim::Cluster& cluster,
                                              const raft::sim::Server& server);

// Returns the slots of the servers that are in neither the committed configuration nor a leader's.
[[nodiscard]] std::vector<Slot> OutsidersOf(const PictureView& view);

// Formats `term`. Returns "?" for term 0 where it means unknown.
[[nodiscard]] std::string TermNumber(const PictureView& view, raft::Term term);
// If the cluster lacks what a view needs, draws an explanation in `area` and returns true.
bool DrawNotRecorded(const PictureView& view, const Rect& area, Knowledge needed);
// Draws a notice in place of a view that would give away the answer to the open question.
void DrawHiddenByQuestion(const PictureView& view, const char* id, const Rect& area);

}  // namespace render::views
