// The export dialog's part for a clip.

#include "render/dialogs/export/export_kind.h"

#include <cstddef>
#include <iterator>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "render/picture/timelines/time_axis.h"

namespace render::views {

namespace {

constexpr ExportFormat kClipFormats[] = {{".gif", "GIF"}, {".mp4", "MP4"}};

struct ClipChoices {
    std::vector<ViewKind> views{};  // At most two.
    int seconds = 15;               // 0 for a recording of Play, which takes as long as it does.
    PixelSize size{960, 540};
    bool has_captions = true;
};

class ClipExport final : public ExportKind {
  public:
    explicit ClipExport(Form& form) : form_(form) {
        if (choices_.views.empty()) choices_.views = ViewsOnScreen(view_);
    }

    [[nodiscard]] std::span<const ExportFormat> formats() const override { return kClipFormats; }
    [[nodiscard]] std::string& chosen_extension() const override {
        return ui_.settings.clip_extension;
    }
    [[nodiscard]] ExportRange& range() const override { return range_; }
    [[nodiscard]] std::optional<MsgId> obstacle() const override {
        if (range_.clip_start < range_.clip_end) return std::nullopt;
        return _("No time has passed in this run. Play it first.");
    }
    [[nodiscard]] std::optional<MsgId> moments_hint() const override {
        return _("Click a moment to start or end the clip there.");
    }

    [[nodiscard]] ExportRequest Request() const override {
        ExportOptions options{.language = ui_.settings.language};
        const VideoFormat format = VideoFormatOf(ExtensionOf(*this)).value();
        options.video = {.format = format,
                         .range_start = TimeSpec{range_.clip_start},
                         .range_end = TimeSpec{range_.clip_end},
                         .fps = DefaultFps(format)};
        if (choices_.seconds == 0) {
            options.video->speed.emplace();
        } else {
            options.video->target_duration = choices_.seconds * raft::sim::kSecond;
        }
        options.size = choices_.size;
        options.theme = ui_.settings.theme;
        const std::vector<ViewKind>& views = choices_.views;
        options.main_view = views.front();
        options.main_view_only = views.size() == 1;
        if (views.size() > 1) options.dock_view = views.back();
        if (!choices_.has_captions) options.panel_switches = {{&UiState::caption_open, false}};
        FollowWindow(view_, views, options);
        return {options};
    }

    void AddOptions() override {
        form_.Group(_("Views"));
        for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
            OfferView(form_, static_cast<ViewKind>(i), choices_.views);
            if (choices_.views.size() > 2) choices_.views.erase(choices_.views.begin() + 1);
        }
        form_.Group(_("Length", "of a clip"));
        for (const int seconds : {5, 10, 15, 20, 30, 60})
            form_.OneOf(std::to_string(seconds) + " s", choices_.seconds, seconds);
        form_.OneOf(_("As in Play"), choices_.seconds, 0);
        form_.Group(_("Picture", "of a clip"));
        for (const PixelSize size : {PixelSize{960, 540}, {1280, 720}, {1920, 1080}}) {
            form_.OneOf(std::to_string(size.width) + "×" + std::to_string(size.height),
                        choices_.size, size);
        }
        form_.EndGroup();
        form_.Switch(_("Captions"), choices_.has_captions);
    }

    void AddPreview(bool /*has_texts_below*/) override {
        AddTimeRange(form_, range_, range_.clip_start, range_.clip_end,
                     static_cast<Micros>(EndOfRun(view_)),
                     _("{start} to {end}. Drag the handles to change the range."));
        const ExportRequest request = Request();
        if (StartsPreview(view_, range_, request))
            range_.preview = view_.app_state.render_figure(EndsOf(request));
        form_.Note(_("The first and the last moment as a figure. The clip has its own layout."));
        AddPreviewPicture(form_, range_.preview, request.options.theme);
    }

    void AddMoments() override {
        AddMomentList(form_, range_, [&](std::size_t index, const std::string& id) {
            const OfferedMoment& moment = range_.moments[index];
            const bool is_in_clip = moment.at >= range_.clip_start && moment.at <= range_.clip_end;
            if (form_.Row({.title = TimeText(moment.at),
                           .text = moment.text,
                           .icon = is_in_clip ? std::optional(Icon::kCheck) : std::nullopt,
                           .is_compact = true,
                           .id = id}))
                MoveNearerEndTo(moment.at);
        });
    }

  private:
    void MoveNearerEndTo(Micros at) {
        if (at < (range_.clip_start + range_.clip_end) / 2) {
            range_.clip_start = ClipStartFor(at);
        } else {
            range_.clip_end = ClipEndFor(view_, at);
        }
    }

    // Returns a figure of the first and the last moment of `clip`.
    [[nodiscard]] ExportRequest EndsOf(ExportRequest clip) const {
        raft::sim::History& history = view_.app_state.history;
        for (const Micros at : {range_.clip_start, range_.clip_end})
            clip.moments.push_back({history.CursorAt(history.branch(), at).position, TimeText(at)});
        clip.options = {.theme = clip.options.theme,
                        .language = clip.options.language,
                        .selection = clip.options.selection,
                        .server_positions = clip.options.server_positions,
                        .figure = FigureOptions{.views = choices_.views,
                                                .times = {{.kind = TimeSpec::Kind::kBookmark}},
                                                .added_parts = {raft::sim::ScreenPart::kTimers}}};
        return clip;
    }

    Form& form_;
    const View& view_ = form_.view;
    UiState& ui_ = view_.ui;
    ClipChoices& choices_ = view_.ViewState<ClipChoices>();
    ExportRange& range_ = CurrentExportRange(view_);
};

}  // namespace

std::unique_ptr<ExportKind> MakeClipExport(Form& form) {
    return std::make_unique<ClipExport>(form);
}

}  // namespace render::views
