// Decodes input files, and passes those of a JSON trace to its reader.
#include "app/core/scripts/input_files.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "app/core/scripts/scenarios.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/json_trace/trace_reader.h"
#include "raft/json_trace/trace_replay.h"

namespace app::core {

namespace {

namespace json_trace = raft::json_trace;

// Returns the name by which lines of `path` are cited: without the folder that all `paths` share.
std::string CitedName(const std::string& path, const std::vector<std::string>& paths) {
    constexpr std::size_t kNameBytesMax = 200;
    if (path == kStandardInput) return "stdin";
    std::string_view shared = path;
    for (const std::string& other : paths)
        shared = {shared.begin(), std::ranges::mismatch(shared, other).in1};
    return json_trace::PrintableLine(path.substr(shared.find_last_of(kPathSeparators) + 1),
                                     kNameBytesMax);
}

// Returns the decoded contents of a file. If it is a trace that is too large to hold in memory,
// feeds all of it to `reader` instead, and returns nullopt.
Result<std::optional<std::string>> ReadOrStream(const std::string& path,
                                                json_trace::TraceReader& reader) {
    std::string text;
    bool is_streamed = false;
    const auto read = ReadInChunks(path, [&](std::string_view bytes) {
        text += bytes;
        if (!is_streamed && text.size() <= kInputBytesMax) return true;
        is_streamed = is_streamed || json_trace::LooksLikeTrace(text);
        if (is_streamed) reader.Feed(std::exchange(text, {}));
        return is_streamed;
    });
    if (!read.ok()) return Error{read.error()};
    if (text.size() > kInputBytesMax) return TooLargeError(path);
    return is_streamed ? std::nullopt : std::optional(DecodeByBom(std::move(text)));
}

Result<Input> ScriptInput(const std::string& path, std::string text) {
    if (text.empty()) {
        return Error{
            raft::FormatText(_("{path} is empty; expected a script with one command per line"),
                             {{"path", ShownPath(path)}})};
    }
    // With the line ends of an old Mac, one comment would swallow the whole script.
    if (!raft::HasSubstring(raft::Trim(text), "\n")) std::ranges::replace(text, '\r', '\n');
    if (const std::size_t line = FirstNonTextLine(text)) {
        return Error{raft::FormatText(
            raft::FindInvalidUtf8(text)
                ? _("{path}: line {line} is not UTF-8 text; if this is a script, save it as UTF-8")
                : _("{path}: line {line} has a control character; remove it, or save the script as "
                    "UTF-8"),
            {{"path", ShownPath(path)}, {"line", line}})};
    }
    return Input(std::move(text));
}

Result<Input> TraceInput(json_trace::Trace trace) {
    if (!trace.runs.empty()) return Input(std::move(trace));
    const auto& problems = trace.test_failures.empty() ? trace.warnings : trace.test_failures;
    const raft::LocalizedText error =
        _("this input has no line of a JSON trace with the state of a server");
    if (problems.empty()) return Error{error};
    return Error{raft::FormatText(_("{source}: {sentence}"),
                                  {{"source", error}, {"sentence", problems[0]}})};
}

}  // namespace

std::string DecodeByBom(std::string bytes) {
    if (bytes.starts_with("\xEF\xBB\xBF")) return bytes.substr(3);
    const bool is_little_endian = bytes.starts_with("\xFF\xFE");
    if (!is_little_endian && !bytes.starts_with("\xFE\xFF")) return bytes;
    std::u16string units;
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2) {
        const auto low = static_cast<unsigned char>(bytes[at + (is_little_endian ? 0 : 1)]);
        const auto high = static_cast<unsigned char>(bytes[at + (is_little_endian ? 1 : 0)]);
        units += static_cast<char16_t>(high * 256 + low);
    }
    return raft::Utf16ToUtf8(std::move(units));
}

Result<Input> ReadInput(const std::vector<std::string>& paths) {
    json_trace::TraceReader reader;
    for (const std::string& path : paths) {
        reader.BeginFile(CitedName(path, paths));
        auto contents = ReadOrStream(path, reader);
        if (!contents.ok()) return Error{contents.error()};
        std::optional<std::string>& text = contents.value();
        if (!text) continue;
        if (paths.size() == 1 && !json_trace::LooksLikeTrace(*text))
            return ScriptInput(path, std::move(*text));
        reader.FeedWholeFile(*text);
    }
    return TraceInput(reader.Finish());
}

Result<std::string> ReadAsScript(const std::vector<std::string>& paths) {
    auto input = ReadInput(paths);
    if (!input.ok()) return Error{input.error()};
    if (auto* const text = std::get_if<std::string>(&input.value())) return std::move(*text);
    std::vector<json_trace::TraceRun>& runs = std::get<json_trace::Trace>(input.value()).runs;
    if (runs.size() > 1) {
        runs[0].caveats.push_back(raft::FormatText(
            _("This is one of the {n} runs in the trace: the first that failed, or else the first"),
            {{"n", runs.size()}}));
    }
    return ReplayScript(runs[0]);
}

}  // namespace app::core
