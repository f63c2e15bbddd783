// Lists a run's milestones, rejections and bookmarks, and repeats the user's edits of their panels.

#include "render/dialogs/export/export_moments.h"

#include <algorithm>
#include <cstdint>
#include <span>

#include "raft/base/text.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"
#include "render/picture/timelines/time_axis.h"

namespace render::views {

namespace {

std::vector<const raft::sim::HistoryAction*> ActionsOfBranch(const raft::sim::History& history) {
    return ActionsTo(history,
                     {history.branch(), history.branches()[history.branch()].end_position});
}

// Whether `action` only changes what is displayed, as a caption does.
bool IsOnlyDisplayed(const raft::sim::HistoryAction& action) {
    return KindOf(action.command) == raft::sim::CommandKind::kLesson ||
           EffectOf(action.command) >= raft::sim::CommandEffect::kNarration;
}

// Hashes all that determines the state at `position`: the setup and the earlier actions.
std::uint64_t MomentHash(const raft::sim::History& history, raft::sim::Position position) {
    std::string text;
    const auto add_time = [&](const raft::sim::Position& time) {
        text += " " + std::to_string(time.at) + " " + std::to_string(time.step_count) + " " +
                std::to_string(time.stage_count);
    };
    for (const std::string& line :
         ScriptTo(history, {0, history.branches().front().fork_position})) {
        if (!line.starts_with("bookmark ")) text += line;
    }
    for (const raft::sim::HistoryAction* action : ActionsOfBranch(history)) {
        if (action->position >= position) break;
        // The script may be reloaded with a reworded caption.
        if (!IsOnlyDisplayed(*action)) text += Print(action->command);
        add_time(action->position);
    }
    add_time(position);
    return raft::Fnv1a(text);
}

// Returns whether the current branch has the moment of `edited`.
bool HasMomentOf(const raft::sim::History& history, const EditedPanel& edited) {
    const raft::sim::Position& position = edited.panel.position;
    return position <= history.branches()[history.branch()].end_position &&
           MomentHash(history, position) == edited.moment_hash;
}

// Returns the edited panels of the script on screen.
std::vector<EditedPanel>& EditedPanelsOf(const View& view) {
    std::vector<EditedPanel>* const panels = view.app_state.edited_panels;
    return panels != nullptr ? *panels : view.ScriptViewState<std::vector<EditedPanel>>();
}

PanelWording WordingOfFact(const raft::explain::Fact& fact) {
    return {raft::explain::TitleOfFact(fact), raft::explain::DescribeFact(fact).sentence};
}

OfferedMoment WordedMoment(const View& view, raft::sim::EventId event, Micros at,
                           const PanelWording& wording) {
    return {
        .event = event, .at = at, .text = view.translator.Say(wording.caption), .wording = wording};
}

// Adds the latest replies that refuse a vote or reject entries, up to event `last`.
void ListRejections(const View& view, raft::sim::EventId last,
                    std::vector<OfferedMoment>& moments) {
    using raft::sim::EventDigest;
    constexpr raft::sim::EventId kScannedMax = 100'000;
    constexpr std::size_t kRejectionsMax = 100;
    std::vector<OfferedMoment> rejections;
    const auto add = [&](raft::sim::EventId id, Micros at, const EventDigest& digest) {
        const auto is_rejection = [&](raft::MessageType type) {
            return digest.kind == raft::sim::DigestKind::kSent &&
                   digest.detail ==
                       (static_cast<unsigned>(type) | EventDigest::kHeartbeatOrRejection);
        };
        const bool is_vote = is_rejection(raft::MessageType::kRequestVoteReply);
        if (!is_vote && !is_rejection(raft::MessageType::kAppendEntriesReply)) return;
        const auto say = [&](const MsgId& text) {
            return raft::FormatText(
                text, {{"server", raft::PrintServer(raft::NodeId{digest.server_number})},
                       {"request", is_vote ? "RequestVote" : "AppendEntries"},
                       {"sender", raft::PrintServer(raft::NodeId{digest.peer_number})}});
        };
        rejections.push_back(WordedMoment(view, id, at,
                                          {say(_("{server} rejects {request}")),
                                           say(_("{server} rejected {request} from {sender}."))}));
    };
    raft::sim::History& history = view.app_state.history;
    last = std::min(last, history.branches()[history.branch()].end_event);
    raft::sim::DigestReader(history).Each(last - std::min(last, kScannedMax) + 1, last, add);
    const auto latest = std::span(rejections).last(std::min(rejections.size(), kRejectionsMax));
    moments.insert(moments.end(), latest.begin(), latest.end());
}

// Adds `mark` to the list, in place of the moment that it directly follows, if any.
void ListBookmark(const View& view, const raft::sim::Bookmark& mark,
                  std::vector<OfferedMoment>& moments) {
    raft::sim::History& history = view.app_state.history;
    std::string text = view.translator.Say(_("Bookmark: {name}"), {{"name", mark.name}});
    const auto last = std::ranges::max_element(moments, {}, [&](const OfferedMoment& other) {
        return other.event <= mark.event ? other.event : 0;
    });
    if (last != moments.end() && last->event <= mark.event && last->at == mark.position.at &&
        last->bookmark.empty()) {
        // The positions may differ, because an annotation counts as an action.
        const auto cursor = history.CursorOf(history.branch(), last->event);
        if (cursor && cursor->position.stage_count == mark.position.stage_count) {
            text = last->text + " " + text;
            moments.erase(last);
        }
    }
    moments.push_back({mark.event, mark.position.at, text, mark.name, mark.position});
}

void ListMoments(const View& view, ExportRange& range) {
    const raft::sim::History& history = view.app_state.history;
    const bool hides_future = view.app_state.narration.has_unseen_future;
    std::vector<OfferedMoment>& moments = range.moments;
    const raft::explain::BranchMilestones& milestones = MilestonesOf(view);
    std::optional<Micros> election_start;
    for (const auto& milestone : hides_future ? milestones.past() : milestones.all()) {
        using namespace raft::explain::facts;
        // One event is one picture, however many facts it has.
        if (moments.empty() || moments.back().event != milestone.event)
            moments.push_back(
                WordedMoment(view, milestone.event, milestone.at, WordingOfFact(milestone)));
        if (milestone.Is<Campaigned>() && !election_start) election_start = milestone.at;
        if (milestone.Is<VoteSplit, Elected>())
            moments.back().story_start = election_start.value_or(milestone.at);
        if (milestone.Is<Elected>()) election_start.reset();
    }
    ListRejections(view, hides_future ? view.cluster.last_event() : UINT64_MAX, moments);
    for (const raft::sim::BranchId id : history.PathTo(history.branch())) {
        for (const raft::sim::Bookmark& mark : history.branches()[id].bookmarks) {
            if (mark.position > history.EndPositionOn(id, history.branch()) ||
                (hides_future && mark.position > history.position()))
                continue;
            ListBookmark(view, mark, moments);
        }
    }
    const auto order = [](const OfferedMoment& moment) {
        return std::pair(moment.at, moment.event);
    };
    std::ranges::stable_sort(moments, {}, order);
    const OfferedMoment current{
        .event = view.cluster.last_event(),
        .at = history.now(),
        .text = view.Say(_("The moment on screen")),
        .position = history.position(),
        .wording = milestones.past().empty()
                       ? PanelWording{raft::LocalizedText(TimeText(history.now()))}
                       : WordingOfFact(milestones.past().back())};
    const auto after = std::ranges::upper_bound(moments, order(current), {}, order);
    range.current_index = static_cast<std::size_t>(after - moments.begin());
    moments.insert(after, current);
}

void ApplyWording(const View& view, OfferedMoment& moment) {
    if (!moment.wording) return;
    moment.panel.value().title = view.translator.Say(moment.wording->title);
    moment.panel.value().caption = view.translator.Say(moment.wording->caption);
}

// Chooses `panel` in place of the moment at its position, or else adds it to the list.
OfferedMoment& ListPanel(const View& view, ExportRange& range, const FigureMoment& panel) {
    raft::sim::History& history = view.app_state.history;
    std::vector<OfferedMoment>& moments = range.moments;
    const Micros at = panel.position.at;
    auto moment = std::ranges::lower_bound(moments, at, {}, &OfferedMoment::at);
    for (; moment != moments.end() && moment->at == at; ++moment) {
        if (!moment->position)
            moment->position = history.CursorOf(history.branch(), moment->event)
                                   .value_or(history.cursor())
                                   .position;
        if (!moment->is_chosen && *moment->position >= panel.position) break;
    }
    if (moment == moments.end() || moment->position != panel.position) {
        if (moment - moments.begin() <= static_cast<std::ptrdiff_t>(range.current_index))
            range.current_index += 1;
        moment =
            moments.insert(moment, {.at = at, .text = panel.title, .position = panel.position});
    }
    moment->is_chosen = true;
    moment->panel = panel;
    moment->wording.reset();
    return *moment;
}

// Repeats the edits in a new `range`. If it then has no panel, chooses the moment on screen.
void RestoreEditedPanels(const View& view, bool is_summary, ExportRange& range) {
    const raft::sim::History& history = view.app_state.history;
    for (const EditedPanel& record : EditedPanelsOf(view)) {
        const raft::sim::Position position = record.panel.position;
        if (record.is_in_summary != is_summary || !HasMomentOf(history, record) ||
            (view.app_state.narration.has_unseen_future && position > history.position()))
            continue;
        EditedPanel edited = record;
        const auto proposed = std::ranges::find_if(range.moments, [&](const OfferedMoment& other) {
            if (!other.is_chosen || other.edit) return false;
            // The panel of the outcome moves with the end of the run.
            return other.position == position ||
                   (!edited.is_chosen && !other.wording && other.position > position &&
                    !edited.panel.caption.empty() &&
                    other.panel.value().caption == edited.panel.caption);
        });
        if (edited.has_typed_title) edited.panel.title.clear();
        if (edited.has_typed_caption) edited.panel.caption.clear();
        const bool is_proposed = proposed != range.moments.end();
        OfferedMoment& moment = is_proposed ? *proposed : ListPanel(view, range, edited.panel);
        if (!is_proposed) moment.wording = edited.wording;
        ApplyWording(view, moment);
        moment.is_chosen = edited.is_chosen;
        moment.edit = record;
        FigureMoment& panel = moment.panel.value();
        moment.unedited = {is_proposed, panel.title, panel.caption};
        if (edited.has_typed_title) panel.title = record.panel.title;
        if (edited.has_typed_caption) panel.caption = record.panel.caption;
        if (moment.text.empty()) moment.text = panel.title;
    }
    if (FirstPanelIndex(range) == range.moments.size())
        ChoosePanel(view, range, range.current_index);
}

}  // namespace

ExportRange& CurrentExportRange(const View& view) {
    const RunVersion version = RunVersionOf(view);
    ExportRange& range = view.ScriptViewState<ExportRange>();
    if (!range.moments.empty() && range.version == version) return range;
    range = {.version = version, .clip_end = static_cast<Micros>(EndOfRun(view))};
    ListMoments(view, range);
    ChoosePanel(view, range, range.current_index);
    RestoreEditedPanels(view, /*is_summary=*/false, range);
    // Little happens before the first milestone, or more than two round trips after the last.
    const auto milestones = MilestonesOf(view).all();
    if (milestones.empty() ||
        milestones.front().at >= std::min(milestones.back().at, range.clip_end))
        return range;
    range.clip_start = ClipStartFor(milestones.front().at);
    range.clip_end =
        ClipEndFor(view, milestones.back().at + 4 * view.cluster.options().latency.high);
    return range;
}

SummaryExport& CurrentSummaryExport(const View& view) {
    SummaryExport& summary = view.ScriptViewState<SummaryExport>();
    ExportRange& range = summary.range;
    if (!range.moments.empty() && range.version == RunVersionOf(view)) return summary;
    const SummaryFigure figure = view.app_state.summary_figure();
    const FigureOptions& options = figure.options;
    FigureChoices proposed{.views = options.views, .shows_messages = !options.hides_messages};
    for (const FigureMark& mark : kFigureMarks) proposed.marks[mark.part] = mark.is_default;
    for (const raft::sim::ScreenPart part : options.added_parts) proposed.marks[part] = true;
    for (const raft::sim::ScreenPart part : options.hidden_parts) proposed.marks[part] = false;
    std::set<raft::NodeId> hidden = range.hidden_servers;
    std::erase_if(hidden,
                  [&](raft::NodeId id) { return !view.app_state.history.cluster().Has(id); });
    if (hidden.size() >= view.app_state.history.cluster().servers().size()) hidden.clear();
    summary = {.range = {.version = RunVersionOf(view), .hidden_servers = hidden},
               .choices = summary.choices == summary.proposed_choices ? proposed : summary.choices,
               .proposed_choices = proposed,
               .warning = figure.warning};
    ListMoments(view, range);
    for (const FigureMoment& panel : figure.moments) ListPanel(view, range, panel);
    RestoreEditedPanels(view, /*is_summary=*/true, range);
    return summary;
}

std::size_t FirstPanelIndex(const ExportRange& range) {
    return static_cast<std::size_t>(std::ranges::find_if(range.moments, &OfferedMoment::is_chosen) -
                                    range.moments.begin());
}

void ChoosePanel(const View& view, ExportRange& range, std::size_t index) {
    raft::sim::History& history = view.app_state.history;
    OfferedMoment& moment = range.moments[index];
    if (!moment.position) {
        const auto cursor = history.CursorOf(history.branch(), moment.event);
        if (!cursor) return;
        moment.position = cursor->position;
    }
    moment.is_chosen = true;
    if (moment.panel) return;
    moment.panel = view.app_state.panel_at(*moment.position, moment.bookmark);
    ApplyWording(view, moment);
}

void NotePanelEdit(const View& view, bool is_summary, const UneditedPanel& before,
                   OfferedMoment& moment) {
    if (!moment.edit) moment.unedited = before;
    const FigureMoment& panel = moment.panel.value();
    const EditedPanel edited{.is_in_summary = is_summary,
                             .panel = panel,
                             .wording = moment.wording,
                             .has_typed_title = panel.title != moment.unedited.title,
                             .has_typed_caption = panel.caption != moment.unedited.caption,
                             .is_chosen = moment.is_chosen,
                             .moment_hash = MomentHash(view.app_state.history, panel.position)};
    std::vector<EditedPanel>& panels = EditedPanelsOf(view);
    auto place = moment.edit ? std::ranges::find(panels, *moment.edit) : panels.end();
    if (place != panels.end()) place = panels.erase(place);
    moment.edit.reset();
    if (edited.has_typed_title || edited.has_typed_caption ||
        edited.is_chosen != moment.unedited.is_chosen)
        moment.edit = *panels.insert(place, edited);
}

bool HasEditedPanels(const ExportRange& range) {
    return std::ranges::any_of(range.moments,
                               [](const OfferedMoment& moment) { return moment.edit.has_value(); });
}

std::vector<FigureMoment> EditedSummaryPanels(const View& view) {
    if (std::ranges::none_of(EditedPanelsOf(view), &EditedPanel::is_in_summary)) return {};
    const ExportRange& range = CurrentSummaryExport(view).range;
    if (!HasEditedPanels(range)) return {};
    std::vector<FigureMoment> panels;
    for (const OfferedMoment& moment : range.moments) {
        if (moment.is_chosen) panels.push_back(moment.panel.value());
    }
    std::ranges::stable_sort(panels, {}, &FigureMoment::position);
    return panels;
}

Micros ClipStartFor(Micros at) {
    return std::max<Micros>(at - 1, 0) / raft::sim::kMillisecond * raft::sim::kMillisecond;
}
Micros ClipEndFor(const View& view, Micros at) {
    return std::min((at / raft::sim::kMillisecond + 1) * raft::sim::kMillisecond,
                    static_cast<Micros>(EndOfRun(view)));
}

}  // namespace render::views
