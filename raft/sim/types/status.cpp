// Error messages shared by several commands.

#include "raft/sim/types/status.h"

#include "raft/sim/types/command.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

LocalizedText About(NodeId server, const MsgId& text) {
    return FormatText(text,
                      {{"server", server == kLeaderPlaceholder ? "leader" : PrintServer(server)}});
}

FormatArg VerbatimArg(std::string_view placeholder, std::string text) {
    constexpr std::size_t kVerbatimBytesMax = 2000;
    if (text.size() > kVerbatimBytesMax) return {placeholder, text};
    return {placeholder, LocalizedText(std::move(text))};
}

Status DurationTooLong() {
    return Refused(_("time can advance by at most one hour per command"));
}

Status TooManySteps(std::uint32_t max_steps) {
    return Refused(FormatText(_("a command can take at most {most} steps"), {{"most", max_steps}}));
}

Status NothingDue(bool has_advanced) {
    if (!has_advanced) return Refused(_("no event is scheduled"));
    return Refused(_("it did not happen, and no more events are scheduled"));
}

Status NotReached(std::uint32_t event_limit) {
    return Refused(
        FormatText(_("it did not happen within the limit of one hour or {events} events"),
                   {{"events", event_limit}}));
}

Status NoBookmark(const std::string& text) {
    return {Status::Code::kUnknown, FormatText(_("no bookmark {text}"), {{"text", Quote(text)}})};
}

}  // namespace raft::sim
