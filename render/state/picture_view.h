// `PictureView`: all that the code in render/picture/ gets. It has no access to the application.
#pragma once

#include <any>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/events/recent_events.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/history/history.h"
#include "render/state/figure_panel.h"
#include "render/state/intent.h"
#include "render/state/picture_style.h"
#include "render/widgets/widgets.h"

namespace raft::explain {
class BranchMilestones;
}

namespace render::views {

using raft::_;  // NOLINT(bugprone-reserved-identifier)
using raft::Language;
using raft::Micros;
using raft::MsgId;
using raft::explain::DurationText;
using raft::explain::GroupDigits;
using raft::explain::Placeholders;
using raft::explain::RecentEvents;
using raft::explain::TimeText;
using raft::explain::Tone;
using raft::explain::Translator;
using raft::sim::Knowledge;

// Holds the private state of views between frames: one value for each C++ type.
class ViewStateStore {
  public:
    // Returns the value of this type, value-initialized on first use. It lives as long as the
    // store.
    template <class State>
    [[nodiscard]] State& Of() {
        std::any& value = values_[&kTag<State>];
        if (!value.has_value()) value.emplace<State>();
        return *std::any_cast<State>(&value);
    }

  private:
    template <class State>
    static constexpr char kTag = 0;

    std::map<const char*, std::any> values_{};
};

// How the cluster came to be as it is.
struct ClusterPast {
    // Not const because queries about the past may re-simulate it. Views never change what
    // happened.
    raft::sim::History& history;
    RecentEvents& recent_events;
    raft::explain::BranchMilestones* milestones;  // May be null; see `MilestonesOf`.
    const std::function<const raft::sim::Event*(raft::sim::EventId)>& find_event;
};

// A line that the user is dragging across links, which are cut on release.
struct CutDrag {
    Vec2 from{};
    Vec2 to{};
};

// What the user is doing with the picture. It lasts from frame to frame.
struct PictureInput {
    // Requests the context menu of `target`, at the screen position `at`.
    void OpenMenu(const Target& target, Vec2 at);

    Target selected_target{};
    Target hovered_target{};  // The item under the pointer.
    Target menu_target{};     // The target of the open or requested context menu.
    Vec2 menu_position{};
    bool menu_popup_opened = false;  // False until that menu has been opened.
    std::optional<CutDrag> cut_drag{};
    bool logs_show_progress = false;  // Mark matchIndex and nextIndex in the logs.
};

// Where a picture keeps its motion and its caches. Other views share the stores.
struct PictureMemory {
    ViewStateStore& lasting;
    ViewStateStore& for_script;  // Reset when another script is shown.
    bool& needs_another_frame;
};

// References for one frame. `UiContext` has the theme, the fonts and the canvases.
struct PictureView : UiContext {
    // Normally that of `past.history`, but a picture of another moment substitutes a copy.
    const raft::sim::Cluster& cluster;
    const ClusterPast past;
    const Translator translator;
    PictureInput& input;
    const PictureMemory memory;
    std::vector<Intent>& intents;
    // What the picture is asked to draw, and where it reports what it has drawn or left out: for a
    // figure's panel, or for the window's annotations. Otherwise both are null.
    const PanelRequest* request = nullptr;
    PanelReport* report = nullptr;
    PictureStyle style{};
    PictureSubject subject{};

    [[nodiscard]] bool Shows(raft::sim::ScreenPart part) const { return style.Shows(part); }
    // Returns whether the events of `past` have led to `cluster`.
    [[nodiscard]] bool KnowsPast() const { return &cluster == &past.history.cluster(); }
    // Returns whether the student is to pick an object of this kind as an answer.
    [[nodiscard]] bool AsksFor(TargetKind kind) const;
    // Returns whether the page highlights `target` or the student has picked it as an answer.
    [[nodiscard]] bool IsHighlighted(const Target& target) const;
    // Returns whether the user has selected `target`, or picked it as an answer.
    [[nodiscard]] bool IsSelected(const Target& target) const;
    // Record where a server, entry or message was drawn, for annotations.
    void AnchorAt(const Rect& box, raft::NodeId server) const;
    void AnchorAt(const Rect& box, raft::NodeId server, raft::Index index) const;
    void AnchorAt(const Rect& box, raft::MessageType type, raft::NodeId from,
                  raft::NodeId to) const;
    // Records a filled area that annotations may cover.
    void ReportBackground(const Rect& box) const {
        if (report != nullptr) report->background_rects.push_back(box);
    }
    void ReportOmittedLabels(std::size_t count) const {
        if (report != nullptr) report->omitted_label_count += count;
    }
    // Queues `intent` for the app, which handles it after the frame.
    void PostIntent(Intent intent) const;
    // Posts a command as an intent, as in `Do(sim::Crash{id})`.
    void Do(const raft::sim::Command& command) const;
    // Translates `text` without classroom names. Use `translator` to apply them.
    [[nodiscard]] const char* Say(const MsgId& text) const {
        return text.In(translator.language());
    }
    // Return a view's private state, which persists between frames and is value-initialized at
    // first. `ScriptViewState` is reset when another script is shown.
    template <class State>
    [[nodiscard]] State& ViewState() const {
        return memory.lasting.Of<State>();
    }
    template <class State>
    [[nodiscard]] State& ScriptViewState() const {
        return memory.for_script.Of<State>();
    }
};

// Returns the server with this zero-based slot.
[[nodiscard]] inline raft::NodeId NodeAt(std::uint64_t slot) {
    return static_cast<raft::NodeId>(slot + 1);
}
// Returns the message that `target` refers to, or null if it is not in flight.
[[nodiscard]] const raft::sim::InFlightMessage* FlightAt(const raft::sim::Cluster& cluster,
                                                         const Target& target);

// Returns the milestones of the branch on screen, up to date.
[[nodiscard]] const raft::explain::BranchMilestones& MilestonesOf(const PictureView& view);

// Opens the "why not?" card for `goal`, if the style allows that.
void OpenWhyNot(const PictureView& view, const raft::sim::Goal& goal);

// ---- The action that a page asks for ----

// Where the targets of `PictureSubject::requested_action` have been drawn in this frame.
struct ActionMarks {
    struct Mark {
        Target target{};
        Rect box{};
    };
    std::vector<Mark> marks{};
};

[[nodiscard]] bool IsActionTarget(const PictureView& view, const Target& target);
// Has `box` marked if `target` is one of that action's, unless another view has already drawn it.
void MarkIfActionTarget(const PictureView& view, const Target& target, const Rect& box);
// Posts the commands of one drag, or else the page's action if they amount to it.
void DoLinkChanges(const PictureView& view, const std::vector<raft::sim::Command>& commands);

}  // namespace render::views
