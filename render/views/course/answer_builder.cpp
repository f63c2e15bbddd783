// The answer builder for lesson questions: ordering steps, writing a log, or placing commitIndex.

#include <algorithm>
#include <string>
#include <vector>

#include "raft/sim/script/lesson_commands.h"
#include "render/views/cluster_display.h"
#include "render/views/course/lesson.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::sim::BuildAnswer;

// Draws wrapped text in the largest font that fits `box`.
void WriteInBox(const View& view, const Rect& box, const std::string& text, Color color) {
    float size = std::min(view.theme.font_size.large, box.height() * 0.5F);
    const auto height = [&] {
        return WrappedHeight(view, text, FontKind::kSemiBold, size, box.width());
    };
    while (size > 8 && height() > box.height() - 2) size -= 1;
    DrawWrappedText(view, {box.min.x, box.center().y - height() / 2}, text, FontKind::kSemiBold,
                    size, color, box.width());
}

// Draws a heading and lays out the rows below it.
class BuildColumn {
  public:
    BuildColumn(const View& view, Canvas& canvas, const Rect& area, const MsgId& title,
                std::size_t row_count)
        : area_(area) {
        const Theme& theme = view.theme;
        const float heading_height = theme.font_size.body * 1.7F;
        pitch_ = std::min((area.height() - heading_height) / static_cast<float>(row_count),
                          62 * theme.scale);
        area_.min.y +=
            (area.height() - heading_height - pitch_ * static_cast<float>(row_count)) / 2;
        DrawEllipsized(canvas, area_.min + Vec2{0, heading_height * 0.4F}, view.Say(title),
                       {theme.text_muted, theme.font_size.body, FontKind::kSemiBold}, area.width());
        area_.min.y += heading_height;
    }
    [[nodiscard]] Rect Row(std::size_t i) const {
        const float top = area_.min.y + pitch_ * static_cast<float>(i);
        return {{area_.min.x, top}, {area_.max.x, top + pitch_ * 0.88F}};
    }

  private:
    Rect area_;
    float pitch_ = 0;
};

// Draws the selectable steps. With `show_positions`, each button shows its positions in the answer.
void DrawPieces(const View& view, const BuildAnswer& build_spec, const Rect& area,
                bool show_positions) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    ImguiCanvas canvas = WindowCanvas(view);
    const bool uses_all_steps = build_spec.kind == BuildAnswer::Kind::kOrder;
    const BuildColumn column(view, canvas, area,
                             uses_all_steps ? _("Select all steps in the correct order")
                                            : _("Select as few steps as possible"),
                             narration.choices.size());
    for (std::size_t i = 0; i < narration.choices.size(); ++i) {
        Rect box = column.Row(i);
        std::string positions_text;
        for (std::size_t step = 0; step < narration.built_answer.size(); ++step) {
            if (narration.built_answer[step] == i)
                positions_text += (positions_text.empty() ? "" : ",") + std::to_string(step + 1);
        }
        const bool is_used = uses_all_steps && !positions_text.empty();
        if (InvisibleButtonAt(("###choice-" + std::to_string(i + 1)).c_str(), box)) Choose(view, i);
        const bool hovered = ImGui::IsItemHovered() && !is_used;
        FramedRect(canvas, box, theme.corner_radius,
                   show_positions && !positions_text.empty() ? theme.accent_soft
                   : is_used                                 ? theme.stage_fill
                   : hovered                                 ? theme.hover_fill
                                                             : theme.button_fill,
                   {hovered ? theme.accent : theme.border, theme.normal_stroke});
        box.min.x += theme.spacing.medium;
        box.max.x -= theme.spacing.medium;
        if (show_positions && !positions_text.empty()) {
            const TextStyle style{theme.accent, theme.font_size.large, FontKind::kSemiBold,
                                  Align::kRight};
            canvas.Text({box.max.x, box.center().y}, positions_text, style);
            box.max.x -= canvas.MeasureText(positions_text, style).x + theme.spacing.small;
        }
        WriteInBox(view, box, view.translator.Say(narration.choices[i].text),
                   is_used ? theme.text_muted : theme.text);
    }
}

void DrawStepsSoFar(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    const Narration& narration = view.app_state.narration;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::size_t row_count = std::max(narration.built_answer.size(), narration.choices.size());
    const BuildColumn column(view, canvas, area, _("Your steps"), row_count);
    for (std::size_t i = 0; i < std::min(narration.built_answer.size() + 1, row_count); ++i) {
        Rect box = column.Row(i);
        if (i == narration.built_answer.size()) {
            return canvas.StrokeRect(box, theme.corner_radius,
                                     {theme.control_border, theme.thin_stroke});
        }
        canvas.FillRect(box, theme.corner_radius, theme.accent_soft);
        const float number_width = 32 * theme.scale;
        canvas.Text({box.min.x + number_width / 2, box.center().y}, std::to_string(i + 1),
                    {theme.accent, theme.font_size.large, FontKind::kSemiBold, Align::kCenter});
        box.min.x += number_width;
        box.max.x -= theme.spacing.small;
        WriteInBox(view, box,
                   view.translator.Say(narration.choices[narration.built_answer[i]].text),
                   theme.text);
    }
}

// All logs as in the Raft paper's figures: terms only, with no mark that reveals what is committed.
class TermGrid {
  public:
    TermGrid(const View& view, const BuildAnswer& build_spec, const Rect& area)
        : view_(view), theme_(view.theme), build_spec_(build_spec), canvas_(WindowCanvas(view)) {
        columns_ = build_spec.kind == BuildAnswer::Kind::kLog ? raft::sim::kAnswerPartsMax : 1;
        for (const auto& server : view.cluster.servers())
            columns_ = std::max(columns_, server.node().log().last_index());
        const Vec2 cells{static_cast<float>(columns_) + kNameColumns + 0.3F,
                         static_cast<float>(view.cluster.servers().size()) + 1.4F};
        pitch_ = std::min({area.width() / cells.x, area.height() / cells.y, 76 * theme_.scale});
        corner_ = area.center() - cells * (pitch_ / 2) + Vec2{kNameColumns, 0.6F} * pitch_;
    }

    void Draw() {
        for (raft::Index index = 1; index <= columns_; ++index) {
            canvas_.Text({Cell(0, index).center().x, corner_.y - pitch_ * 0.25F},
                         std::to_string(index), LabelStyle(theme_.text_muted, 0.34F));
        }
        for (const auto& server : view_.cluster.servers()) DrawRow(server.node());
        if (build_spec_.kind == BuildAnswer::Kind::kCommit) DrawCommitLine();
    }

  private:
    static constexpr float kNameColumns = 1.6F;  // Width of the name column, in cells.

    [[nodiscard]] Rect Cell(Slot slot, raft::Index index) const {
        const Vec2 at =
            corner_ + Vec2{static_cast<float>(index - 1), static_cast<float>(slot)} * pitch_;
        return Rect{at, at + Vec2{pitch_, pitch_}}.Inset(pitch_ * 0.07F);
    }
    [[nodiscard]] TextStyle LabelStyle(Color color, float size_fraction) const {
        return {color, std::max(pitch_ * size_fraction, 1.0F), FontKind::kSemiBold, Align::kCenter};
    }

    void DrawTerm(const Rect& box, raft::Term term) {
        const TermHue& hue = theme_.Term(HueOf(term));
        FramedRect(canvas_, box, theme_.corner_radius_small, hue.fill,
                   {hue.outline, theme_.thin_stroke});
        canvas_.Text(box.center(), std::to_string(term), LabelStyle(theme_.text_on_term, 0.66F));
    }

    void DrawRow(const raft::Node& node) {
        const Slot slot = SlotOf(view_.cluster, node.id());
        const bool is_question_server = node.id() == build_spec_.server;
        const Vec2 name_position = Cell(slot, 1).center() - Vec2{pitch_ * 1.1F, 0};
        canvas_.Text(name_position, view_.translator.Server(node.id()),
                     LabelStyle(is_question_server ? theme_.accent : theme_.text, 0.44F));
        if (node.leading() != nullptr)
            DrawIcon(canvas_, Icon::kCrown, name_position - Vec2{pitch_ * 0.62F, 0}, pitch_ * 0.4F,
                     theme_.text);
        if (is_question_server && build_spec_.kind == BuildAnswer::Kind::kLog) {
            raft::Index index = 1;
            for (const std::size_t part : view_.app_state.narration.built_answer)
                DrawTerm(Cell(slot, index++), part + 1);
            if (index > columns_) return;
            return DrawSelection(canvas_, theme_, Cell(slot, index));
        }
        const raft::Leader* const leader =
            view_.cluster.server(build_spec_.server).node().leading();
        const raft::Progress* const progress =
            leader != nullptr ? leader->ProgressOf(node.id()) : nullptr;
        for (raft::Index index = node.log().first_index(); index <= node.log().last_index();
             ++index) {
            const Rect box = Cell(slot, index);
            DrawTerm(box, node.log().At(index).term);
            if (progress == nullptr || index > progress->match_index) continue;
            DrawIcon(canvas_, Icon::kCheck, box.max - Vec2{pitch_, pitch_} * 0.16F, pitch_ * 0.24F,
                     theme_.text_on_term);
        }
    }

    void DrawCommitLine() {
        const Narration& narration = view_.app_state.narration;
        const float bottom =
            corner_.y + pitch_ * (static_cast<float>(view_.cluster.servers().size()) + 0.4F);
        PointerAreaAt(
            "###commit-line",
            {corner_ - Vec2{pitch_, pitch_ / 2},
             {corner_.x + pitch_ * (static_cast<float>(columns_) + 0.3F), bottom + pitch_ * 0.4F}});
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
        if (ImGui::IsItemActive()) {
            const float column = (ImGui::GetIO().MousePos.x - corner_.x) / pitch_ + 0.5F;
            const auto dragged_index = static_cast<std::size_t>(
                Clamp(column, 0.0F, static_cast<float>(narration.choices.size() - 1)));
            if (narration.built_answer != std::vector{dragged_index}) Choose(view_, dragged_index);
        }
        const std::size_t commit_index =
            narration.built_answer.empty() ? 0 : narration.built_answer.front();
        const float x = corner_.x + pitch_ * static_cast<float>(commit_index);
        if (AddTabStop("###commit-line", Rect{{x, bottom}, {x, bottom}}.Inset(-0.3F * pitch_))
                .focused) {
            const int step = TakeArrowStep();
            if (step < 0 && commit_index > 0) Choose(view_, commit_index - 1);
            if (step > 0 && commit_index + 1 < narration.choices.size())
                Choose(view_, commit_index + 1);
        }
        canvas_.Line({x, corner_.y}, {x, bottom}, {theme_.success, pitch_ * 0.07F});
        canvas_.Disc({x, bottom}, pitch_ * 0.3F, theme_.success);
        canvas_.Text({x, bottom}, std::to_string(commit_index),
                     LabelStyle(theme_.panel_fill, 0.36F));
        DrawIcon(canvas_, Icon::kCaretLeft, {x - pitch_ * 0.45F, bottom}, pitch_ * 0.3F,
                 theme_.success);
        DrawIcon(canvas_, Icon::kCaretRight, {x + pitch_ * 0.45F, bottom}, pitch_ * 0.3F,
                 theme_.success);
    }

    const View& view_;
    const Theme& theme_;
    const BuildAnswer& build_spec_;
    ImguiCanvas canvas_;
    raft::Index columns_ = 0;
    float pitch_ = 0;
    Vec2 corner_{};  // Top left of S1's first entry.
};

}  // namespace

void DrawAnswerBuilder(const View& view, const Rect& area) {
    const BuildAnswer& build_spec = *view.app_state.narration.build_command->As<BuildAnswer>();
    const bool narrow = IsNarrow(area, view.theme);
    Rect editor_area = area;
    if (build_spec.uses_pieces()) {
        Rect ring_area = area;
        if (narrow) ring_area.max.y = editor_area.min.y = area.min.y + area.height() * 0.42F;
        if (!narrow) ring_area.max.x = editor_area.min.x = area.min.x + area.width() * 0.32F;
        DrawRing(view, ring_area);
    }
    BeginPanel("###building", editor_area, view.theme.stage_fill);
    const float gap = view.theme.spacing.medium;
    editor_area = editor_area.Inset(gap);
    if (!build_spec.uses_pieces()) {
        if (view.cluster.Has(build_spec.server)) TermGrid(view, build_spec, editor_area).Draw();
    } else if (narrow) {
        DrawPieces(view, build_spec, editor_area, true);
    } else {
        DrawPieces(view, build_spec,
                   {editor_area.min, {editor_area.center().x - gap, editor_area.max.y}}, false);
        DrawStepsSoFar(view, {{editor_area.center().x + gap, editor_area.min.y}, editor_area.max});
    }
    EndPanel();
}

}  // namespace render::views
