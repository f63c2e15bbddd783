// Finds the script that a name stands for.

#include "app/core/workspace/open_script.h"

#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "app/core/workspace/run_links.h"
#include "app/os/files.h"
#include "raft/base/text.h"

namespace app::core {

OpenedScript OpenScript(const std::string& source) {
    std::error_code error;
    // A folder such as "1" may hold the slides of that lesson.
    if (std::filesystem::exists(source, error) &&
        !(std::filesystem::is_directory(source, error) && ScenarioIdOf(source) != source)) {
        const auto text = ReadScriptFile(source);
        if (!text.ok()) return Error{text.error()};
        OpenedScript opened = OpenScriptText(source, text.value());
        LoadedScript* const script = ReadablePartOf(opened);
        if (script != nullptr && std::filesystem::is_regular_file(source, error))
            script->file_path = ResolvePath(source);
        return opened;
    }
    if (IsLink(source)) {
        auto linked = ScriptFromLink(source);
        if (!linked.ok()) return Error{linked.error()};
        return std::move(linked.value());
    }
    auto builtin = LoadBuiltin(source);
    if (builtin.ok()) return std::move(builtin.value());
#ifdef __EMSCRIPTEN__  // The web app has no shell, and no files to open by name.
    return Error{builtin.error()};
#else
    return Error{raft::FormatText(_("there is no file or scenario \"{source}\"{hint}; run "
                                    "\"raftarium list\" to see all scenarios"),
                                  {{"source", source}, {"hint", NearestScenarioTo(source)}})};
#endif
}

OpenedScript OpenChosenScript(const std::string& source) {
    const auto builtin_text = FindScenario(source);
    return builtin_text ? OpenScriptText(source, *builtin_text) : OpenScript(source);
}

Result<LoadedScript> LoadScript(const std::string& source) {
    OpenedScript opened = OpenScript(source);
    if (auto* loaded = std::get_if<LoadedScript>(&opened)) return std::move(*loaded);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    return Error{std::get<DamagedScript>(opened).error};
}

Result<LoadedScript> DownloadedScript(const std::string& url, const Downloads& downloads) {
    const auto download = downloads.find(url);
    if (download == downloads.end()) return ScriptOf(Link{.script_url = url});  // That says why.
    const Result<std::string>& text = download->second;
    return text.ok() ? LoadScriptText(url, text.value()) : Error{text.error()};
}

}  // namespace app::core
