// Finds what word processors, web pages and input methods put in a script's line, and what only
// looks like the language's syntax. Strings and comments may contain any character.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/script/token_reader.h"

namespace raft::sim {

// Returns `line` with an ordinary space for each unusual one, and without invisible characters.
[[nodiscard]] std::string WithPlainSpaces(std::string_view line);

// A guess at why a line is malformed.
struct Suspect {
    TokenReader::Error error{};
    std::string corrected_line{};  // The guess is right if this line gets further.
};

// Returns the guesses for `line`: a look-alike of an ASCII character, or a decimal comma.
[[nodiscard]] std::vector<Suspect> SuspectsIn(std::string_view line);

// Returns `error`, and names a character of its word that is easily overlooked, if there is one.
[[nodiscard]] TokenReader::Error WithStrayCharacter(std::string_view line,
                                                    TokenReader::Error error);

// Returns the first place where `line`, which is well-formed, may not mean what it seems to.
[[nodiscard]] std::optional<TokenReader::Error> AmbiguityIn(std::string_view line);

}  // namespace raft::sim
