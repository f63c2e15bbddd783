// The dialog that edits a stopped server's persistent state: its term, vote and log.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/manual_commands.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/views.h"

namespace render::views {

namespace {

namespace sim = raft::sim;

constexpr float kEditWide = 620;
constexpr float kEditRow = 30;
constexpr float kEditLabel = 92;
constexpr float kEditCell = 52;

// The dialog's input. The text buffers are NUL-terminated.
struct EditState {
    std::optional<Slot> server{};  // The server whose disk was loaded into the fields.
    std::array<char, 21> term{};
    std::size_t vote = 0;  // A server number, or 0 for no vote.
    std::array<char, 4096> log{};
    bool needs_focus = false;  // The first field should take focus.
};

// ---- Conversions: disk to fields, and fields to a command ----

std::size_t VoteOn(const raft::DiskState& disk) {
    return disk.hard.vote ? raft::Number(*disk.hard.vote) : 0;
}

// Formats the log in `edit` syntax, such as "1:x=1 2:noop", truncated to fit the field.
std::string LogOn(const raft::DiskState& disk) {
    constexpr std::size_t kLogMax = std::tuple_size_v<decltype(EditState::log)> - 1;
    sim::Edit edit{.server = raft::NodeId{1}, .has_log = true};
    for (raft::Index index = disk.log.first_index(); index <= disk.log.last_index(); ++index) {
        edit.log.push_back(disk.log.At(index));
    }
    std::string text = sim::Print(edit);
    const std::size_t begin = text.find('[') + 1;
    text = text.substr(begin, text.size() - 1 - begin);
    return text.size() <= kLogMax ? text : text.substr(0, text.rfind(' ', kLogMax));
}

// Returns an `edit` command with only the changed fields; empty if nothing changed.
std::string EditText(const sim::Server& server, const EditState& state) {
    const raft::DiskState& disk = server.disk().durable();
    std::string parts;
    const std::string term(raft::Trim(state.term.data()));
    const std::string log(raft::Trim(state.log.data()));
    if (term != std::to_string(disk.hard.term)) parts += " term " + term;
    if (state.vote != VoteOn(disk)) {
        parts += state.vote == 0 ? " vote none" : " vote S" + std::to_string(state.vote);
    }
    if (log != LogOn(disk)) parts += " log [" + log + "]";
    return parts.empty() ? parts : "edit " + raft::PrintServer(server.id()) + parts;
}

// Parses the log field. Returns no entries on a syntax error.
std::vector<raft::Entry> TypedEntries(const EditState& state) {
    const auto parsed = sim::ParseLine("edit S1 log [" + std::string(state.log.data()) + "]");
    const auto* command = parsed ? std::get_if<sim::Command>(&*parsed) : nullptr;
    const auto* edit = command == nullptr ? nullptr : command->As<sim::Edit>();
    return edit == nullptr ? std::vector<raft::Entry>{} : edit->log;
}

// The line above the buttons: the resulting command, an error, or instructions.
struct Verdict {
    std::string text{};
    FontKind font = FontKind::kRegular;
    Color ink{};
    std::optional<sim::Command> command{};  // Set if the edit is valid.
};

// A running server must be paused before it is edited.
bool HasToPause(const sim::Server& server) {
    return server.up() && !server.paused();
}

Verdict Judge(const View& view, const sim::Server& server, const std::string& text) {
    const Theme& theme = view.theme;
    const Translator& translator = view.translator;
    const auto servers = static_cast<std::uint32_t>(view.cluster.servers().size());
    const auto parsed = sim::ParseLine(text, {.servers = servers});
    if (!parsed) {
        return {translator.Say(_(
                    "No changes yet. Write each log entry as term:command, such as 1:x=1 2:noop.")),
                FontKind::kRegular, theme.ink_soft};
    }
    if (const auto* error = std::get_if<sim::SyntaxError>(&*parsed)) {
        return {translator.Say(error->error), FontKind::kRegular, theme.alarm};
    }
    const auto& command = std::get<sim::Command>(*parsed);
    // Validate by trying the command on a copy of the cluster.
    sim::Cluster tried = view.cluster;
    tried.SetRecording(false);
    const sim::Pause pause{server.id()};
    if (HasToPause(server)) tried.Do(pause);
    if (const auto status = tried.Do(command); !status.ok()) {
        return {translator.Say(status.error()), FontKind::kRegular, theme.alarm};
    }
    const std::string before = HasToPause(server) ? sim::Print(pause) + "; " : "";
    return {before + text, FontKind::kMono, theme.ink, command};
}

// ---- The dialog ----

void DrawEditLabel(const View& view, const MsgId& text, Vec2 at) {
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(canvas, at, view.Say(text),
                   {view.theme.ink_soft, view.theme.type.small, FontKind::kSemiBold},
                   kEditLabel * view.theme.scale);
}

// Draws a button for each possible vote, wrapping as needed. Returns the bottom y.
float DrawEditVotes(const View& view, std::size_t& vote, const Rect& bounds) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float height = (kEditRow - 4) * theme.scale;
    Vec2 at = bounds.min;
    for (std::size_t number = 0; number <= view.cluster.servers().size(); ++number) {
        const std::string name = number == 0 ? view.translator.Say(_("nobody"))
                                             : view.translator.Server(NodeAt(number - 1));
        const TextStyle style{theme.ink, theme.type.small, FontKind::kSemiBold};
        const float width =
            std::max(canvas.MeasureText(name, style).x + theme.space.large, 38 * theme.scale);
        if (at.x + width > bounds.max.x && at.x > bounds.min.x) {
            at = {bounds.min.x, at.y + height + theme.space.tight};
        }
        const std::string id = "###vote-" + std::to_string(number);
        const bool on = vote == number;
        if (TextButton(view, id.c_str(), name, {at, at + Vec2{width, height}}, {.on = on})) {
            vote = number;
        }
        at.x += width + theme.space.tight;
    }
    return at.y + height;
}

void DrawEditCells(const View& view, const std::vector<raft::Entry>& entries, const Rect& bounds) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float pitch = kEditCell * theme.scale;
    const auto fit = static_cast<std::size_t>(std::max(bounds.width() / pitch, 1.0F));
    // Show the last entries, where the user is typing.
    const std::size_t first = entries.size() > fit ? entries.size() - fit + 1 : 0;
    Vec2 at = bounds.min;
    if (first > 0) {
        canvas.Text({at.x + pitch - theme.space.small, bounds.center().y},
                    "+" + std::to_string(first),
                    {theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kRight});
        at.x += pitch;
    }
    for (std::size_t i = first; i < entries.size(); ++i) {
        const TermHue& hue = theme.Term(HueOf(entries[i].term));
        const Rect box{at, {at.x + pitch - theme.space.tight, bounds.max.y}};
        canvas.FillRect(box, theme.radius_small, hue.fill);
        canvas.StrokeRect(box, theme.radius_small, {hue.rim, theme.thin});
        const auto line = [&](float share, const std::string& text, float size, FontKind font) {
            const TextStyle style{theme.ink_on_term, size, font, Align::kCenter};
            canvas.Text({box.center().x, box.min.y + box.height() * share},
                        Ellipsize(canvas, text, style, box.width() - theme.space.tight), style);
        };
        line(0.34F, sim::PrintEntryContent(entries[i]), theme.type.small, FontKind::kSemiBold);
        line(0.74F, "t" + std::to_string(entries[i].term), theme.type.tiny, FontKind::kRegular);
        at.x += pitch;
    }
}

// Returns false if the dialog should close.
bool DrawEditButtons(const View& view, const sim::Server& server,
                     const std::optional<sim::Command>& command, const Rect& row, bool entered) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{theme.ink, theme.type.small, FontKind::kSemiBold};
    const char* apply = view.Say(_("Apply"));
    const char* cancel = view.Say(_("Cancel"));
    const float width = canvas.MeasureText(apply, style).x + 2 * theme.space.large;
    const Rect right{{row.max.x - width, row.min.y}, row.max};
    const float other = canvas.MeasureText(cancel, style).x + 2 * theme.space.large;
    const Rect left{{right.min.x - theme.space.small - other, row.min.y},
                    {right.min.x - theme.space.small, row.max.y}};
    const bool ready = command.has_value();
    const bool done =
        TextButton(view, "###edit-apply", apply, right, {.primary = ready, .enabled = ready});
    if (ready && (done || entered)) {
        if (HasToPause(server)) view.Do(sim::Pause{server.id()});
        view.Do(*command);
        return false;
    }
    return !TextButton(view, "###edit-cancel", cancel, left);
}

// Draws the three fields from `at` downwards and returns the bottom y. Sets `entered` on Enter.
float DrawEditFields(const View& view, EditState& state, Vec2 at, float width, bool& entered) {
    const Theme& theme = view.theme;
    const float s = theme.scale;
    const float row = kEditRow * s;
    const float left = at.x + kEditLabel * s;
    const float right = at.x + width;
    const auto field = [&](float field_width) -> Rect {
        return {{left, at.y}, {std::min(left + field_width, right), at.y + row - 4 * s}};
    };
    DrawEditLabel(view, _("Term"), {at.x, field(0).center().y});
    if (std::exchange(state.needs_focus, false)) ImGui::SetKeyboardFocusHere();
    entered = TextField(view, "###edit-term", field(120 * s), state.term, FontKind::kMono);
    at.y += row + theme.space.tight;
    DrawEditLabel(view, _("Vote"), {at.x, field(0).center().y});
    at.y = DrawEditVotes(view, state.vote, {{left, at.y}, {right, at.y}}) + theme.space.small;
    DrawEditLabel(view, _("Log"), {at.x, field(0).center().y});
    entered = TextField(view, "###edit-log", field(width), state.log, FontKind::kMono) || entered;
    return at.y + (row + theme.space.tight);
}

void BeginEditing(const raft::DiskState& disk, Slot server, EditState& state) {
    if (state.server == server) return;
    state = {.server = server, .vote = VoteOn(disk), .needs_focus = true};
    SetFieldText(state.term, std::to_string(disk.hard.term));
    SetFieldText(state.log, LogOn(disk));
}

std::string AboutEditing(const sim::Server& server, const Translator& translator) {
    const raft::DiskState& disk = server.disk().durable();
    const MsgId runs =
        _("The server will be paused first. It loses all volatile state: its role, its "
          "commitIndex, and anything not yet written or sent.");
    std::string about = translator.Say(
        HasToPause(server)
            ? runs
            : _("The server is not running and will stay that way. It loses all volatile state: "
                "its role, its commitIndex, and anything not yet written or sent."));
    if (disk.log.base().index == 0) return about;
    return about + translator.Say(_(" The log starts after the snapshot, at index {n}."),
                                  {{"n", std::to_string(disk.log.first_index())}});
}

}  // namespace

void DrawEditDiskDialog(const View& view, Vec2 screen) {
    EditState& state = view.ViewState<EditState>();
    const auto close = [&] {
        view.ui.editing.reset();
        state.server.reset();
    };
    const Slot slot = view.ui.editing.value_or(kOutside);
    const sim::Server* server = ServerAt(view.cluster, {TargetKind::kServer, slot, 0});
    if (server == nullptr) return close();
    const Theme& theme = view.theme;
    const float s = theme.scale;
    const raft::DiskState& disk = server->disk().durable();
    BeginEditing(disk, slot, state);
    const Verdict verdict = Judge(view, *server, EditText(*server, state));
    const std::vector<raft::Entry> entries = TypedEntries(state);

    const float margin = theme.space.medium;
    const float width = std::min(kEditWide * s, screen.x - 2 * margin);
    const float inner = width - 2 * theme.space.large;
    const std::string text = AboutEditing(*server, view.translator);
    const float about = WrappedHeight(view, text, FontKind::kRegular, theme.type.small, inner);
    const float message_height = std::max(
        WrappedHeight(view, verdict.text, verdict.font, theme.type.small, inner), theme.type.small);
    const float votes = std::ceil(static_cast<float>(view.cluster.servers().size() + 1) * 56 * s /
                                  std::max(inner - kEditLabel * s, 1.0F));
    const float height = 2 * theme.space.large + theme.type.title + theme.space.medium + about +
                         (4 + votes) * kEditRow * s + 52 * s + message_height +
                         4 * theme.space.medium;
    const Vec2 size{width, std::min(height, screen.y - 2 * margin)};
    if (!BeginDialog(view, "###edit-sheet", screen * 0.5F, {0.5F, 0.5F}, size)) close();
    const std::string name = view.translator.Server(server->id());
    Vec2 at = DrawDialogTitle(
        view, view.translator.Say(_("Edit the persistent state of {server}"), {{"server", name}}));
    DrawWrappedText(view, at, text, FontKind::kRegular, theme.type.small, theme.ink_soft, inner);
    at.y += about + theme.space.medium;
    bool entered = false;
    at.y = DrawEditFields(view, state, at, inner, entered);
    const float right = at.x + inner;
    DrawEditCells(view, entries, {{at.x + kEditLabel * s, at.y}, {right, at.y + 42 * s}});
    at.y += 42 * s + theme.space.medium;
    DrawWrappedText(view, at, verdict.text, verdict.font, theme.type.small, verdict.ink, inner);
    const float foot = ImGui::GetWindowPos().y + size.y - theme.space.large;
    const Rect buttons{{at.x, foot - kEditRow * s}, {right, foot}};
    if (!DrawEditButtons(view, *server, verdict.command, buttons, entered)) close();
    // Handle Escape here, because the global key handler ignores it while a field has focus.
    if (DialogCloseButton(view) || (EscapePressed() && !ImGui::IsWindowAppearing())) close();
    EndDialog();
}

}  // namespace render::views
