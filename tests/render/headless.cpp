// Implements `HeadlessScreen`. There is no rendering backend; textures are discarded.
#include "tests/render/headless.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstring>

#include "raft/explain/events/event_rank.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/script/script.h"
#include "render/actions/actions.h"
#include "render/picture/ring/ring_scene.h"
#include "render/screen/screen.h"
#include "render/widgets/theme.h"
#include "tests/screen/digest.h"
#include "tests/screen/frame_text.h"

namespace render::views {

HeadlessScreen::HeadlessScreen(Vec2 size) : size_(size), backend_(size.x, size.y) {}

// Removes the intents that have only changed the screen.
static void ApplyUiIntents(HeadlessScreen& screen, std::vector<Intent>& intents) {
    std::erase_if(intents, [&](const Intent& intent) {
        if (const auto* const change = std::get_if<UiIntent>(&intent)) screen.Apply(*change);
        return intent.Is<OpenScreen>() ||
               (intent.Is<Return>() && CloseScreenIn(screen.app_state.places));
    });
}

void HeadlessScreen::Open(Screen screen) {
    ui.dialogs.clear();
    Apply(OpenScreen{screen});
}

void HeadlessScreen::Play(std::string_view script) {
    const auto parsed = raft::sim::ParseScript(script);
    REQUIRE(std::holds_alternative<raft::sim::Script>(parsed));
    for (const auto& line : std::get<raft::sim::Script>(parsed).lines) {
        const auto status = history.Do(line.command);
        REQUIRE_MESSAGE(status.ok(), line.text);
        recent_events.Add(history.cluster().events());
        history.ClearEvents();
    }
    app_state.focused_event =
        recent_events.Find(raft::explain::FocusOf(app_state.find_event, history.cluster(), true));
}

void HeadlessScreen::TellStep(raft::sim::StepSize size) {
    raft::explain::BranchMilestones milestones;
    milestones.Update(history, recent_events);
    step = DescribeStep(history.cluster(), size, app_state.find_event, milestones.past());
    app_state.step = &step;
    app_state.step_size = size;
    app_state.focused_event = recent_events.Find(step.event);
}

std::vector<Intent> HeadlessScreen::Frame() {
    ImGui::GetIO().DeltaTime = 1.0F / 28;  // A slow machine.
    ImGui::NewFrame();
    const Theme theme = MakeTheme(ui.settings.theme, ui.scale);
    ApplyStyle(theme);
    analyses.Advance(ui, app_state.places);
    app_state.analyses = analyses.jobs();
    std::vector<Intent> intents = DrawScreen({theme, fonts}, app_state, ui);
    ImGui::Render();
    NullBackend::AcknowledgeTextures();
    std::erase_if(intents, [&](const Intent& intent) {
        const auto* const request = std::get_if<AnalysisIntent>(&intent);
        if (request != nullptr) analyses.Apply(*request);
        return request != nullptr;
    });
    app_state.analyses = analyses.jobs();
    ApplyUiIntents(*this, intents);
    return intents;
}

void HeadlessScreen::Draw(const std::function<void(const View&)>& draw) {
    std::vector<Intent> intents;
    draw({{MakeTheme(ui.settings.theme, ui.scale), {}},
          history.cluster(),
          app_state,
          raft::explain::Translator(ui.settings.language, ui.settings.uses_classroom_names),
          ui,
          intents});
}

void HeadlessScreen::DrawOn(Canvas& paper, const std::function<void(const View&)>& draw) {
    // A window needs one frame to learn its size.
    for (Canvas* const there : {static_cast<Canvas*>(nullptr), &paper}) {
        ImGui::GetIO().DeltaTime = 1.0F / 28;
        ImGui::NewFrame();
        Draw([&](const View& view) {
            View figure = view;
            figure.export_canvas = there;
            draw(figure);
        });
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
    }
}

void HeadlessScreen::Append(std::vector<Intent>& all, int frames) {
    for (int i = 0; i < frames; ++i) {
        for (const Intent& intent : Frame()) all.push_back(intent);
    }
}

void HeadlessScreen::MoveTo(Vec2 p) {
    ImGui::GetIO().AddMousePosEvent(p.x, p.y);
}

std::vector<Intent> HeadlessScreen::Click(Vec2 p, int button) {
    std::vector<Intent> all;
    PauseBetweenClicks();
    MoveTo(p);
    Append(all, 1);
    // Down and up before the next frame: ImGui's queue spreads them over two.
    ImGui::GetIO().AddMouseButtonEvent(button, true);
    ImGui::GetIO().AddMouseButtonEvent(button, false);
    Append(all, 3);
    return all;
}

std::vector<Intent> HeadlessScreen::Drag(Vec2 from, Vec2 to) {
    std::vector<Intent> all;
    PauseBetweenClicks();
    MoveTo(from);
    Append(all, 1);
    ImGui::GetIO().AddMouseButtonEvent(0, true);
    Append(all, 1);
    for (const float share : {0.3F, 0.6F, 1.0F}) {
        MoveTo(Lerp(from, to, share));
        Append(all, 1);
    }
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    Append(all, 2);
    return all;
}

std::vector<Intent> HeadlessScreen::Press(ImGuiKey key, bool shift, bool ctrl) {
    ImGuiIO& io = ImGui::GetIO();
    std::vector<Intent> all;
    io.AddKeyEvent(ImGuiMod_Shift, shift);
    io.AddKeyEvent(ImGuiMod_Ctrl, ctrl);
    io.AddKeyEvent(key, true);
    io.AddKeyEvent(key, false);
    io.AddKeyEvent(ImGuiMod_Shift, false);
    io.AddKeyEvent(ImGuiMod_Ctrl, false);
    Append(all, 6);
    return all;
}

std::vector<Intent> HeadlessScreen::Type(const char* text) {
    std::vector<Intent> all;
    ImGui::GetIO().AddInputCharactersUTF8(text);
    Append(all, 2);
    return all;
}

std::vector<Intent> HeadlessScreen::Run(std::string_view title) {
    const auto row = std::ranges::find_if(
        Actions(), [&](const ActionSpec& one) { return one.title.english() == title; });
    REQUIRE(row != Actions().end());
    std::vector<Intent> all;
    Draw([&](const View& view) {
        Perform(view, *row);
        all = view.intents;
    });
    ApplyUiIntents(*this, all);
    Append(all, 2);
    return all;
}

RingLayout HeadlessScreen::Ring() {
    const bool reduced_motion = std::exchange(ui.settings.reduced_motion, true);
    Frame();
    ui.settings.reduced_motion = reduced_motion;
    return LastRingLayout(ui.script_view_state);
}

bool HeadlessScreen::ShowsText(std::string_view text) const {
    return ShowsTextIn({{0, 0}, size_}, text);
}

bool HeadlessScreen::ShowsTextOnStage(std::string_view text) const {
    return ShowsTextIn(Layout().main_view, text);
}

bool HeadlessScreen::ShowsTextIn(const Rect& area, std::string_view text) {
    std::string said;
    for (const app::DrawnWord& word : app::ReadFrameText().words) {
        if (area.Contains(word.box.center())) said += word.text;
    }
    const auto without_blanks = [](std::string_view all) {
        std::string rest(all);
        std::erase(rest, ' ');
        return rest;
    };
    return without_blanks(said).find(without_blanks(text)) != std::string::npos;
}

std::uint64_t HeadlessScreen::FrameHash() const {
    Digest digest;
    for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists)
        digest.Add(list->VtxBuffer.Data, static_cast<std::size_t>(list->VtxBuffer.size_in_bytes()));
    return digest.value();
}

int HeadlessScreen::Vertices() const {
    return ImGui::GetDrawData()->TotalVtxCount;
}

}  // namespace render::views
