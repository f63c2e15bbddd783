// Formats a log analysis as human-readable text, as printed by `raftarium explain`.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "raft/recording/account.h"
#include "raft/recording/recording.h"
#include "raft/recording/scripts.h"
#include "raft/words/words.h"

namespace raft::recording {

// Describes the events and the analysis of one trace, which must outlive the reporter.
class Reporter {
  public:
    // If `numbered`, servers are called S1, S2, ... as in the visualizer, not by their logged
    // names.
    explicit Reporter(const Recording& recording, bool numbered = false)
        : recording_(recording), numbered_(numbered) {}

    // Returns complete sentences that cite the evidence as file:line. If `cite` is false, the
    // citations and the advice on missing evidence are omitted.
    [[nodiscard]] Phrase Tell(const LeaderChange& change, bool cite = true) const;
    [[nodiscard]] Phrase Tell(const Incident& incident) const;
    // Returns empty text for kinds of event that have no description.
    [[nodiscard]] Phrase Tell(const Remark& remark) const;
    // Returns a title such as "etcd, 2026-12-23".
    [[nodiscard]] Phrase Title() const;
    // Returns "06:52:06.7" in the logs' time zone, "1.203 s" for JSONL, or "" without timestamps.
    [[nodiscard]] std::string Time(Micros at) const;
    // Returns "?" for `kNobody`.
    [[nodiscard]] std::string Name(NodeId server) const;

    // Returns the full multi-line report for a terminal.
    [[nodiscard]] std::string Text(const Account& account, Language language) const;
    // Returns the safety section of the report. It is empty for a real system without violations.
    [[nodiscard]] std::string Verdict(std::span<const Breach> breaches, Language language) const;

  private:
    // Replaces S1, S2, ... in `text` with the servers' names.
    [[nodiscard]] std::string WithNames(std::string_view text) const;
    [[nodiscard]] std::string Cited(const Evidence& evidence) const;
    [[nodiscard]] Phrase Length(Micros length) const;
    [[nodiscard]] Phrase TellServer(NodeId server) const;
    [[nodiscard]] std::string Row(Micros at, const std::string& text, std::string& day) const;

    const Recording& recording_;
    bool numbered_;
};

// Returns the stable name of a cause ("process-ended", "cut-off"; see guides/explain.md), or null
// if the cause is unknown. If the process also ended afterwards, returns "process-ended".
[[nodiscard]] const char* WordOf(const Reason& reason);

}  // namespace raft::recording
