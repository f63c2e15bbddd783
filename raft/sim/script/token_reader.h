// The tokenizer of the command language, and parsers for the values that commands take.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// Reads one line token by token. The line must outlive the reader.
//
// Errors are sticky: after the first one the reader behaves as if at the end of the line. Callers
// can therefore keep reading, receive defaults, and check `failed()` once at the end.
//
// The reader also drives autocompletion. If the line contains `kCursor`, every token that would be
// accepted there is added to the vector given to the constructor, so each command's parser is its
// own completer.
class TokenReader {
  public:
    static constexpr char kCursor = '\x01';

    TokenReader(std::string_view line, ParseContext context,
                std::vector<std::string>* completions = nullptr)
        : line_(line), context_(std::move(context)), completions_(completions) {}

    // Adds `word` as a completion if the reader is at `kCursor`; otherwise does nothing.
    void AddCompletion(std::string word);

    [[nodiscard]] const ParseContext& context() const { return context_; }
    // Makes the next unused server id valid for the rest of the line.
    void AddServer() { context_.server_count += 1; }
    // Sets `ParseContext::leader` for the rest of the line.
    void SetLeader(std::optional<NodeId> leader) { context_.leader = leader; }
    // For the rest of the line, a quoted string where a server is optional is a text, not a name.
    void ExpectTexts() { expects_texts_ = true; }
    [[nodiscard]] std::string_view line() const { return line_; }
    // Returns the bytes from `begin` to `end`, trimmed, with ids in place of the servers' names
    // that have been consumed. It can be parsed without `ParseContext::server_names`.
    [[nodiscard]] std::string TextWithIds(std::size_t begin, std::size_t end) const;

    // ---- Errors ----

    struct Error {
        std::size_t offset = 0;  // Byte offset in the line.
        LocalizedText text{};
        SyntaxError::Code code = SyntaxError::Code::kSyntax;
    };
    // Records an error at byte offset `at`, unless there already is one.
    void Fail(std::size_t at, LocalizedText text,
              SyntaxError::Code code = SyntaxError::Code::kSyntax);
    // Fails with "expected WHAT, found ..." about the next token, followed verbatim by `hint`.
    void FailExpected(const LocalizedText& what, const LocalizedText& hint = {});
    // Makes `FailExpected` say `what` if it fails at the next token. An empty message restores the
    // default.
    void Expect(const MsgId& what);
    void FailDuplicate(std::size_t at, std::string_view word);
    [[nodiscard]] const std::optional<Error>& error() const { return error_; }
    [[nodiscard]] bool failed() const { return error_.has_value(); }

    // ---- Lookahead; each function skips whitespace first ----

    // Returns true if only a comment is left, or after an error.
    [[nodiscard]] bool AtEnd();
    // Returns the byte offset of the next token.
    [[nodiscard]] std::size_t Offset();
    // Returns the next word without consuming it; empty if the next token is not a word.
    [[nodiscard]] std::string_view PeekWord();
    [[nodiscard]] bool NextIs(char symbol);
    // Ignores case, and offers `word` as a completion.
    [[nodiscard]] bool NextIsWord(std::string_view word);
    [[nodiscard]] bool NextIsServerName();

    // ---- Consuming; on a mismatch these return false or empty and consume nothing ----

    bool TakeWord(std::string_view word);  // Ignores case.
    // Like `TakeWord`, for a keyword that may occur once. Sets `is_given`; fails if it was set.
    bool TakeOnce(std::string_view word, bool& is_given);
    std::string_view TakeAnyWord();
    bool TakeSymbol(std::string_view symbol);  // For example "->", "{" or "=".
    // Consumes `symbol` only if it directly follows the previous token, without whitespace.
    bool TakeAdjacent(char symbol);
    [[nodiscard]] bool AdjacentIs(char symbol) const;
    // Consumes a message id such as "#17" and returns its digits.
    std::string_view TakeMessageId();
    // Returns a quoted string or a bare word. Otherwise fails; `what` describes what was expected.
    std::string TakeName(const MsgId& what);
    // Returns a quoted string, unescaped. Otherwise fails.
    std::string TakeText(const MsgId& what);
    // Returns the index of the next word in `words`. Otherwise fails, listing them, and returns 0.
    std::size_t TakeOneOf(std::span<const char* const> words, const MsgId& what = {});
    // Like `TakeOneOf`, for the enumerators of `Kind` as `NameOf` spells them.
    template <class Kind>
    Kind TakeEnum(const MsgId& what = {}) {
        return static_cast<Kind>(TakeOneOf(AllEnumNames<Kind>(), what));
    }
    // Like `TakeEnum`, but returns nullopt instead of failing.
    template <class Kind>
    std::optional<Kind> TakeOptionalEnum() {
        for (int i = 0; NameOf(static_cast<Kind>(i)) != nullptr; ++i) {
            if (TakeWord(NameOf(static_cast<Kind>(i)))) return static_cast<Kind>(i);
        }
        return std::nullopt;
    }
    // Consumes the word "leader" and returns the server that it stands for; fails if there is none.
    // Returns nullopt for any other word.
    std::optional<NodeId> TakeLeader();
    // Consumes one of `ParseContext::server_names`, and returns its server.
    std::optional<NodeId> TakeServerName();
    // Returns whether `TakeLeader` has returned `kLeaderPlaceholder` since the last call.
    bool TakePlaceholderUse() { return std::exchange(used_placeholder_, false); }
    // Fails unless the line ends here.
    void TakeEnd();
    // Returns the rest of the line verbatim, without a trailing comment.
    std::string_view TakeRest();

  private:
    struct NameUse {
        NodeId server{};
        std::size_t length = 0;  // In bytes, with its quotes.
    };

    std::optional<NameUse> PeekServerName();
    void SkipBlanks();
    std::string ReadQuoted();

    std::string_view line_;
    ParseContext context_;
    std::size_t offset_ = 0;
    std::optional<Error> error_{};
    MsgId expected_description_{};  // Set by `Expect`, for the token at `expected_offset_`.
    std::size_t expected_offset_ = 0;
    std::vector<std::string>* completions_ = nullptr;
    bool used_placeholder_ = false;
    bool expects_texts_ = false;
    std::map<std::size_t, NameUse> name_uses_{};  // By byte offset.
};

// Returns the reader's error as a `SyntaxError` without a line number. REQUIRES: reader.failed().
[[nodiscard]] SyntaxError ToSyntaxError(const TokenReader& reader);
// Returns the element of `words` that `word` is most likely a typo of: the closest within edit
// distance 2 (1 for words of up to three characters), or nullopt.
[[nodiscard]] std::optional<std::string> ClosestMatch(std::span<const char* const> words,
                                                      std::string_view word);
// Returns `; did you mean "crash"?`, or an empty text for nullopt.
[[nodiscard]] LocalizedText DidYouMean(const std::optional<std::string>& nearest);
// Joins `words` as "a, b or c".
[[nodiscard]] LocalizedText JoinWithOr(std::span<const char* const> words);
// Returns the 1-based column, in code points, of byte offset `at`.
[[nodiscard]] int ColumnAt(std::string_view line, std::size_t at);

// ---- Value parsers ----
//
// Each consumes one value. On bad input it makes the reader fail, and its result is meaningless.
// `what` describes the expected value in the error message.

// Limits on values in a script. Larger ones could take hours or exhaust memory, so they are
// rejected.
constexpr Micros kDurationMax = 3600 * kSecond;
constexpr Micros kScriptTimeMax = 1'000'000 * kSecond;  // Latest time for `at` and `goto`.
constexpr std::uint32_t kCountMax = 100'000;
constexpr PartsPerMillion kClockRateMin = kRatioOne / 1000;
constexpr PartsPerMillion kClockRateMax = kRatioOne * 1000;

// ---- Shared descriptions for "expected ..." errors ----

inline constexpr MsgId kANumber = _("a number");
inline constexpr MsgId kATerm = _("a term");
inline constexpr MsgId kAnIndex = _("an index");
inline constexpr MsgId kAKey = _("a key");
inline constexpr MsgId kAValue = _("a value");
inline constexpr MsgId kAnArrow = _("-> after the sender");

// ---- Numbers ----

[[nodiscard]] bool BeginsWithDigit(std::string_view word);
std::uint64_t ReadNumber(TokenReader& reader, const MsgId& what, std::uint64_t max = kNumberMax);
// Reads an integer in [min, kCountMax].
std::uint32_t ReadCount(TokenReader& reader, const MsgId& what, std::uint32_t min = 1);
// Reads an integer that may be negative.
std::int64_t ReadSignedInteger(TokenReader& reader);
// Reads "250us", "12.5ms", "2s" or "0".
Micros ReadDuration(TokenReader& reader, Micros min = 0, Micros max = kDurationMax);
// Reads "150ms..300ms", or a single duration for both ends.
Range ReadRange(TokenReader& reader, Micros min = 0);
// Parses a whole text as a duration, such as "300ms". Returns nullopt if it is none.
[[nodiscard]] std::optional<Micros> ParseDuration(const std::string& text);
// Parses a whole text as one of the forms of `TimeSpec::Kind`. Returns nullopt for anything else.
[[nodiscard]] std::optional<TimeSpec> ParseTimeSpec(const std::string& text);
// Reads "0.1%", up to 100%.
PartsPerMillion ReadPercentage(TokenReader& reader);
// Reads a decimal factor such as "1.5", in [kClockRateMin, kClockRateMax].
PartsPerMillion ReadRate(TokenReader& reader);
// Like `ReadRate`, but at least 1.
PartsPerMillion ReadRatio(TokenReader& reader);
// Reads "100", "100B", "64kB", "1.5MB" or "2GB", up to `kSizeMax` bytes. 1kB is 1000 bytes.
std::uint32_t ReadSize(TokenReader& reader);
// Reads "2MB/s", or "unlimited" or "0" for no limit.
Bandwidth ReadBandwidth(TokenReader& reader);

// ---- Names of branches and bookmarks ----

// A name needs a visible character and is at most `kNameLengthMax` characters long. Quotes are
// optional for a branch and required for a bookmark.
std::string ReadBranchName(TokenReader& reader, const MsgId& what);
std::string ReadBookmark(TokenReader& reader, const MsgId& what);

// ---- Servers and clients ----

// Returns true if the next word is "leader", is a server's name or has the form of a server id,
// whether or not that server exists.
[[nodiscard]] bool NextIsServer(TokenReader& reader);
// Returns true if the next word is "leader" and one of `words` follows it. Consumes nothing.
[[nodiscard]] bool NextIsLeaderBefore(TokenReader reader, std::span<const char* const> words);
// Which server ids are accepted.
enum class ServerScope : std::uint8_t {
    kExistingOnly,
    kExistingOrNext,  // Also the next unused id, which is then valid for the rest of the line.
};
NodeId ReadServer(TokenReader& reader, ServerScope scope = ServerScope::kExistingOnly);
// Accepts any server id, because the sender of an injected message need not exist.
NodeId ReadAnyServer(TokenReader& reader);
// Two distinct servers: "S1 S2".
struct ServerPair {
    NodeId from{};
    NodeId to{};
};
ServerPair ReadPair(TokenReader& reader);
// Returns true if the next word has the form of a client id.
[[nodiscard]] bool NextIsClient(TokenReader& reader);
ClientId ReadClient(TokenReader& reader);
// Reads "{S1 S2}" and returns the ids in ascending order. A duplicate is an error.
std::vector<NodeId> ReadSet(TokenReader& reader, bool may_be_empty = false,
                            ServerScope scope = ServerScope::kExistingOnly);
// Reads "{S1 S2}", with learners "{S1 S2}+{S3}", or joint "{S1 S2}->{S2 S3}" (old, then new).
Configuration ReadConfiguration(TokenReader& reader, bool may_be_empty = false);

// ---- Entries ----

// Reads the "x=1" of "1:x=1", after the caller has consumed the term and the colon.
Entry ReadEntryAfterTerm(TokenReader& reader, Term term);
// Reads "[1:x=1 2:noop 2]", whose last entry is bare. With `allows_holes`, "_" is a hole; see
// `IsHole`.
std::vector<Entry> ReadEntries(TokenReader& reader, bool allows_holes = false);

// ---- Messages ----

MessageType ReadMessageType(TokenReader& reader);
// Reads "[TYPE] [S1 -> S3]". Either end of the arrow, or the whole filter, may be omitted. One end
// may be a client.
MessageFilter ReadFilter(TokenReader& reader);
// Reads "#17", "ClientMessage #3", or a filter optionally followed by "first", "last" or "all".
MessageSelector ReadSelector(TokenReader& reader);

// ---- Conditions and lesson content ----

Condition ReadCondition(TokenReader& reader);
// Reads references to servers ("S1 S3"), entries ("log S1 2 log S2 2") or messages ("AppendEntries
// S1 -> S3"). Returns an empty value, without failing, if there are none.
ScreenTargets ReadScreenTargets(TokenReader& reader);
// Reads an English text and its optional translations: "a text" zh "the same in Chinese".
LocalizedText ReadLocalizedText(TokenReader& reader);

}  // namespace raft::sim
