// Localization of UI text, classroom names for servers, and formatting of times and numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/explain/events/describe.h"
#include "raft/protocol/types.h"
#include "raft/sim/types/time.h"

namespace raft::sim {
class Cluster;
}  // namespace raft::sim

namespace raft::explain {

inline constexpr MsgId kLanguageName = _("English", "the name of this language");
inline constexpr MsgId kLanguageShort = _("EN", "the name of this language, in short");

// Returns the language after `language`, wrapping around.
[[nodiscard]] inline Language NextLanguage(Language language) {
    const std::size_t next = static_cast<std::size_t>(language) + 1;
    return static_cast<Language>(next % Languages().size());
}

// ---- Times, durations and numbers ----

// Formats a timestamp, truncating: "412.6 ms", or from ten seconds on "12.413 s".
[[nodiscard]] std::string TimeText(Micros at);

// Formats a duration briefly, truncating: "51 ms", "6.2 ms", "2.5 s".
[[nodiscard]] std::string DurationText(Micros duration);

// Formats a number with thousands separators: "12,345".
[[nodiscard]] std::string GroupDigits(std::uint64_t number);

// ---- Lists ----

// Returns "a", "a and b" or "a, b and c". The result is empty if `items` is.
[[nodiscard]] LocalizedText JoinWithAnd(const std::vector<LocalizedText>& items);
// Returns "S1, S2 and S4", or "S1 to S6". REQUIRES: `servers` is sorted.
[[nodiscard]] LocalizedText ListOfServers(const std::vector<NodeId>& servers);
// Like `ListOfServers`, but never a range, which makes no sense once servers have custom names.
[[nodiscard]] LocalizedText NamesOfServers(const std::vector<NodeId>& servers);
// Returns a configuration as every text and picture writes it: "{S1 S2 S3}", "{S1 S2} → {S2 S3}" if
// it is joint, or "{S1 S2} + learner S3".
[[nodiscard]] LocalizedText ConfigurationText(const Configuration& configuration);
// Returns the servers of `mask`, sorted.
[[nodiscard]] std::vector<NodeId> ServersIn(ServerMask mask);

// ---- Classroom names: servers are pupils, the leader is the monitor, logs are notebooks ----

// Replaces server names and Raft terms in `text` by their classroom equivalents. Matches whole
// words and preserves plurals and capitals. Names of fields, properties, bugs and options, and
// quoted text are unchanged, because commands are typed that way.
[[nodiscard]] std::string RelabelForClass(std::string_view text, Language language);

// ---- Translator ----

// Values for the {named} placeholders of a message.
using Placeholders = std::vector<std::pair<std::string_view, std::string>>;

// Translates UI text into one language, optionally with classroom names. Cheap to copy.
class Translator {
  public:
    Translator() = default;
    // `server_names` replaces S1, S2 and so on, except where it is empty or too short. It may be
    // null, and must otherwise outlive the translator.
    explicit Translator(Language language, bool use_classroom_names = false,
                        const std::vector<std::string>* server_names = nullptr)
        : language_(language),
          use_classroom_names_(use_classroom_names),
          server_names_(server_names) {}

    [[nodiscard]] Language language() const { return language_; }
    [[nodiscard]] bool uses_classroom_names() const { return use_classroom_names_; }

    // Returns the text in this language, with classroom names if they are enabled.
    [[nodiscard]] std::string Say(const LocalizedText& text) const;
    [[nodiscard]] std::string Say(const MsgId& text) const;
    // Also fills the {named} placeholders. Their values are inserted verbatim.
    [[nodiscard]] std::string Say(const MsgId& text, const Placeholders& placeholders) const;
    // Describes `event`: its sentence, the rule that it follows and the citations.
    [[nodiscard]] EventDescription Describe(const Event& event) const;
    // Applies the custom server names and, if enabled, `RelabelForClass` to translated text.
    [[nodiscard]] std::string Relabel(std::string text) const;
    // Returns the display name, "S3" or "Charlie". Commands use `PrintServer` instead.
    [[nodiscard]] std::string Server(NodeId id) const;
    // Returns the display names as a list, such as "S1 S3".
    [[nodiscard]] std::string Servers(const std::vector<NodeId>& ids) const;
    // Chooses the singular or plural message and fills its {n}: "1 message", "3 messages".
    [[nodiscard]] std::string Count(std::size_t number, const MsgId& singular,
                                    const MsgId& plural) const;

    bool operator==(const Translator&) const = default;

  private:
    Language language_ = Language::kEnglish;
    bool use_classroom_names_ = false;
    const std::vector<std::string>* server_names_ = nullptr;
};

// Replaces the server ids in `text` by the names that the servers of `cluster` have.
[[nodiscard]] std::string WithOwnNames(std::string text, const Cluster& cluster,
                                       Language language = Language::kEnglish);

}  // namespace raft::explain
