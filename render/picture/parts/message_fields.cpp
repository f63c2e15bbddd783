// Chooses the message in focus, and the fields to show of a message.
#include "render/picture/parts/message_fields.h"

#include <algorithm>
#include <variant>

#include "raft/base/text.h"
#include "raft/sim/types/print.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"

namespace render::views {

namespace {

// Returns the first commands, and how many others there are: "x=1, y=2, +2". A bare entry is
// named by its term: "t2".
std::string FirstCommandsText(const raft::Entries& entries) {
    constexpr std::size_t kListedMax = 2;
    std::string text;
    for (std::size_t i = 0; i < std::min(entries.size(), kListedMax); ++i) {
        const raft::Entry& entry = entries[i];
        text += i > 0 ? ", " : "";
        text += entry.is_bare() ? "t" + std::to_string(entry.term)
                                : Abbreviated(raft::sim::PrintEntryContent(entry));
    }
    if (entries.size() > kListedMax) text += ", +" + std::to_string(entries.size() - kListedMax);
    return text;
}

// Adds the fields that a script cannot select, as far as the receiver acts on them.
void AddUnselectableFields(const PictureView& view, const raft::Message& message,
                           std::vector<std::string>& fields) {
    const auto add = [&](const char* name, std::uint64_t value) {
        fields.push_back(name + ("=" + std::to_string(value)));
    };
    // Only reads and leases depend on the round that a reply echoes.
    const auto add_round = [&](raft::NodeId leader, std::uint64_t round) {
        if (!view.cluster.Has(leader) || SettingsOf(view).has_explicit_fields) return;
        const raft::Node& node = view.cluster.server(leader).node();
        if (node.options().HasLeases() ||
            (node.leading() != nullptr && !node.leading()->pending_reads.empty()))
            add("round", round);
    };
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        add_round(message.from, append->round);
        if (append->lease_duration > 0)
            fields.push_back("lease=" + DurationText(append->lease_duration));
    } else if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) {
        // prevLogIndex tells the leader which request was rejected.
        if (!reply->success && reply->prev_log_index > 0 &&
            !OmitsField(view, raft::sim::RpcField::kPrevLogIndex))
            add("prevLogIndex", reply->prev_log_index);
        add_round(message.to, reply->round);
    } else if (const auto* receipt = std::get_if<raft::InstallSnapshotReply>(&message.body)) {
        add("lastIncludedIndex", receipt->last_included_index);
        if (!receipt->done) add("bytesStored", receipt->bytes_stored);
    } else if (const auto* read = std::get_if<raft::ReadIndexReply>(&message.body)) {
        add("readIndex", read->read_index);
    } else if (const auto* request = std::get_if<raft::RequestVote>(&message.body)) {
        if (request->is_transfer) fields.emplace_back("transfer=true");
    }
}

// Returns the fields that the script has selected, or else all that the receiver acts on.
std::vector<std::string> SelectedFields(const PictureView& view, const raft::Message& message) {
    using enum raft::sim::RpcField;
    const FigureSettings& script = SettingsOf(view);
    FigureSettings settings{.hides_commands = script.hides_commands,
                            .message_fields = script.message_fields};
    std::vector<raft::sim::RpcField>& selected = settings.message_fields;
    const bool is_complete = !script.has_explicit_fields;
    const bool uses_hint =
        view.cluster.Has(message.to) &&
        view.cluster.server(message.to).node().options().backoff == raft::Backoff::kFast;
    if (is_complete) selected.insert(selected.end(), {kOffset, kDone});
    // Figure 2 has no matchIndex in a reply, but it says which entries the reply acknowledges.
    if (std::ranges::count(selected, kSuccess) > 0 &&
        std::ranges::count(selected, kMatchIndex) == 0 && !OmitsField(view, kMatchIndex))
        selected.push_back(kMatchIndex);
    if (is_complete && uses_hint) selected.insert(selected.end(), {kConflictTerm, kConflictIndex});
    std::vector<std::string> fields = RpcFieldTexts(message, settings);
    // Lists only the commands: beside prevLogIndex, the entries' terms would be read as indexes.
    const auto* const append = std::get_if<raft::AppendEntries>(&message.body);
    for (std::string& field : fields) {
        if (append != nullptr && field.starts_with("entries=") && !settings.hides_commands)
            field = "entries=[" + FirstCommandsText(append->entries) + "]";
    }
    if (!selected.empty()) AddUnselectableFields(view, message, fields);
    return fields;
}

std::string TitleOfMessage(const PictureView& view, const raft::Message& message,
                           raft::sim::MessageFate fate) {
    std::string name = raft::NameOf(raft::TypeOf(message));
    if (raft::IsReply(raft::TypeOf(message))) {
        name.resize(name.size() - std::string_view("Reply").size());
        name = view.translator.Say(_("{rpc} reply"), {{"rpc", name}});
    } else if (raft::IsHeartbeat(message)) {
        name = view.translator.Say(_("Heartbeat"));
    }
    return view.translator.Say(
        fate == raft::sim::MessageFate::kLost        ? _("{name}: {from} to {to}, lost")
        : fate == raft::sim::MessageFate::kDelivered ? _("{name}: {from} to {to}, delivered")
        : fate == raft::sim::MessageFate::kHeld ? _("{name}: {from} to {to}, not delivered yet")
                                                : _("{name}: {from} to {to}"),
        {{"name", name},
         {"from", view.translator.Server(message.from)},
         {"to", view.translator.Server(message.to)}});
}

// Returns the message in flight that the user or else the lesson's page points at, or null.
const raft::sim::InFlightMessage* MessagePointedAt(const PictureView& view) {
    for (const Target& target : {view.input.hovered_target, view.input.selected_target}) {
        const auto* const flight = FlightAt(view.cluster, target);
        if (flight != nullptr && view.style.shows_selection) return flight;
    }
    if (!view.subject.has_page_text) return nullptr;
    for (const raft::sim::InFlightMessage* flight : view.cluster.network().InFlight()) {
        const Target target{TargetKind::kMessage, flight->id, 0};
        if ((view.IsHighlighted(target) || IsActionTarget(view, target)) &&
            !IsHidden(view, flight->message))
            return flight;
    }
    return nullptr;
}

}  // namespace

const raft::sim::Event* FocusedMessageEvent(const PictureView& view) {
    const raft::sim::Event* const focus = view.subject.focused_event;
    // During playback or an animation, the picture shows no message that has already arrived.
    if (view.subject.is_playing || view.subject.is_animating_step) return nullptr;
    // A comparison draws other clusters than the one that the focus belongs to.
    if (!view.KnowsPast()) return nullptr;
    if (focus == nullptr || !view.style.shows_focused_message) return nullptr;
    for (const auto* event = focus; event != nullptr && event->at == focus->at;
         event = view.past.recent_events.Find(event->cause)) {
        if (std::holds_alternative<raft::sim::MessageEvent>(event->body)) return event;
        if (std::holds_alternative<raft::sim::TimerFired>(event->body) ||
            std::holds_alternative<raft::sim::CommandEvent>(event->body))
            break;
    }
    return nullptr;
}

MessageDescription DescribeMessage(const PictureView& view, const raft::Message& message,
                                   const std::string* raw_fields, raft::sim::MessageFate fate) {
    MessageDescription description{TitleOfMessage(view, message, fate)};
    if (raw_fields != nullptr) {
        for (const std::string_view field : raft::SplitWords(*raw_fields))
            description.fields.emplace_back(field);
    } else if (view.cluster.Knows(Knowledge::kInternals)) {
        description.fields = SelectedFields(view, message);
    }
    return description;
}

MessageDescription DescribeFocusedMessage(const PictureView& view) {
    using enum raft::sim::MessageFate;
    const raft::sim::InFlightMessage* flight = MessagePointedAt(view);
    if (const raft::sim::Event* const event = FocusedMessageEvent(view); flight == nullptr) {
        if (event == nullptr) return {};
        const auto& about = std::get<raft::sim::MessageEvent>(event->body);
        if (IsHidden(view, about.message)) return {};
        if (about.fate == kDelivered || about.fate == kLost || about.fate == kDropped) {
            return DescribeMessage(view, about.message, about.raw_fields.get(),
                                   about.fate == kDelivered ? kDelivered : kLost);
        }
        flight = view.cluster.network().Find(about.id);
    }
    if (flight == nullptr) return {};
    return DescribeMessage(view, flight->message, view.cluster.RawFieldsOf(flight->id),
                           flight->held || flight->awaits_manual_delivery ? kHeld : kSent);
}

}  // namespace render::views
