// Reports a black-box test run: as text, and as a trace that the window can play.
#pragma once

#include <string>

#include "app/blackbox/test_search.h"

namespace app::blackbox {

// Describes the run step by step, then the failure and the first deviation. REQUIRES: the run has
// failed.
[[nodiscard]] std::string FindingText(const TestFinding& finding, Language language);

// Returns a line each for what the server did, what the reference did (if known), and the rule.
// REQUIRES: `turn` has a deviation.
[[nodiscard]] std::string DeviationText(const ServerTurn& turn, Language language);

// Returns a script that shows the run, with its plan in comments. REQUIRES: the run has failed.
[[nodiscard]] std::string TestRunScript(const TestRun& test_run, Language language);

}  // namespace app::blackbox
