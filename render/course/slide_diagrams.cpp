// The two schematic diagrams that a slide can show: the parts of a replicated state machine, and
// the phases of joint consensus. They do not depend on the cluster.
#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/course/course.h"
#include "render/picture/parts/shapes.h"

namespace render::views {

namespace {

constexpr Vec2 kWideDiagramSize{1184, 530};
constexpr Vec2 kUprightDiagramSize{720, 800};

// Draws in the coordinates of one of these sizes, scaled to fit an area.
class SlideDiagram {
  public:
    SlideDiagram(const Theme& theme, Canvas& canvas, Language language, const Rect& area, Vec2 size)
        : theme_(theme),
          canvas_(canvas),
          language_(language),
          scale_(std::min(area.width() / size.x, area.height() / size.y)),
          origin_(area.center() - size * (scale_ / 2)) {}

    // A client above three servers, with the path of one command (§2 of the Raft paper).
    void DrawArchitecture() {
        constexpr float kFirstRowY = 160;
        constexpr float kRowPitch = 132;
        constexpr float kModuleX = 250;
        constexpr float kMachineX = 1034;
        for (int row = 0; row < 3; ++row) {
            const float y = kFirstRowY + kRowPitch * static_cast<float>(row);
            Box({{2, y - 54}, {1182, y + 54}}, theme_.card_fill, theme_.link_color);
            Label({48, y}, "S" + std::to_string(row + 1), theme_.text, 38);
            Box({{94, y - 38}, {406, y + 38}}, theme_.panel_fill, theme_.text);
            Label({kModuleX, y}, Say(_("Consensus module")), theme_.text);
            Arrow({{410, y}, {466, y}});
            Label({506, y}, Say(_("Log")), theme_.text);
            float left = 548;
            for (const char* const command : {"x=1", "y=5", "x=2"}) {
                Box({{left, y - 32}, {left + 88, y + 32}}, theme_.Term(0).fill,
                    theme_.Term(0).outline);
                Label({left + 44, y}, command, theme_.text_on_term);
                left += 96;
            }
            Arrow({{836, y}, {896, y}});
            Box({{902, y - 42}, {1166, y + 42}}, theme_.panel_fill, theme_.text);
            Label({kMachineX, y - 18}, Say(_("State machine")), theme_.text);
            Label({kMachineX, y + 18}, "x=2  y=5", theme_.text_muted);
        }
        for (const float top : {kFirstRowY + 40, kFirstRowY + kRowPitch + 40}) {
            const Vec2 middle{kModuleX, top + 26};
            Arrow({middle, middle - Vec2{0, 26}});
            Arrow({middle, middle + Vec2{0, 26}});
        }
        Box({{542, 14}, {742, 80}}, theme_.panel_fill, theme_.text);
        Label({642, 47}, Say(_("Client")), theme_.text, 38);
        Arrow({{540, 47}, {kModuleX, 47}, {kModuleX, kFirstRowY - 40}});
        Arrow({{kMachineX, kFirstRowY - 44}, {kMachineX, 47}, {746, 47}});
        Label({392, 22}, Say(_("1. Send a command")), theme_.accent);
        Label({380, 508}, Say(_("2. Agree on its place in every log")), theme_.accent);
        Label({990, 508}, Say(_("3. Apply in log order")), theme_.accent);
        Label({900, 22}, Say(_("4. Return the result")), theme_.accent);
    }

    // The same with a column for each server.
    void DrawUprightArchitecture() {
        for (int column = 0; column < 3; ++column) {
            const float x = 114 + 246 * static_cast<float>(column);
            Box({{x - 112, 170}, {x + 112, 700}}, theme_.card_fill, theme_.link_color);
            Label({x - 70, 200}, "S" + std::to_string(column + 1), theme_.text, 38);
            Box({{x - 96, 230}, {x + 96, 330}}, theme_.panel_fill, theme_.text);
            Label({x, 280}, raft::ReplaceAll(Say(_("Consensus module")), " ", "\n"), theme_.text);
            Arrow({{x, 334}, {x, 420}});
            Label({x - 60, 400}, Say(_("Log")), theme_.text);
            float left = x - 105;
            for (const char* const command : {"x=1", "y=5", "x=2"}) {
                Box({{left, 426}, {left + 68, 490}}, theme_.Term(0).fill, theme_.Term(0).outline);
                Label({left + 34, 458}, command, theme_.text_on_term, 30);
                left += 71;
            }
            Arrow({{x, 494}, {x, 574}});
            Box({{x - 105, 580}, {x + 105, 684}}, theme_.panel_fill, theme_.text);
            Label({x, 612}, Say(_("State machine")), theme_.text, 30);
            Label({x, 654}, "x=2  y=5", theme_.text_muted);
            if (column == 0) continue;
            Arrow({{x - 123, 280}, {x - 148, 280}});
            Arrow({{x - 123, 280}, {x - 98, 280}});
        }
        Box({{260, 2}, {460, 68}}, theme_.panel_fill, theme_.text);
        Label({360, 35}, Say(_("Client")), theme_.text, 38);
        Arrow({{360, 70}, {360, 226}});
        Arrow({{465, 632}, {483, 632}, {483, 152}, {410, 152}, {410, 72}});
        Label({196, 112}, Say(_("1. Send a command")), theme_.accent);
        Label({360, 728}, Say(_("2. Agree on its place in every log")), theme_.accent);
        Label({360, 772}, Say(_("3. Apply in log order")), theme_.accent);
        Label({570, 112}, Say(_("4. Return the result")), theme_.accent);
    }

    // The leader's configuration over time, and who may decide alone (§6 of the Raft paper).
    void DrawJointConsensus() {
        constexpr float kStartX = 196;
        constexpr float kEndX = 1182;
        constexpr float kAxisY = 420;
        // When C_old,new is appended and committed, and then C_new.
        constexpr std::array<float, 4> kEventXs{370, 590, 810, 1030};
        for (std::size_t i = 0; i < kEventXs.size(); ++i) {
            const float x = kEventXs[i];
            Event(i, {{x, 20}, {x, kAxisY}}, {x, kAxisY}, {x, kAxisY + 40});
        }
        Arrow({{kStartX, kAxisY}, {kEndX, kAxisY}}, theme_.text);
        Label({90, kAxisY}, Say(_("Time")), theme_.text_muted);
        const auto bar = [&](float left, float right, float y, Color color, std::string_view text) {
            Phase({{left + 3, y - 52}, {right - 3, y + 52}}, color, text);
        };
        Label({90, 100}, Say(_("The leader\nuses")), theme_.text_muted);
        bar(kStartX, kEventXs[0], 100, theme_.quorum_old, "C_old");
        bar(kEventXs[0], kEventXs[2], 100, theme_.text, "C_old,new");
        bar(kEventXs[2], kEndX, 100, theme_.quorum_new, "C_new");
        Label({90, 280}, Say(_("May decide\nalone")), theme_.text_muted);
        bar(kStartX, kEventXs[1], 280, theme_.quorum_old, "C_old");
        Label({(kEventXs[1] + kEventXs[2]) / 2, 280}, Say(_("neither", "configuration")),
              theme_.accent, 44);
        bar(kEventXs[2], kEndX, 280, theme_.quorum_new, "C_new");
    }

    // The same with the time from top to bottom.
    void DrawUprightJointConsensus() {
        constexpr float kStartY = 90;
        constexpr float kEndY = 796;
        constexpr float kAxisX = 230;
        constexpr std::array<float, 4> kEventYs{210, 370, 530, 690};
        for (std::size_t i = 0; i < kEventYs.size(); ++i) {
            const float y = kEventYs[i];
            Event(i, {{kAxisX, y}, {718, y}}, {kAxisX, y}, {110, y - 22});
        }
        Arrow({{kAxisX, kStartY}, {kAxisX, kEndY}}, theme_.text);
        Label({kAxisX - 20, 56}, Say(_("Time")), theme_.text_muted);
        const auto bar = [&](float top, float bottom, float x, Color color, std::string_view text) {
            Phase({{x - 100, top + 3}, {x + 100, bottom - 3}}, color, text);
        };
        Label({370, 40}, Say(_("The leader\nuses")), theme_.text_muted);
        bar(kStartY, kEventYs[0], 370, theme_.quorum_old, "C_old");
        bar(kEventYs[0], kEventYs[2], 370, theme_.text, "C_old,new");
        bar(kEventYs[2], kEndY, 370, theme_.quorum_new, "C_new");
        Label({600, 40}, Say(_("May decide\nalone")), theme_.text_muted);
        bar(kStartY, kEventYs[1], 600, theme_.quorum_old, "C_old");
        Label({600, (kEventYs[1] + kEventYs[2]) / 2}, Say(_("neither", "configuration")),
              theme_.accent, 44);
        bar(kEventYs[2], kEndY, 600, theme_.quorum_new, "C_new");
    }

  private:
    [[nodiscard]] Vec2 At(Vec2 point) const { return origin_ + point * scale_; }
    [[nodiscard]] const char* Say(const MsgId& text) const { return text.In(language_); }

    // `text` may have several lines.
    void Label(Vec2 center, std::string_view text, Color color, float font_size = 33) {
        center.y -= static_cast<float>(std::ranges::count(text, '\n')) * font_size / 2;
        for (const std::string_view line : raft::SplitAt(text, '\n')) {
            DrawWithSubscripts(canvas_, At(center), line,
                               {color, font_size * scale_, FontKind::kSemiBold, Align::kCenter});
            center.y += font_size;
        }
    }

    void Box(const Rect& rect, Color fill, Color outline) {
        FramedRect(canvas_, {At(rect.min), At(rect.max)}, 10 * scale_, fill, {outline, 2 * scale_});
    }

    // Marks event `index` of joint consensus with a dashed line across `span`, a dot and a label.
    void Event(std::size_t index, const Rect& span, Vec2 dot, Vec2 label) {
        canvas_.Line(At(span.min), At(span.max),
                     {theme_.text_muted, 2 * scale_, 6 * scale_, 6 * scale_});
        canvas_.Disc(At(dot), 9 * scale_, theme_.text);
        Label(label, index < 2 ? "C_old,new" : "C_new", theme_.text, 40);
        Label(label + Vec2{0, 44}, Say(index % 2 == 0 ? _("is appended") : _("is committed")),
              theme_.text);
    }

    // Draws a labeled bar for a period of one configuration.
    void Phase(const Rect& rect, Color color, std::string_view text) {
        Box(rect, theme_.panel_fill, color);
        Box(rect, color.WithAlpha(0.14F), color);
        Label(rect.center(), text, color, 52);
    }

    // REQUIRES: at least two points.
    void Arrow(std::initializer_list<Vec2> path, std::optional<Color> color = {}) {
        const float head_length = 18 * scale_;
        std::vector<Vec2> points;
        for (const Vec2 point : path) points.push_back(At(point));
        const Vec2 tip = points.back();
        const Vec2 bend = points[points.size() - 2];
        // End the line inside the head, so that the tip stays sharp.
        points.back() = Lerp(tip, bend, head_length / 2 / std::max(Distance(tip, bend), 1.0F));
        canvas_.Polyline(points, {color.value_or(theme_.accent), 4 * scale_});
        DrawArrowHead(canvas_, bend, tip, head_length, 0.5F, color.value_or(theme_.accent));
    }

    const Theme& theme_;
    Canvas& canvas_;
    const Language language_;
    const float scale_;
    const Vec2 origin_;
};

}  // namespace

bool IsSlideDiagram(std::string_view view_id) {
    using Kind = raft::sim::SlideTitle::View;
    return view_id == NameOf(Kind::kArchitecture) || view_id == NameOf(Kind::kJointConsensus);
}

void DrawSlideDiagram(const Theme& theme, Canvas& canvas, std::string_view view_id,
                      Language language, const Rect& area) {
    const bool is_upright = area.height() > 0.8F * area.width();
    SlideDiagram diagram(theme, canvas, language, area,
                         is_upright ? kUprightDiagramSize : kWideDiagramSize);
    if (view_id == NameOf(raft::sim::SlideTitle::View::kArchitecture)) {
        is_upright ? diagram.DrawUprightArchitecture() : diagram.DrawArchitecture();
    } else {
        is_upright ? diagram.DrawUprightJointConsensus() : diagram.DrawJointConsensus();
    }
}

}  // namespace render::views
