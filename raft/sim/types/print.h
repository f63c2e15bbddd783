// Formats simulation values in script syntax, so that the command parser can read them back.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/enum_names.h"
#include "raft/sim/types/options.h"

namespace raft::sim {

[[nodiscard]] std::string PrintDuration(Micros duration);          // "250us" "12.5ms" "2s"
[[nodiscard]] std::string PrintRange(const Range& range);          // "150ms..300ms", or "20ms"
[[nodiscard]] std::string PrintTimeSpec(const TimeSpec& spec);     // "20ms" "crash:1+5ms"
[[nodiscard]] std::string PrintPercent(PartsPerMillion fraction);  // "5%"
[[nodiscard]] std::string PrintRate(PartsPerMillion rate);         // "1.5"
[[nodiscard]] std::string PrintSize(std::uint64_t bytes);          // "100B" "1.5MB"
[[nodiscard]] std::string PrintBandwidth(Bandwidth bandwidth);     // "2MB/s" "unlimited"
// Names one end of a link: `server`, or `client` if `server` is `NodeId{}`.
[[nodiscard]] std::string PrintEnd(NodeId server, ClientId client);
[[nodiscard]] std::string Quote(std::string_view text);          // In quotes.
[[nodiscard]] std::string QuoteIfNeeded(std::string_view text);  // In quotes only if it must be.
// Formats a key's value: "1", or "none" if the key is absent.
[[nodiscard]] std::string PrintStoredValue(const std::optional<std::string>& value);
// Formats a key or a value for a sentence. It is quoted if it contains a server's id, because
// unquoted ids are later replaced by the servers' display names.
[[nodiscard]] std::string QuoteIfLikeServer(const std::string& text);
// Like `QuoteIfNeeded`, but also quotes what `QuoteIfLikeServer` does.
[[nodiscard]] std::string QuoteKeyOrValue(const std::string& value);
[[nodiscard]] std::string PrintOperation(const Operation& operation);        // "put x 1"
[[nodiscard]] std::string PrintEntry(const Entry& entry);                    // "1:x=1" "3:noop" "3"
[[nodiscard]] std::string PrintLogItems(const std::vector<LogItem>& items);  // "[1 2:x=7]"
[[nodiscard]] std::string PrintEntryContent(const Entry& entry);             // "x=1" "noop" "?"
[[nodiscard]] std::string PrintEntryContent(const Operation& operation);  // "x=1", as in an entry.
[[nodiscard]] std::string PrintEntryWithClient(const Entry& entry);       // "1:x=1@C1/7"
[[nodiscard]] std::string PrintEntries(const std::vector<Entry>& entries);   // "[1:x=1 3:noop]"
[[nodiscard]] std::string PrintScreenTargets(const ScreenTargets& targets);  // "S1 S3", "log S1 2"
[[nodiscard]] std::string PrintPhrase(const LocalizedText& localized);  // "\"Yes\" zh \"可以\""
[[nodiscard]] std::string PrintCondition(const Condition& condition);
[[nodiscard]] std::string PrintFilter(const MessageFilter& filter);  // "AppendEntries S1 -> S3"
[[nodiscard]] std::string PrintSelector(const MessageSelector& selector);  // "#17", or a filter.

// ---- Tokens ----

[[nodiscard]] bool IsBlank(char c);
// Returns the length in bytes of the word that starts at `text[at]`; 0 if none starts there.
[[nodiscard]] std::size_t WordLength(std::string_view text, std::size_t at);
// Whether a word may contain `code`, although it is invisible or looks like what ends a word.
[[nodiscard]] bool ResemblesDelimiter(char32_t code);
// Whether `text` can be used as a name or value without quotes.
[[nodiscard]] bool IsBareWord(std::string_view text);

// The maximum number of entries in a range such as `log S1 2..5`.
inline constexpr Index kEntriesPerRangeMax = 200;

// ---- Keywords ----

// Indexed by `ClientMessageType`.
inline constexpr const char* kClientMessageNames[] = {"ClientRequest", "ClientReply"};

// The event kinds, as named in JSON and by the `events` query.
// clang-format off
inline constexpr const char* kEventKinds[] = {
    "role", "term", "timer", "timeout", "leader", "vote", "vote-refused", "vote-counted", "prevote",
    "prevote-refused", "prevote-counted", "append", "log", "progress", "commit", "commit-held",
    "proposal", "ignored", "config", "change", "change-refused", "catch-up", "transfer",
    "transfer-refused", "snapshot", "snapshot-chunk", "snapshot-installed", "read", "lease",
    "persist-begun", "persist", "applied", "request", "sent", "injected", "duplicated", "delivered",
    "lost", "dropped", "held", "released", "delayed", "cut", "heal", "crash", "restart", "pause",
    "resume", "wipe", "edit", "disk", "command", "say", "violation", "stall", "seen"};
// clang-format on

// Joins two sentences with each language's separator. Either may be empty.
[[nodiscard]] LocalizedText JoinSentences(const LocalizedText& first, const LocalizedText& second);

}  // namespace raft::sim
