// Tells the sign of a comment from the same characters in a heading or a command.

#include "raft/sim/table/table_comments.h"

#include <algorithm>
#include <string>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/script/token_reader.h"

namespace raft::sim {

namespace table_comments {
namespace {

constexpr std::string_view kCellBounds = "\t|,;\"[]()";

// Any character beyond ASCII counts as a letter.
bool IsLetter(char c) {
    return (ToLower(c) >= 'a' && ToLower(c) <= 'z') || static_cast<unsigned char>(c) >= 0x80;
}

bool BeginsWithLetter(std::string_view text) {
    return !text.empty() && IsLetter(text.front());
}

// Whether `text` has a digit that is not part of a label such as "#12".
bool HasUnlabeledDigit(std::string_view text) {
    bool is_in_label = false;
    for (const char c : text) {
        if (IsDigit(c) && !is_in_label) return true;
        is_in_label = c == '#' || (is_in_label && IsDigit(c));
    }
    return false;
}

// Whether the "#" between these texts means "number", as in "Server #1", "entry # 1 2" or "1:op#3".
bool MeansNumber(std::string_view before, std::string_view after) {
    const bool has_number = BeginsWithDigit(after);
    if (has_number && !before.empty() && IsLetter(before.back())) return true;
    if (HasUnlabeledDigit(before)) return false;
    return (has_number && SplitWords(before).size() == 1) ||
           !BeginsWithLetter(Trim(after, " 0123456789"));
}

// Whether the arrow between these texts is an assignment: "1:x←3", or "1 x ← 3" as a whole cell.
bool IsAssignment(std::string_view before, std::string_view after) {
    const auto left = SplitWords(before.substr(before.find_last_of(kCellBounds) + 1));
    const auto right = SplitWords(after.substr(0, after.find_first_of(kCellBounds)));
    if (left.empty() || right.empty()) return false;
    const std::string_view variable = left.back().substr(left.back().find(':') + 1);
    if (!BeginsWithLetter(variable)) return false;
    if (!before.ends_with(' ')) return !after.starts_with(' ');
    return left.size() == 2 && BeginsWithDigit(left[0]) && right.size() == 1;
}

// Whether a comment begins with `rest`, which follows `before` on its line.
bool BeginsComment(std::string_view before, std::string_view rest) {
    for (const std::string_view sign : {"//", "/*", "<!-", "<--"}) {
        if (rest.starts_with(sign)) return true;
    }
    for (const std::string_view arrow : {"<-", "<=", "←"}) {
        if (rest.starts_with(arrow)) return !IsAssignment(before, rest.substr(arrow.size()));
    }
    if (rest.starts_with('#')) return !MeansNumber(before, rest.substr(1));
    if (!before.empty() && !HasSubstring(" \t|,;", before.substr(before.size() - 1))) return false;
    // Such an arrow may also separate a name from its log, or two entries.
    for (const std::string_view arrow : {"->", "-->", "=>", "→"}) {
        if (rest.starts_with(arrow))
            return HasNumberWord(before) && BeginsWithLetter(Trim(rest.substr(arrow.size())));
    }
    return rest.starts_with('%');
}

}  // namespace
}  // namespace table_comments

std::size_t FindComment(std::string_view text, std::string_view earlier_cells) {
    constexpr std::size_t kContextBytes = 100;  // On each side. It keeps a long line quick.
    const std::string joined = std::string(earlier_cells).append(text);
    const std::string_view line = joined;
    for (std::size_t at = earlier_cells.size(); at < line.size(); ++at) {
        const std::size_t from = at - std::min(at, kContextBytes);
        if (table_comments::BeginsComment(line.substr(from, at - from),
                                          line.substr(at, kContextBytes)))
            return at - earlier_cells.size();
        if (line[at] != '"') continue;
        if (const std::size_t close = line.find('"', at + 1); close != line.npos) at = close;
    }
    return text.size();
}

bool HasNumberWord(std::string_view text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (IsDigit(text[at]) && (at == 0 || HasSubstring(" \t|,;:=\"[(", text.substr(at - 1, 1))))
            return true;
    }
    return false;
}

}  // namespace raft::sim
