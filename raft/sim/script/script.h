// The command language's public interface: parsing, help and autocompletion.
//
// Words are separated by whitespace. `#` starts a comment unless a digit follows: #17 is a message
// id. Names and values with characters other than letters, digits and a few symbols are written in
// double quotes, with the escapes \" \\ \n \t \r. Server ids, client ids and keywords are
// case-insensitive. A line that is malformed as it stands is read again with plain spaces.
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/types.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

// Clients are C1 to C99.
constexpr std::uint32_t kClientsMax = 99;
// Maximum length of a branch or bookmark name, in characters.
constexpr std::size_t kNameLengthMax = 60;

// ---- Parsing ----

// A name that a command may use in place of a server's id.
struct ServerName {
    std::string text{};
    NodeId server{};
};

// The names that a line may use. Only the first `server_count` server ids are valid.
// `branches` and `bookmarks` are used only for completion and must stay valid during the call.
struct ParseContext {
    std::uint32_t server_count = kServersMax;
    std::span<const std::string> branches{};
    std::span<const std::string> bookmarks{};
    // The server that "leader" stands for, or `NodeId{}` if none is running. If it is unset, a
    // command that acts on or checks the cluster leaves the word to `NameLeader`, and any other
    // rejects it.
    std::optional<NodeId> leader{};
    std::vector<ServerName> server_names{};
    // Whether an unquoted name such as S1 hides that id. It does in the window, which shows no ids.
    bool names_hide_ids = false;
};

// Why a line could not be parsed.
struct SyntaxError {
    enum class Code : std::uint8_t {
        kSyntax,   // The line is malformed.
        kUnknown,  // The line names a server that does not exist.
    };

    int line_number = 0;    // 1-based; 0 for a line outside a script.
    int column = 0;         // 1-based, in characters rather than bytes.
    LocalizedText error{};  // "line 7, column 12: no server S9; ...". Omits the line if it is 0.
    Code code = Code::kSyntax;
};

using ParseResult = std::variant<Command, SyntaxError>;

// Parses one line, given without its newline. Returns nullopt for a blank line or a comment.
[[nodiscard]] std::optional<ParseResult> ParseLine(std::string_view line,
                                                   const ParseContext& context = {});
// Returns why a well-formed line may not mean what it seems to, with the column; else nothing.
[[nodiscard]] LocalizedText WarningAbout(std::string_view line, const ParseContext& context = {});

// Returns one script line that parses to an equal command.
[[nodiscard]] std::string Print(const Command& command);

// A parsed script. Blank lines and comments are dropped.
struct Script {
    struct Line {
        int line_number = 0;
        std::string text{};  // The source text, trimmed, with ids in place of servers' names.
        Command command{};
    };
    struct NamedScene {
        std::string name{};
        std::vector<Line> lines{};
    };
    std::vector<Line> lines{};
    std::vector<NamedScene> scenes{};  // The sections after `scene` lines, which choices lead to.
    std::vector<LocalizedText> warnings{};  // As from `WarningAbout`, with their line numbers.
};

// Parses a script, or returns its first error. Tracks which servers exist through `cluster` lines
// and membership changes, starting with five. Also validates lesson structure: for example, every
// scene that a choice names exists, and every `done` ends a task.
[[nodiscard]] std::variant<Script, SyntaxError> ParseScript(std::string_view text);

// ---- Format version ----

// A comment in every saved run and test plan. Raise the number when a change to the language or
// to these files would make an earlier release misread them. A file without it has version 1.
inline constexpr std::string_view kFormatLine = "# format: 1";

// Returns an error if `line` is such a comment with another number, and otherwise an empty text.
[[nodiscard]] LocalizedText WhyFormatIsUnsupported(std::string_view line);

// ---- Help ----

// Returns a list of all commands by category, one per line.
[[nodiscard]] std::string Help(Language language = Language::kEnglish);
// Returns the help for one command, option of `set` or bug: usage, description,
// arguments and an example. Returns nullopt if `word` is none of these.
[[nodiscard]] std::optional<std::string> Help(std::string_view word,
                                              Language language = Language::kEnglish);

// ---- Completion ----

// Returns completions of `prefix`, best first. Each is the whole line through the completed word.
[[nodiscard]] std::vector<std::string> Complete(std::string_view prefix,
                                                const ParseContext& context = {5});

// A completion with its description, for the command palette.
struct Completion {
    std::string line{};           // Ends with a space if more can or must follow.
    std::string display_text{};   // Display text: the command's usage, or else the line itself.
    LocalizedText description{};  // Description of the command, option or rule.
};
// Returns the completions of `Complete`, with descriptions.
[[nodiscard]] std::vector<Completion> Suggest(std::string_view prefix,
                                              const ParseContext& context = {5});

// Returns the number that all of `text` spells, or nullopt.
template <class Number>
std::optional<Number> ParseExactNumber(std::string_view text) {
    Number number{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

}  // namespace raft::sim
