// Chooses and checks the paths of exported files.

#include "app/core/storage/export_paths.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "app/os/files.h"
#include "app/os/system.h"
#include "raft/base/text.h"
#include "render/state/export_options.h"

namespace app::core {

namespace files = std::filesystem;

std::string ExportFolder() {
    std::error_code error;
    std::string current_folder = files::current_path(error).string();
    if (!error && IsWritable(current_folder)) return current_folder;
    const std::string home = HomeFolder();
    return home.empty() ? current_folder : home;
}

std::string WithHomeExpanded(const std::string& typed_path) {
    if (typed_path != "~" && !typed_path.starts_with("~/")) return typed_path;
    return HomeFolder() + typed_path.substr(1);
}

std::string FullPath(const std::string& typed_path, const std::string& extension) {
#ifdef __EMSCRIPTEN__
    const std::string folder = ExportFolder() + "/";
    const std::string name = typed_path.substr(typed_path.starts_with(folder) ? folder.size() : 0);
    files::path path = render::views::DownloadName(name);
#else
    files::path path = WithHomeExpanded(typed_path);
#endif
    if (!path.has_root_path()) path = files::path(ExportFolder()) / path;
    std::string full = (ResolvePath(path.parent_path().string()) / path.filename()).string();
    return full.ends_with(extension) ? full : full + extension;
}

namespace {

// Makes a portable file name: "A leader: crash!" becomes "a-leader-crash".
std::string FileNameOf(const std::string& title) {
    constexpr std::size_t kLengthMax = 40;
    std::string name;
    for (const char c : title) {
        const bool is_lower_or_digit = (c >= 'a' && c <= 'z') || raft::IsDigit(c);
        const bool is_upper = c >= 'A' && c <= 'Z';
        if (is_lower_or_digit) name += c;
        if (is_upper) name += static_cast<char>(c - 'A' + 'a');
        if (!is_lower_or_digit && !is_upper && !name.empty() && name.back() != '-') name += '-';
    }
    // A long title is cut between two words, if it has any.
    if (name.size() > kLengthMax) name.resize(std::min(name.rfind('-', kLengthMax), kLengthMax));
    while (!name.empty() && name.back() == '-') name.pop_back();
    return name.empty() ? "run" : name;
}

}  // namespace

std::string UnusedPath(const std::string& title, const std::string& folder,
                       const std::string& extension) {
    const files::path stem = files::path(folder) / ("raftarium-" + FileNameOf(title) + "-");
    std::error_code error;
    for (int number = 1;; ++number) {
        const std::string path = stem.string() + std::to_string(number);
        const auto exists = [&](const std::string& ending) {
            return files::exists(path + ending, error);
        };
        // The export dialog uses the name proposed for ".svg" for any format.
        constexpr const char* kExportExtensions[] = {".pdf", ".png", ".gif", ".mp4", ".pptx"};
        const bool taken = exists(extension) || exists(".raft") ||
                           (extension == ".svg" && std::ranges::any_of(kExportExtensions, exists));
        if (!taken) return path + extension;
    }
}

Result<Done> CheckSafeToOverwrite(const std::string& path,
                                  const std::vector<std::string>& input_paths,
                                  const std::string& example_name, std::string_view bytes) {
    constexpr std::size_t kSignatureBytes = 8;  // Leading bytes compared to tell file types apart.
    std::error_code error;
    const std::string old_head = IsStandardOutput(path) ? "" : ReadFileHead(path);
    if (old_head.empty()) return Done{};
    const auto refuse = [&](const raft::MsgId& message) {
        return Error{raft::FormatText(message, {{"path", path}, {"example", example_name}})};
    };
    for (const std::string& input_path : input_paths) {
        if (!files::equivalent(input_path, path, error)) continue;
        return refuse(
            _("{path} is an input file and was not overwritten; choose another name, such as "
              "{example}"));
    }
    const bool same_extension =
        raft::EqualsIgnoreCase(files::canonical(path, error).extension().string(),
                               files::path(example_name).extension().string());
    if (same_extension || old_head.substr(0, kSignatureBytes) == bytes.substr(0, kSignatureBytes))
        return Done{};
    return refuse(
        _("{path} is a different type of file and was not overwritten; choose another name, such "
          "as {example}"));
}

}  // namespace app::core
