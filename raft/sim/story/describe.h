// Describes simulation events in words, with the Raft rule behind each, and classifies them for
// display. All event wording is produced here.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/sim/cluster/cluster_event.h"
#include "raft/words/words.h"

namespace raft::sim {

using raft::Language;
using raft::Words;

// How a description is styled: neutral, good news, noteworthy, or a fault.
enum class Tone : std::uint8_t { kPlain, kGood, kNotable, kBad };

// The description of one event in one language.
struct Sentence {
    std::string text{};          // What happened, as a complete past-tense sentence.
    std::string rule{};          // The Raft rule that explains it; empty if none applies.
    std::string paper{};         // Section of the paper, such as "§5.4.1"; may be empty.
    std::string dissertation{};  // Section of the dissertation, such as "§3.6.1"; may be empty.
    Tone tone = Tone::kPlain;
};

// Describes `event`. If `event.plain` is set, omits reasons that would reveal a hidden bug.
[[nodiscard]] Sentence Describe(const Event& event, Language language = Language::kEnglish);
// Returns the `text` of `Describe` in every language.
[[nodiscard]] Phrase InAllLanguages(const Event& event);

// Paraphrases a message in the sender's voice, in a line or two.
[[nodiscard]] std::vector<Phrase> LinesOf(const Message& message);

// How important an event is. Views filter by it so that heartbeats do not bury an election.
enum class Weight : std::uint8_t {
    kHeadline,  // Role changes, crashes, violations.
    kNormal,    // Terms, votes, logs, commits, losses, requests, commands.
    kDetail,    // Timers, heartbeats, deliveries, disk writes, applies, and events without effect.
};

// The icon shown beside an event's description.
enum class Sign : std::uint8_t {
    kMessage,
    kRole,
    kVote,
    kLeader,
    kLog,
    kCommit,
    kCrash,
    kRestart,
    kClient,
    kDisk,
    kFault,
    kUser,
    kViolation
};

// The classification of an event.
struct EventSort {
    // Its name in JSON and in the `events` query: "sent", "vote-refused", "commit".
    const char* kind = "";
    Weight weight = Weight::kNormal;
    Sign sign = Sign::kMessage;
};
[[nodiscard]] EventSort SortOf(const Event& event);
[[nodiscard]] inline const char* KindName(const Event& event) {
    return SortOf(event).kind;
}
[[nodiscard]] inline Weight WeightOf(const Event& event) {
    return SortOf(event).weight;
}

// ---- Building descriptions ----

// A Raft rule and the sections that state it.
struct Source {
    Words rule{};
    const char* paper = "";
    const char* dissertation = "";
};
constexpr Source kNoRule{};  // For events that no Raft rule explains.

// A description whose text still has {placeholders}.
struct Wording {
    Words text{};
    Source source{};
    Tone tone = Tone::kPlain;
};

// Formats descriptions and their fragments for one event in one language. The event must outlive
// this object.
class Speaker {
  public:
    // A placeholder's name and value. Holds only one language, for speed: thousands of events are
    // described.
    struct Gap {
        std::string_view name;
        std::string text;

        Gap(std::string_view gap, std::string filling) : name(gap), text(std::move(filling)) {}
        Gap(std::string_view gap, std::integral auto number) : Gap(gap, std::to_string(number)) {}
    };
    using Gaps = std::initializer_list<Gap>;

    Speaker(const Event& event, Language language) : event_(event), language_(language) {}

    [[nodiscard]] const Event& event() const { return event_; }
    [[nodiscard]] const char* In(const Words& words) const { return words.In(language_); }
    [[nodiscard]] std::string In(const Phrase& phrase) const { return phrase.In(language_); }

    // Substitutes `gaps` for the placeholders in `text`. {server} defaults to the event's server.
    [[nodiscard]] std::string Fill(const Words& text, Gaps gaps) const;
    [[nodiscard]] Sentence Say(const Wording& wording, Gaps gaps) const;

    [[nodiscard]] std::string Server(std::optional<NodeId> id) const;  // "S1", or "nobody".
    [[nodiscard]] std::string Entry(EntryId id) const;                 // "(term 2, index 3)"
    // "ended at (term 2, index 3)", or "was empty".
    [[nodiscard]] std::string LogEnd(EntryId last) const;
    // "after (term 2, index 3)", or "from the log's beginning".
    [[nodiscard]] std::string After(EntryId prev) const;
    [[nodiscard]] std::string EntryCount(std::size_t count) const;     // "2 entries"
    [[nodiscard]] std::string Indices(Index first, Index last) const;  // "indices 3 to 5"
    [[nodiscard]] std::string RoleName(Role role) const;
    [[nodiscard]] std::string Named(const MessageEvent& message) const;  // "heartbeat #7 of term 2"
    [[nodiscard]] std::string Content(const Message& message) const;     // ": 2 entries", or empty.

  private:
    const Event& event_;
    Language language_;
};

// One overload per event type, defined by topic in the *_sentences.cpp files.
Sentence DescribeBody(const Speaker& speaker, const RoleChanged& event);
Sentence DescribeBody(const Speaker& speaker, const TermChanged& event);
Sentence DescribeBody(const Speaker& speaker, const LeaderChanged& event);
Sentence DescribeBody(const Speaker& speaker, const TimerRestarted& event);
Sentence DescribeBody(const Speaker& speaker, const VoteJudged& event);
Sentence DescribeBody(const Speaker& speaker, const VotedForSelf& event);
Sentence DescribeBody(const Speaker& speaker, const VoteCounted& event);
Sentence DescribeBody(const Speaker& speaker, const AppendJudged& event);
Sentence DescribeBody(const Speaker& speaker, const LogChanged& event);
Sentence DescribeBody(const Speaker& speaker, const MessageIgnored& event);
Sentence DescribeBody(const Speaker& speaker, const ProposalJudged& event);
Sentence DescribeBody(const Speaker& speaker, const ProgressJudged& event);
Sentence DescribeBody(const Speaker& speaker, const CommitAdvanced& event);
Sentence DescribeBody(const Speaker& speaker, const CommitHeldBack& event);
Sentence DescribeBody(const Speaker& speaker, const SnapshotTaken& event);
Sentence DescribeBody(const Speaker& speaker, const SnapshotJudged& event);
Sentence DescribeBody(const Speaker& speaker, const ChangeJudged& event);
Sentence DescribeBody(const Speaker& speaker, const CatchUpNoted& event);
Sentence DescribeBody(const Speaker& speaker, const ConfigurationChanged& event);
Sentence DescribeBody(const Speaker& speaker, const TransferNoted& event);
Sentence DescribeBody(const Speaker& speaker, const ReadJudged& event);
Sentence DescribeBody(const Speaker& speaker, const LeaseTaken& event);
Sentence DescribeBody(const Speaker& speaker, const MessageEvent& event);
Sentence DescribeBody(const Speaker& speaker, const RequestEvent& event);
Sentence DescribeBody(const Speaker& speaker, const PersistEvent& event);
Sentence DescribeBody(const Speaker& speaker, const AppliedEvent& event);
Sentence DescribeBody(const Speaker& speaker, const LifeEvent& event);
Sentence DescribeBody(const Speaker& speaker, const EditEvent& event);
Sentence DescribeBody(const Speaker& speaker, const LinkEvent& event);
Sentence DescribeBody(const Speaker& speaker, const CommandEvent& event);
Sentence DescribeBody(const Speaker& speaker, const TimerFired& event);
Sentence DescribeBody(const Speaker& speaker, const ViolationEvent& event);
Sentence DescribeBody(const Speaker& speaker, const StallEvent& event);
Sentence DescribeBody(const Speaker& speaker, const SayEvent& event);
Sentence DescribeBody(const Speaker& speaker, const SeenEvent& event);

}  // namespace raft::sim
