// The text form of the picture: tables of the servers and their logs, and lists of the rest.
//
// It asks `View::Shows` as the drawn views do, and takes its labels from them, so that it neither
// gives away an answer nor lacks what a question needs.
#include <algorithm>
#include <set>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/types/print.h"
#include "render/course/course.h"
#include "render/html/html_page.h"
#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/message_fields.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/ring/ring_labels.h"
#include "render/picture/ring/ring_scene.h"

namespace render::views {

namespace {

using raft::sim::ScreenPart;
using raft::sim::Server;

constexpr std::size_t kListedMessagesMax = 12;
constexpr raft::Index kListedIndexesMax = 16;

// These append to the list `text`, unless there is nothing to append.
void AppendPhrase(const View& view, std::string& text, const std::string& phrase) {
    if (!text.empty() && !phrase.empty()) text += view.Say(_(", ", "between phrases"));
    text += phrase;
}
void AppendClause(const View& view, std::string& text, const std::string& clause) {
    if (!text.empty() && !clause.empty()) text += view.Say(_("; "));
    text += clause;
}

std::string Labeled(const View& view, const std::string& label, const std::string& text) {
    if (label.empty() || text.empty()) return label + text;
    return view.translator.Say(_("{source}: {sentence}"), {{"source", label}, {"sentence", text}});
}

// Returns whether the script has asked for `part`, which is otherwise not drawn.
bool IsRequestedPart(const View& view, ScreenPart part) {
    return view.app_state.narration.visible_parts && view.Shows(part);
}

// Returns the indexes that are listed: all of them if they are few, and otherwise those that the
// picture would show as cells. Empty if all logs are.
std::set<raft::Index> ListedIndexes(const View& view) {
    raft::Index last = 0;
    for (const Server& server : view.cluster.servers())
        last = std::max(last, server.node().log().last_index());
    std::set<raft::Index> indexes = IndexesForCells(view, last, kListedIndexesMax);
    // A snapshot fills the columns that are left.
    for (raft::Index index = last;
         index > view.cluster.omitted_entry_count() && indexes.size() < kListedIndexesMax; --index)
        indexes.insert(index);
    return indexes;
}

// Opens a table, in a region that scrolls sideways if it is too wide.
void OpenTable(HtmlWriter& html, const std::string& caption,
               const std::vector<std::string>& headings) {
    html.Open("div", {{"class", "table"},
                      {"role", "group"},
                      {"aria-label", caption},
                      {"data-key", "table " + caption}});
    html.Open("table");
    html.Add("caption", caption);
    html.Open("tbody");
    html.Open("tr");
    for (const std::string& heading : headings) html.Add("th", heading, {{"scope", "col"}});
    html.Close();
}

void AddTableRow(HtmlWriter& html, const std::string& heading,
                 const std::vector<std::string>& cells) {
    html.Open("tr");
    html.Add("th", heading, {{"scope", "row"}});
    for (const std::string& cell : cells) {
        html.Open("td");
        html.Text(cell);
        html.Close();
    }
    html.Close();
}

void CloseTable(HtmlWriter& html) {
    for (int i = 0; i < 3; ++i) html.Close();
}

// ---- The labels of the cluster view ----

std::string RingLabelText(const View& view, const RingLabel& label) {
    std::string text;
    const RingLabel::Line* header = nullptr;  // The line that names the columns of a table.
    for (const RingLabel::Line& line : label.lines) {
        std::string values;
        if (line.tally) continue;  // They have their own list.
        if (line.text.empty()) {
            header = &line;
            continue;
        }
        for (std::size_t i = 0; i < line.cells.size(); ++i) {
            const bool is_named = header != nullptr && i < header->cells.size();
            AppendPhrase(view, values,
                         (is_named ? header->cells[i].text + " " : "") + line.cells[i].text);
        }
        AppendClause(view, text, Labeled(view, line.text, values));
    }
    return text;
}

// ---- Servers ----

std::string ElectionTimerText(const View& view, const Server& server) {
    const raft::Node& node = server.node();
    if (!server.up() || !node.election_timer_runs()) return view.Say(_("timer off"));
    const Micros time_left = node.election_timeout() - server.ElectionElapsed(view.cluster.now());
    return view.translator.Say(server.timer_held() ? _("{time} left, held") : _("{time} left"),
                               {{"time", DurationText(std::max<Micros>(time_left, 0))}});
}

std::string ServerNotes(const View& view, const Server& server,
                        const std::vector<RingLabel>& labels) {
    const raft::Node& node = server.node();
    std::string notes;
    for (const RingLabel& label : labels) {
        if (label.spec.kind <= LabelSpec::Kind::kCaption && NodeAt(label.spec.owner) == server.id())
            AppendClause(view, notes, RingLabelText(view, label));
    }
    if (HasStateColumn(view)) {
        AppendClause(view, notes,
                     view.translator.Say(_("State machine: {values}"),
                                         {{"values", StateMachineText(view, server)}}));
    }
    if (view.app_state.narration.played_server == server.id()) {
        const auto vote = node.voted_for();
        AppendClause(view, notes,
                     view.translator.Say(
                         _("currentTerm {term}, votedFor {server}, commitIndex {commit}"),
                         {{"term", std::to_string(node.current_term())},
                          {"server", vote ? view.translator.Server(*vote) : view.Say(_("none"))},
                          {"commit", std::to_string(node.commit_index())}}));
    }
    if (IsViolating(view, server.id())) AppendClause(view, notes, view.Say(_("safety violation")));
    return notes;
}

void WriteServerTable(const View& view, HtmlWriter& html, const std::vector<RingLabel>& labels) {
    const auto leader_id = view.cluster.leader();
    const raft::Leader* const leader = leader_id && view.cluster.Has(*leader_id)
                                           ? view.cluster.server(*leader_id).node().leading()
                                           : nullptr;
    const bool has_term = view.Shows(ScreenPart::kTerms);
    const bool has_timer = view.Shows(ScreenPart::kTimers) && view.Shows(ScreenPart::kRing);
    const bool has_commit = !HidesCommitment(view) && view.Shows(ScreenPart::kLogs);
    const bool has_progress =
        leader != nullptr && (IsRequestedPart(view, ScreenPart::kProgress) ||
                              (view.Shows(ScreenPart::kProgress) &&
                               view.ui.picture.logs_show_progress && !view.InLessonOrSlide()));
    std::vector<std::string> headings{view.Say(_("Server")), view.Say(_("Role"))};
    if (has_term) headings.emplace_back("currentTerm");
    if (has_timer) headings.emplace_back(view.Say(_("Election timer")));
    if (has_commit) headings.emplace_back("commitIndex");
    for (const char* const name : {"nextIndex", "matchIndex"}) {
        if (has_progress)
            headings.push_back(Labeled(view, view.translator.Server(*leader_id), name));
    }
    std::vector<std::string> notes;
    for (const Server& server : view.cluster.servers())
        notes.push_back(ServerNotes(view, server, labels));
    const bool has_notes = !std::ranges::all_of(notes, &std::string::empty);
    if (has_notes) headings.emplace_back(view.Say(_("Details")));
    OpenTable(html, view.Say(_("Servers")), headings);
    for (const Target& target : VisibleTargets(view, TargetKind::kServer)) {
        const Server& server = *ServerAt(view.cluster, target);
        std::vector<std::string> cells{ServerTitle(view, server)};
        if (has_term) cells.push_back(TermNumber(view, server.node().current_term()));
        if (has_timer) cells.push_back(ElectionTimerText(view, server));
        if (has_commit) cells.push_back(std::to_string(server.node().commit_index()));
        if (has_progress) {
            const raft::Progress* const progress = leader->ProgressOf(server.id());
            cells.push_back(progress != nullptr ? std::to_string(progress->next_index) : "");
            cells.push_back(progress != nullptr ? std::to_string(progress->match_index) : "");
        }
        if (has_notes) cells.push_back(notes[target.id]);
        AddTableRow(html, TargetName(view, target), cells);
    }
    CloseTable(html);
}

// ---- Logs ----

std::string LogEntryText(const View& view, const raft::Node& node, raft::Index index) {
    const raft::Log& log = node.log();
    if (index > log.last_index()) return view.Say(_("no entry"));
    const auto term_text = [&](raft::Term term) {
        return view.Shows(ScreenPart::kTerms)
                   ? view.translator.Say(_("term {term}"), {{"term", std::to_string(term)}})
                   : "";
    };
    std::string text;
    if (index < log.first_index()) {
        text = view.Say(_("snapshot"));
        if (view.cluster.server(node.id()).disk().lacks_snapshot())
            AppendPhrase(view, text, view.Say(_("lost from the disk")));
        if (index != log.base().index) return text;
        AppendPhrase(view, text, term_text(log.base().term));
        AppendPhrase(view, text, raft::Join(SnapshotItems(view, node), " "));
        return text;
    }
    if (raft::sim::IsHole(log.At(index))) return view.Say(_("Unknown"));
    const EntryCell cell = CellOf(view, node, index);
    if (!SettingsOf(view).hides_commands) text = cell.label;
    AppendPhrase(view, text, term_text(cell.term));
    if (!HidesCommitment(view)) {
        AppendPhrase(view, text,
                     view.Say(cell.is_known_committed ? _("committed", "a log entry")
                                                      : _("not known to be committed")));
    }
    if (!cell.is_durable) AppendPhrase(view, text, view.Say(_("not on disk")));
    if (cell.is_damaged) AppendPhrase(view, text, view.Say(_("lost from the disk")));
    if (cell.was_skipped) AppendPhrase(view, text, view.Say(_("skipped", "a log entry")));
    return text;
}

void WriteLogTable(const View& view, HtmlWriter& html) {
    const std::set<raft::Index> indexes = ListedIndexes(view);
    if (indexes.empty()) return html.Add("p", view.Say(_("All logs are empty.")));
    std::vector<std::string> headings{view.Say(_("Server"))};
    for (const raft::Index index : indexes)
        headings.push_back(view.translator.Say(_("Index {n}"), {{"n", std::to_string(index)}}));
    OpenTable(html, view.Say(_("Logs")), headings);
    const auto played_server = view.app_state.narration.played_server;
    for (const Target& target : VisibleTargets(view, TargetKind::kServer)) {
        const raft::Node& node = ServerAt(view.cluster, target)->node();
        if (played_server && played_server != node.id()) continue;
        std::vector<std::string> cells;
        for (const raft::Index index : indexes) cells.push_back(LogEntryText(view, node, index));
        AddTableRow(html, TargetName(view, target), cells);
    }
    CloseTable(html);
}

// ---- Links, messages and clients ----

// Writes nothing if there are no `items`.
void WriteTitledList(const View& view, HtmlWriter& html, const MsgId& title,
                     const std::vector<std::string>& items) {
    if (items.empty()) return;
    html.Add("h3", view.Say(title));
    for (const std::string& item : items) html.AddItem(item);
}

bool ShowsHop(const View& view, const raft::sim::ClientHop& hop) {
    const auto is_hidden = [&](raft::NodeId id) {
        return id != raft::NodeId{} && IsHidden(view, id);
    };
    return view.Shows(ScreenPart::kClients) && !is_hidden(hop.from) && !is_hidden(hop.to);
}

Placeholders EndsOf(const View& view, const raft::sim::ClientHop& hop) {
    const auto name = [&](raft::NodeId id) {
        return id == raft::NodeId{} ? raft::PrintClient(hop.client) : view.translator.Server(id);
    };
    return {{"from", name(hop.from)}, {"to", name(hop.to)}};
}

// Returns a title in the form of `MessageDescription::title`.
std::string ClientMessageText(const View& view, const raft::sim::ClientMessage& message) {
    Placeholders values = EndsOf(view, message.hop);
    values.emplace_back(
        "name",
        std::string(raft::sim::kClientMessageNames[static_cast<std::size_t>(message.hop.type)]));
    return view.translator.Say(message.arrival_time()
                                   ? _("{name}: {from} to {to}")
                                   : _("{name}: {from} to {to}, not delivered yet"),
                               values);
}

std::vector<std::string> NetworkItems(const View& view, const std::vector<RingLabel>& labels) {
    std::vector<std::string> items;
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    for (Slot side = 0; side < sides.size(); ++side) {
        if (sides[side] != side) continue;
        std::vector<raft::NodeId> servers;
        for (Slot slot = 0; slot < sides.size(); ++slot) {
            if (sides[slot] == side) servers.push_back(NodeAt(slot));
        }
        items.push_back(view.translator.Say(_("One side of the partition: {servers}"),
                                            {{"servers", view.translator.Servers(servers)}}));
        for (const RingLabel& label : labels) {
            if (label.spec.kind == LabelSpec::Kind::kHeading && label.spec.owner == side)
                AppendClause(view, items.back(), RingLabelText(view, label));
        }
    }
    if (!view.Shows(ScreenPart::kLinks)) return items;
    for (const Target& link : VisibleTargets(view, TargetKind::kLink)) {
        if (!sides.empty() && sides[link.id] != sides[link.secondary_id]) continue;
        const raft::NodeId a = NodeAt(link.id);
        const raft::NodeId b = NodeAt(link.secondary_id);
        std::string state;
        for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
            const bool is_cut = view.cluster.network().IsCut(from, to);
            if (!is_cut && !IsHeld(view.cluster.network(), from, to)) continue;
            AppendPhrase(
                view, state,
                view.translator.Say(
                    is_cut ? _("cut from {from} to {to}") : _("holds messages from {from} to {to}"),
                    {{"from", view.translator.Server(from)}, {"to", view.translator.Server(to)}}));
        }
        // On a page, a slow link is mere staging.
        if (!view.InLessonOrSlide() || view.app_state.narration.has_left_page())
            AppendPhrase(view, state, LinkNote(view, a, b));
        if (!state.empty()) items.push_back(Labeled(view, TargetName(view, link), state));
    }
    for (const auto& [hop, event] : view.cluster.network().client_cuts()) {
        if (!ShowsHop(view, hop)) continue;
        items.push_back(view.translator.Say(_("cut from {from} to {to}"), EndsOf(view, hop)));
    }
    if (!view.cluster.network().has_cuts()) items.emplace_back(view.Say(_("No link is cut.")));
    return items;
}

// Returns what the detail line and the symbol of a message show.
std::string MessageText(const View& view, const raft::Message& message,
                        const std::string* raw_fields, raft::sim::MessageFate fate) {
    const MessageDescription description = DescribeMessage(view, message, raw_fields, fate);
    std::string text = description.title;
    const MessageSymbol symbol = SymbolOf(view, message);
    if (raft::IsReply(symbol.type)) {
        AppendClause(view, text,
                     view.Say(symbol.is_success ? _("yes", "a reply") : _("no", "a reply")));
    }
    std::string fields;
    for (const std::string& field : description.fields) AppendPhrase(view, fields, field);
    if (raft::sim::HasStatedSize(message))
        AppendPhrase(view, fields, raft::sim::PrintSize(raft::sim::PayloadSize(message)));
    AppendClause(view, text, fields);
    const auto* const append = std::get_if<raft::AppendEntries>(&message.body);
    if (append == nullptr || !view.Shows(ScreenPart::kTerms)) return text;
    constexpr std::size_t kListedMax = 3;
    std::string terms;
    std::string commands;
    for (std::size_t i = 0; i < std::min(append->entries.size(), kListedMax); ++i) {
        const EntryCell cell = CellOf(view, append->entries[i]);
        AppendPhrase(view, terms, std::to_string(cell.term));
        if (!cell.label.empty() && ShowsCommands(view)) AppendPhrase(view, commands, cell.label);
    }
    if (append->entries.size() > kListedMax) AppendPhrase(view, terms, "…");
    if (!commands.empty())
        AppendClause(view, text, Labeled(view, view.Say(_("its entries")), commands));
    if (!terms.empty())
        AppendClause(view, text, Labeled(view, view.Say(_("terms of its entries")), terms));
    return text;
}

std::vector<std::string> MessageItems(const View& view) {
    using enum raft::sim::MessageFate;
    std::vector<std::string> items;
    std::ptrdiff_t focused_count = 0;
    const auto add_focused = [&](const std::string& text) {
        items.insert(items.begin() + focused_count++, Labeled(view, view.Say(_("In focus")), text));
    };
    const Narration& narration = view.app_state.narration;
    const std::vector<Target> targets = VisibleTargets(view, TargetKind::kMessage);
    for (const Target& target : targets) {
        const bool is_focused = view.IsHighlighted(target) || IsActionTarget(view, target);
        if (const auto* const message = ClientMessageAt(view.cluster, target)) {
            const std::string text = ClientMessageText(view, *message);
            if (is_focused) {
                add_focused(text);
            } else {
                items.push_back(text);
            }
            continue;
        }
        const raft::sim::InFlightMessage& flight = *FlightAt(view.cluster, target);
        std::string text =
            MessageText(view, flight.message, view.cluster.RawFieldsOf(flight.id),
                        flight.held || flight.awaits_manual_delivery ? kHeld : kSent);
        if (narration.played_server && narration.message_id == flight.id) {
            AppendClause(view, text,
                         view.translator.Say(_("term {term}"),
                                             {{"term", std::to_string(flight.message.term)}}));
            for (const raft::LocalizedText& line : raft::explain::ParaphraseMessage(flight.message))
                AppendClause(view, text, view.translator.Say(line));
        }
        if (is_focused) {
            add_focused(text);
        } else {
            items.push_back(text);
        }
    }
    const raft::sim::Event* const event = focused_count == 0 ? FocusedMessageEvent(view) : nullptr;
    if (const auto* const about =
            event != nullptr ? std::get_if<raft::sim::MessageEvent>(&event->body) : nullptr;
        about != nullptr && (about->fate == kDelivered || about->fate == kLost) &&
        !IsHidden(view, about->message))
        add_focused(MessageText(view, about->message, about->raw_fields.get(), about->fate));
    if (targets.size() >= kListedMessagesMax)
        items.emplace_back(view.Say(_("Further messages are not listed.")));
    return items;
}

std::vector<std::string> ClientItems(const View& view, const std::vector<RingLabel>& labels) {
    std::vector<std::string> items;
    for (const RingLabel& label : labels) {
        if (label.latest_request == nullptr) continue;
        items.push_back(RingLabelText(view, label));
        const raft::NodeId server = label.latest_request->last_contacted_server;
        if (!view.cluster.Has(server)) continue;
        AppendClause(view, items.back(),
                     view.translator.Say(_("sent to {server}"),
                                         {{"server", view.translator.Server(server)}}));
    }
    return items;
}

// ---- What the page points at ----

std::string ScreenTargetsText(const View& view, const raft::sim::ScreenTargets& targets) {
    std::string text = view.translator.Servers(targets.servers);
    for (const auto& entry : targets.entries) {
        AppendPhrase(view, text,
                     TargetName(view, {TargetKind::kEntry, SlotOf(view.cluster, entry.server),
                                       entry.index}));
    }
    return text;
}

std::vector<std::string> MarkItems(const View& view) {
    std::vector<std::string> items;
    const std::string highlighted =
        ScreenTargetsText(view, view.app_state.narration.highlighted_targets);
    if (!highlighted.empty()) items.push_back(Labeled(view, view.Say(_("In focus")), highlighted));
    for (const raft::sim::Annotation* annotation : view.app_state.annotations) {
        const std::string subject = view.translator.Say(SubjectOf(*annotation));
        items.push_back(Labeled(view, subject, view.translator.Say(annotation->text)));
    }
    if (const auto comparison =
            view.Shows(ScreenPart::kLogs) ? ComparisonInFocus(view) : std::nullopt) {
        std::string text = comparison->compared_values;
        AppendClause(view, text, comparison->outcome_text);
        items.push_back(Labeled(view, comparison->rule_name, text));
    }
    return items;
}

}  // namespace

std::string TargetName(const View& view, const Target& target) {
    if (const raft::sim::InFlightMessage* const flight = FlightAt(view.cluster, target))
        return DescribeMessage(view, flight->message, nullptr, raft::sim::MessageFate::kSent).title;
    if (const auto* const message = ClientMessageAt(view.cluster, target))
        return ClientMessageText(view, *message);
    std::string server = view.translator.Server(NodeAt(target.id));
    if (target.kind == TargetKind::kLink) {
        return view.translator.Say(
            _("Link {a} – {b}"),
            {{"a", server}, {"b", view.translator.Server(NodeAt(target.secondary_id))}});
    }
    if (target.kind != TargetKind::kEntry) return server;
    return view.translator.Say(
        _("entry {index} of {server}"),
        {{"index", std::to_string(target.secondary_id)}, {"server", server}});
}

std::vector<Target> VisibleTargets(const View& view, TargetKind kind) {
    std::vector<Target> targets;
    if (kind == TargetKind::kMessage) {
        const auto add = [&](raft::sim::MessageId id) {
            const Target target{kind, id, 0};
            if (targets.size() < kListedMessagesMax || view.IsHighlighted(target) ||
                IsActionTarget(view, target))
                targets.push_back(target);
        };
        for (const raft::sim::InFlightMessage* flight : view.cluster.network().InFlight()) {
            if (!IsHidden(view, flight->message)) add(flight->id);
        }
        for (const auto& message : view.cluster.simulation().clients.message_slots()) {
            if (IsPictured(message) && ShowsHop(view, message.hop)) add(message.id);
        }
        return targets;
    }
    const std::vector<Server>& servers = view.cluster.servers();
    for (const Slot slot : ShownSlots(view)) {
        if (kind == TargetKind::kServer) targets.push_back({kind, slot, 0});
        for (Slot other = slot + 1; kind == TargetKind::kLink && other < servers.size(); ++other) {
            if (!IsHidden(view, NodeAt(other))) targets.push_back({kind, slot, other});
        }
        if (kind != TargetKind::kEntry) continue;
        const raft::Log& log = servers[slot].node().log();
        for (const raft::Index index : ListedIndexes(view)) {
            if (index >= log.first_index() && index <= log.last_index())
                targets.push_back({kind, slot, index});
        }
    }
    return targets;
}

void WritePicture(const View& view, HtmlWriter& html) {
    const Narration& narration = view.app_state.narration;
    html.Add("h2", view.Say(_("The picture as text")));
    for (const raft::LocalizedText& point : narration.slide.bullet_points)
        html.AddItem(view.translator.Say(point));
    if (!narration.slide.bullet_points.empty()) return;
    if (!view.InLessonOrSlide() || view.StudentHasControl())
        html.Add("p",
                 view.translator.Say(_("Time: {time}"), {{"time", TimeText(view.cluster.now())}}));
    html.Add("p", ModesText(view));
    const bool has_ring = view.Shows(ScreenPart::kRing);
    std::vector<RingLabel> labels;
    if (has_ring || view.Shows(ScreenPart::kClients))
        labels = RingLabelsOf(view, OutsidersOf(view));
    WriteServerTable(view, html, labels);
    if (view.cluster.Knows(Knowledge::kLogs) &&
        (view.Shows(ScreenPart::kLogs) || narration.played_server))
        WriteLogTable(view, html);
    std::vector<std::string> tallies;
    for (const QuorumTally& tally : TalliesOf(view)) tallies.push_back(TallyText(view, tally));
    WriteTitledList(view, html, _("Tallies"), tallies);
    if (IsRequestedPart(view, ScreenPart::kWaiting)) WriteTimeoutTradeoff(view, html);
    WriteTitledList(view, html, _("Network"), NetworkItems(view, labels));
    if (has_ring || narration.played_server)
        WriteTitledList(view, html, _("Messages"), MessageItems(view));
    WriteTitledList(view, html, _("Clients"), ClientItems(view, labels));
    WriteTitledList(view, html, _("Marks in the picture"), MarkItems(view));
}

}  // namespace render::views
