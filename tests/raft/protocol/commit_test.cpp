// Table-driven tests of the commit rule: stored on a majority (§3.5) and from the leader's current
// term (§3.6.2).
#include "raft/protocol/commit.h"

#include <doctest/doctest.h>

#include "tests/raft/protocol/helpers.h"

namespace raft::commit_test {

namespace {

struct Row {
    const char* what = "";
    Term term = 0;
    Index commit = 0;
    Index quorum = 0;
    CommitVerdict verdict = CommitVerdict::kNothing;
};

}  // namespace

TEST_CASE("commit: advances to the majority index only if that entry has the leader's term") {
    const Log log = LogOf({1, 1, 2, 4, 4});
    const std::vector<Row> rows = {
        {"an entry of the own term", 4, 0, 4, CommitVerdict::kAdvanced},
        {"the last entry", 4, 4, 5, CommitVerdict::kAdvanced},
        {"nothing beyond", 4, 4, 4, CommitVerdict::kNothing},
        {"less than is committed", 4, 4, 2, CommitVerdict::kNothing},
        {"nothing at all", 4, 0, 0, CommitVerdict::kNothing},
        {"an entry of an earlier term", 4, 0, 3, CommitVerdict::kOlderTerm},
        {"all of it of earlier terms", 5, 0, 5, CommitVerdict::kOlderTerm},
    };

    for (const Row& row : rows) {
        CAPTURE(row.what);
        const CommitJudgement judged = JudgeCommit(log, row.term, row.commit, row.quorum);
        CHECK(judged.verdict == row.verdict);
        CHECK(judged.index == row.quorum);
    }
}

TEST_CASE("commit: reports the term of the entry that cannot be committed") {
    const CommitJudgement judged = JudgeCommit(LogOf({1, 2, 2}), 4, 1, 3);

    CHECK(judged.verdict == CommitVerdict::kOlderTerm);
    CHECK(judged.entry_term == 2);
}

}  // namespace raft::commit_test
