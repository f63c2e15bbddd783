// Recognizes script syntax and event numbers in a sentence.
#pragma once

#include <string>
#include <string_view>

namespace raft::sim {

// Returns the first piece of script syntax that `sentence` contains, or "".
inline std::string ScriptSyntaxIn(std::string_view sentence) {
    for (const char* const piece : {"{", "}", "[", "]", "->", "..", "#", "put x", "get x", ": set ",
                                    "no-session", "when-ready", "Command", "ClientRe", " event "}) {
        if (sentence.find(piece) != std::string_view::npos) return piece;
    }
    return "";
}

}  // namespace raft::sim
