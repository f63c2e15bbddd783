// Prints the options of an export as a command line, and the text that includes its file.

#include "render/state/export_options.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "raft/base/text.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/types/print.h"
#include "render/state/app_state.h"
#include "render/state/ui_state.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

// Returns " FLAG A,B", or "" if there are no items.
template <class Item, class Print>
std::string ListFlag(const char* flag, const std::vector<Item>& items, Print print) {
    std::string text;
    for (const Item& item : items)
        text += (text.empty() ? std::string(" ") + flag + " " : ",") + print(item);
    return text;
}

// The same for a time. REQUIRES: it is absolute.
std::string TimeFlag(const char* flag, const std::optional<TimeSpec>& time) {
    return time ? std::string(" ") + flag + " " + raft::sim::PrintDuration(time->offset) : "";
}

std::string FigureFlags(const FigureOptions& figure) {
    const auto part_name = [](raft::sim::ScreenPart part) { return NameOf(part); };
    const auto view_id = [](ViewKind view) { return RowOf(view).id; };
    std::string text = ListFlag("--figure", figure.views, view_id) + " --at bookmarks";
    text += TimeFlag("--from", figure.range_start) + TimeFlag("--to", figure.range_end);
    text += ListFlag("--with", figure.added_parts, part_name);
    text += ListFlag("--without", figure.hidden_parts, part_name);
    if (figure.hides_messages) text += " --no-messages";
    if (figure.lists_fields) text += " --fields";
    if (figure.shows_focus) text += " --focus";
    text += " --width " + ShortDecimal(figure.width_mm) + "mm";
    if (figure.use_serif_font) text += " --font serif";
    return text;
}

std::string VideoFlags(const ExportOptions& options, const VideoOptions& video) {
    std::string text = TimeFlag("--from", video.range_start) + TimeFlag("--to", video.range_end);
    if (video.speed) text += " --speed play";
    if (video.target_duration)
        text += " --length " + raft::sim::PrintDuration(*video.target_duration);
    text +=
        " --size " + std::to_string(options.size.width) + "x" + std::to_string(options.size.height);
    if (options.main_view) text += std::string(" --main-view ") + RowOf(*options.main_view).id;
    if (options.dock_view) text += std::string(" --view ") + RowOf(*options.dock_view).id;
    if (options.main_view_only) text += " --alone";
    if (std::ranges::count(options.panel_switches, PanelSwitch{&UiState::caption_open, false}) > 0)
        text += " --panel caption=off";
    return text;
}

}  // namespace

std::string ShortDecimal(double number) {
    std::string text = std::to_string(number);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) text.pop_back();
    return text;
}

std::optional<VideoFormat> VideoFormatOf(std::string_view path) {
    if (path.ends_with(".gif")) return VideoFormat::kGif;
    if (path.ends_with(".mp4")) return VideoFormat::kMp4;
    if (path.ends_with(".webm")) return VideoFormat::kWebm;
    return std::nullopt;
}

std::string FileArgument(std::string_view path) {
    std::string name = WithoutFolder(path);
    if (name.starts_with('-')) name.insert(0, "./");
    const auto is_plain = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.' || c == '/';
    };
    if (std::ranges::all_of(name, is_plain)) return name;
    std::string quoted = "'";
    for (const char c : name) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

std::string RenderCommandOf(const ExportOptions& options, std::string_view script_path) {
    return "raftarium render " + FileArgument(script_path) + " -o " +
           FileArgument(options.output_path) + RenderFlagsOf(options);
}

std::string RenderFlagsOf(const ExportOptions& options) {
    std::string text;
    if (options.figure) text += FigureFlags(*options.figure);
    if (options.video) text += VideoFlags(options, *options.video);
    if (options.selection.kind == TargetKind::kServer)
        text += " --select S" + std::to_string(options.selection.id + 1);
    if (options.selection.kind == TargetKind::kMessage)
        text += " --select '#" + std::to_string(options.selection.id) + "'";
    text += ListFlag("--positions", options.server_positions, [](Vec2 at) {
        return ShortDecimal(static_cast<double>(at.x)) + ":" +
               ShortDecimal(static_cast<double>(at.y));
    });
    if (options.theme != ThemeKind::kLight) text.append(" --theme ").append(NameOf(options.theme));
    if (options.language != Language::kEnglish)
        text.append(" --lang ").append(raft::CodeOf(options.language));
    return text;
}

std::string LatexIncluding(std::string_view path, double width_mm) {
    // A figure that is narrower than any column would be enlarged, and its text with it.
    constexpr double kColumnWidthMinMm = 75;
    const std::string width =
        width_mm < kColumnWidthMinMm ? ShortDecimal(width_mm) + "mm" : "\\linewidth";
    return "\\includegraphics[width=" + width + "]{" + std::string(path) + "}";
}

std::string MarkdownIncluding(std::string_view path, std::string_view alt_text) {
    std::string text = "![";
    for (const char c : alt_text) {
        if (c == '[' || c == ']' || c == '\\') text += '\\';
        text += c;
    }
    const bool needs_brackets = path.find_first_of(" ()") != std::string_view::npos;
    return text + "](" + (needs_brackets ? "<" + std::string(path) + ">" : std::string(path)) + ")";
}

std::string WithoutFolder(std::string_view path) {
    return std::filesystem::path(path).filename().string();
}

std::string DownloadName(std::string_view typed_name) {
    return raft::ReplaceAll(std::string(raft::Trim(typed_name, "./")), "/", "-");
}

}  // namespace render::views
