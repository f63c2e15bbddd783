// The export dialog's part for a figure of chosen moments, or for the summary of the run.

#include "render/dialogs/export/export_kind.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/course/lessons/script_pages.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/timelines/diagram_scene.h"

namespace render::views {

namespace {

constexpr ExportFormat kFigureFormats[] = {{".pdf", "PDF"}, {".svg", "SVG"}, {".png", "PNG"}};

std::string PanelLetter(std::size_t index) {
    return {'(', static_cast<char>('a' + index % 26), ')'};
}

// Returns whether a figure has `mark` unless the user says otherwise.
bool WindowAsksFor(const View& view, const FigureMark& mark) {
    using enum raft::sim::ScreenPart;
    if (mark.part == kLegend) return true;
    if (!view.Shows(mark.part)) return false;
    if (mark.part == kCommit && view.cluster.now() == 0) {
        // A given state is shown with only what was given.
        return std::ranges::any_of(view.cluster.servers(), [&](const raft::sim::Server& server) {
            return server.node().commit_index() > view.cluster.omitted_entry_count();
        });
    }
    const auto& parts = view.app_state.narration.visible_parts;
    return mark.is_default || mark.part == kValues || mark.part == kDisks ||
           (mark.part == kProgress && view.ui.picture.logs_show_progress) ||
           (parts && std::ranges::count(*parts, mark.part) > 0);
}

class FigureExport final : public ExportKind {
  public:
    FigureExport(Form& form, ExportContent& content) : form_(form), content_(content) {
        if (choices_.views.empty()) choices_.views = ViewsOnScreen(view_);
    }

    [[nodiscard]] std::span<const ExportFormat> formats() const override {
        return std::span(kFigureFormats).subspan(view_.app_state.can_write_pdf ? 0 : 1);
    }
    [[nodiscard]] std::string& chosen_extension() const override {
        return ui_.settings.figure_extension;
    }
    [[nodiscard]] ExportRange& range() const override { return range_; }
    [[nodiscard]] std::optional<MsgId> moments_hint() const override {
        return _("What happened in this run, in order. Each checked moment is a panel.");
    }

    [[nodiscard]] ExportRequest Request() const override {
        ExportRequest request{
            .options = {.language = ui_.settings.language, .figure = ChosenOptions()}};
        for (const OfferedMoment* moment : PanelMoments())
            request.moments.push_back(*moment->panel);
        if (!HasPanelTexts()) request.moments[0].title = request.moments[0].caption = "";
        if (HidesServers())
            request.hidden_servers = {range_.hidden_servers.begin(), range_.hidden_servers.end()};
        request.hides_commands = choices_.hides_commands;
        FollowWindow(view_, choices_.views, request.options);
        return request;
    }

    void AddOptions() override {
        ChooseViews();
        if (HidesServers()) ChooseServers();
        if (HasView(ViewById("ring")) || HasView(ViewById("logs")) || HasView(ViewById("diagram")))
            ChooseMarks();
        ChooseWidth();
        form_.EndGroup();
        if (view_.app_state.can_write_pdf)
            form_.Switch(_("Serif font"), ui_.settings.figure_uses_serif);
    }

    void AddPreview(bool has_texts_below) override {
        if (!is_summary()) AddFigureNote();
        if (const OfferedMoment* const moment = MomentWithAxis()) {
            ProposeAxis(*moment);
            AddTimeRange(
                form_, range_, range_.axis_start, range_.axis_end, moment->at,
                _("The time axis runs from {start} to {end}. Drag the handles to change it."));
        }
        const ExportRequest request = Request();
        if (StartsPreview(view_, range_, request)) {
            range_.preview = view_.app_state.render_figure(request);
            if (is_summary() && !summary_->warning.empty())
                range_.preview.warnings.push_back(summary_->warning);
        }
        AddPreviewNotes(form_, range_.preview);
        // The texts of the first panels stay in sight.
        const auto row_count = static_cast<float>(std::min<std::size_t>(PanelMoments().size(), 5));
        const float texts_height = (36 + 34 * row_count) * theme_.scale;
        AddPreviewPicture(form_, range_.preview, request.options.theme,
                          has_texts_below && HasPanelTexts() ? texts_height : 0);
    }

    // Lets the user reword and remove the panels.
    void AddPanelTexts() override {
        if (!HasPanelTexts()) return;
        constexpr float kButtonWidth = 76;
        const bool fits_one_line = form_.room().x >= 500 * theme_.scale;
        const std::vector<OfferedMoment*> moments = PanelMoments();
        // The label of a group would take the room that the captions need.
        form_.Paragraph(is_summary() ? _("Titles and captions: a draft to check and edit")
                                     : _("Titles and captions"),
                        {.is_strong = true, .is_small = true});
        for (std::size_t i = 0; i < moments.size(); ++i) {
            FigureMoment& panel = *moments[i]->panel;
            const FigureMoment before = panel;
            const std::string letter = PanelLetter(i);
            // Unlike the letter, it stays the same when another panel is removed.
            const auto index = static_cast<std::size_t>(moments[i] - range_.moments.data());
            const std::string id = std::to_string(index);
            const std::string title = view_.Say(_("Title"));
            const std::string caption = view_.Say(_("Caption", "of a panel"));
            form_.Paragraph(letter, {.ink = Ink::kMuted, .width = 24});
            form_.Field(
                letter + " " + title, panel.title,
                {.width = fits_one_line ? 170.0F : -1.0F, .hint = title, .id = "title-" + id});
            if (!fits_one_line) {
                form_.NewLine();
                form_.Paragraph("", {.width = 24});
            }
            form_.Field(letter + " " + caption, panel.caption,
                        {.width = -kButtonWidth, .hint = caption, .id = "caption-" + id});
            if (panel != before) {
                constexpr double kTypingPauseSeconds = 0.4;
                NotePanelEdit(view_, is_summary(), {true, before.title, before.caption},
                              *moments[i]);
                range_.typing_ends_at = ImGui::GetTime() + kTypingPauseSeconds;
            }
            if (form_.Button(
                    _("Remove"),
                    {.is_link = true, .is_enabled = moments.size() > 1, .id = "remove-" + id}))
                TogglePanel(index);
            form_.NewLine();
        }
    }

    void AddMoments() override {
        const std::vector<OfferedMoment*> panels = PanelMoments();
        AddMomentList(form_, range_, [&](std::size_t index, const std::string& id) {
            const OfferedMoment& moment = range_.moments[index];
            std::string label = TimeText(moment.at);
            const auto panel = std::ranges::find(panels, &moment);
            if (panels.size() > 1 && panel != panels.end())
                label.insert(0,
                             PanelLetter(static_cast<std::size_t>(panel - panels.begin())) + " ");
            if (form_.Choice(ChoiceKind::kManyOf, label, moment.is_chosen,
                             {.note = moment.text, .id = id}))
                TogglePanel(index);
        });
    }

  private:
    [[nodiscard]] bool is_summary() const { return summary_ != nullptr; }

    // ---- The request ----

    [[nodiscard]] bool HasView(ViewKind kind) const {
        return std::ranges::count(choices_.views, kind) > 0;
    }
    [[nodiscard]] bool HidesServers() const {
        return std::ranges::any_of(choices_.views, CanHideServers);
    }
    // Returns the chosen moments in order.
    [[nodiscard]] std::vector<OfferedMoment*> PanelMoments() const {
        std::vector<OfferedMoment*> moments;
        for (OfferedMoment& moment : range_.moments) {
            if (moment.is_chosen) moments.push_back(&moment);
        }
        std::ranges::stable_sort(moments, {}, &OfferedMoment::position);
        return moments;
    }
    // The only panel of a figure has no title or caption: its document gives it those.
    [[nodiscard]] bool HasPanelTexts() const { return is_summary() || PanelMoments().size() > 1; }
    // Returns the moment of a figure that has only one, if it has a time axis; otherwise null.
    [[nodiscard]] const OfferedMoment* MomentWithAxis() const {
        if (is_summary() || std::ranges::none_of(choices_.views, HasTimeAxis)) return nullptr;
        const std::vector<OfferedMoment*> moments = PanelMoments();
        return moments.size() == 1 && moments[0]->at > 0 ? moments[0] : nullptr;
    }
    [[nodiscard]] bool OffersClientLanes() const {
        return HasView(ViewById("diagram")) && !view_.cluster.clients().empty();
    }
    [[nodiscard]] bool HidesClients() const {
        return OffersClientLanes() && choices_.hides_clients;
    }
    // Returns whether the window and a chosen view can show `part`.
    [[nodiscard]] bool Applies(raft::sim::ScreenPart part) const {
        using enum raft::sim::ScreenPart;
        const bool has_ring = HasView(ViewById("ring"));
        const bool has_logs = HasView(ViewById("logs"));
        if (part == kCommitted) return has_logs;
        if (!view_.Shows(part) && part != kLegend && !is_summary()) return false;
        if (part == kCommit && HasView(ViewById("diagram"))) return true;
        if (part == kCommit || part == kProgress) return has_logs || (has_ring && part == kCommit);
        if (part == kClients)
            return has_ring && !view_.cluster.requests().empty() && !HidesClients();
        return has_ring || (has_logs && part != kLinks && part != kTimers);
    }
    [[nodiscard]] bool HasMark(const FigureMark& mark) const {
        const auto found = choices_.marks.find(mark.part);
        return found != choices_.marks.end() ? found->second : WindowAsksFor(view_, mark);
    }

    [[nodiscard]] FigureOptions ChosenOptions() const {
        FigureOptions figure;
        // Rounded, so that the command has exactly this value.
        figure.width_mm = std::round(static_cast<double>(ui_.settings.figure_width_mm) * 10) / 10;
        figure.use_serif_font = ui_.settings.figure_uses_serif && view_.app_state.can_write_pdf;
        figure.views = choices_.views;
        figure.times = {{.kind = TimeSpec::Kind::kBookmark}};
        figure.shows_focus = choices_.shows_focus;
        figure.hides_messages = !choices_.shows_messages && HasView(ViewById("ring"));
        figure.lists_fields = choices_.lists_fields && HasView(ViewById("diagram"));
        for (const FigureMark& mark : kFigureMarks) {
            if (mark.part == raft::sim::ScreenPart::kClients && HidesClients()) {
                figure.hidden_parts.push_back(mark.part);
            } else if (HasMark(mark) != mark.is_default) {
                (mark.is_default ? figure.hidden_parts : figure.added_parts).push_back(mark.part);
            }
        }
        const OfferedMoment* const moment = MomentWithAxis();
        if (moment == nullptr || moment != range_.axis_moment) return figure;
        figure.range_start = TimeSpec{range_.axis_start};
        if (range_.axis_end < moment->at) figure.range_end = TimeSpec{range_.axis_end};
        return figure;
    }

    // ---- The options ----

    // Adds a check box, and returns whether it was operated.
    bool CheckBox(const FormText& label, bool is_checked) {
        return form_.Choice(ChoiceKind::kManyOf, label, is_checked);
    }

    void ChooseViews() {
        form_.Group(_("Views"));
        for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
            const auto kind = static_cast<ViewKind>(i);
            if (HasView(kind) || HasContentFor(view_, RowOf(kind).topic))
                OfferView(form_, kind, choices_.views);
        }
    }

    void ChooseServers() {
        form_.Group(_("Servers"));
        std::set<raft::NodeId>& hidden = range_.hidden_servers;
        const std::vector<Slot> slots = ShownSlots(view_);
        for (const Slot slot : slots) {
            const raft::NodeId id = NodeAt(slot);
            if (!CheckBox(view_.translator.Server(id), !hidden.contains(id))) continue;
            if (hidden.erase(id) == 0 && hidden.size() + 1 < slots.size()) hidden.insert(id);
        }
    }

    void ChooseMarks() {
        form_.Group(_("Marks"));
        for (const FigureMark& mark : kFigureMarks) {
            if (Applies(mark.part) && CheckBox(mark.name, HasMark(mark)))
                choices_.marks[mark.part] = !HasMark(mark);
        }
        if (HasView(ViewById("ring")) && CheckBox(_("Messages", "a mark"), choices_.shows_messages))
            choices_.shows_messages = !choices_.shows_messages;
        if ((HasView(ViewById("ring")) || HasView(ViewById("logs"))) &&
            CheckBox(_("Latest event"), choices_.shows_focus))
            choices_.shows_focus = !choices_.shows_focus;
        if (OffersClientLanes() && CheckBox(_("Client lanes"), !choices_.hides_clients))
            choices_.hides_clients = !choices_.hides_clients;
        if (HasView(ViewById("diagram")) && !SettingsOf(view_).has_explicit_fields &&
            CheckBox(_("RPC fields"), choices_.lists_fields))
            choices_.lists_fields = !choices_.lists_fields;
        if (!SettingsOf(view_).hides_commands &&
            CheckBox(_("Commands", "a mark"), !choices_.hides_commands))
            choices_.hides_commands = !choices_.hides_commands;
    }

    void ChooseWidth() {
        form_.Group(_("Printed width"));
        form_.OneOf(_("Column"), ui_.settings.figure_width_mm, kColumnWidth);
        form_.OneOf("120 mm", ui_.settings.figure_width_mm, 120.0F);
        form_.OneOf(_("Page"), ui_.settings.figure_width_mm, kPageWidth);
    }

    // ---- The panels ----

    void TogglePanel(std::size_t index) {
        OfferedMoment& moment = range_.moments[index];
        const bool was_chosen = moment.is_chosen;
        if (!moment.is_chosen) {
            ChoosePanel(view_, range_, index);
        } else if (PanelMoments().size() > 1) {
            moment.is_chosen = false;
        }
        if (moment.is_chosen != was_chosen)
            NotePanelEdit(view_, is_summary(),
                          {was_chosen, moment.panel.value().title, moment.panel.value().caption},
                          moment);
    }

    // Proposes the time axis of a figure of `moment`, unless it already has one.
    void ProposeAxis(const OfferedMoment& moment) {
        constexpr Micros kSpan = 60 * raft::sim::kMillisecond;
        if (std::exchange(range_.axis_moment, &moment) == &moment) return;
        const bool is_current = &moment == &range_.moments[range_.current_index];
        const Micros start = is_current ? DiagramSceneOf(view_, 0, form_.room().x).axis.start()
                                        : std::min(moment.story_start, moment.at - kSpan);
        range_.axis_start = ClipStartFor(std::min(start, moment.at));
        range_.axis_end = moment.at;
    }

    // Points to the slides or the summary, if a figure may not be what the user expects.
    void AddFigureNote() {
        if (!ShowsCurrentCluster(view_.app_state.narration.slide)) {
            form_.Paragraph(
                view_.app_state.can_export_clips
                    ? _("A figure shows the servers, and not this slide. For the slide, choose "
                        "Slides.")
                    : _("A figure shows the servers, and not this slide. The desktop program "
                        "exports slides."),
                {.is_small = true});
        } else if (!HasPanelTexts() && view_.cluster.Knows(raft::sim::Knowledge::kInternals)) {
            form_.Paragraph(_("This figure shows one moment."), {.is_small = true, .width = -210});
            if (form_.Button(_("Summarize the whole run"))) content_ = ExportContent::kSummary;
            form_.NewLine();
        }
    }

    Form& form_;
    const View& view_ = form_.view;
    const Theme& theme_ = view_.theme;
    UiState& ui_ = view_.ui;
    ExportContent& content_;
    SummaryExport* const summary_ =
        content_ == ExportContent::kSummary ? &CurrentSummaryExport(view_) : nullptr;
    ExportRange& range_ = is_summary() ? summary_->range : CurrentExportRange(view_);
    FigureChoices& choices_ = is_summary() ? summary_->choices : view_.ViewState<FigureChoices>();
};

}  // namespace

std::unique_ptr<ExportKind> MakeFigureExport(Form& form, ExportContent& content) {
    return std::make_unique<FigureExport>(form, content);
}

}  // namespace render::views
