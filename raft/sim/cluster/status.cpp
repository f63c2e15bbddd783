// Error messages shared by several commands.

#include "raft/sim/cluster/status.h"

#include "raft/sim/cluster/print.h"

namespace raft::sim {

LocalizedText About(NodeId server, const MsgId& text) {
    return FormatText(text, {{"server", PrintServer(server)}});
}

FormatArg VerbatimArg(std::string_view gap, std::string text) {
    constexpr std::size_t kPage = 2000;
    if (text.size() > kPage) return {gap, text};
    return {gap, LocalizedText(std::move(text))};
}

Status DurationTooLong() {
    return Refused(_("time can advance by at most one hour per command"));
}

Status TooManySteps(std::uint32_t max_steps) {
    return Refused(FormatText(_("a command can take at most {most} steps"), {{"most", max_steps}}));
}

Status NothingDue(bool moved) {
    if (!moved) return Refused(_("no event is scheduled"));
    return Refused(_("it did not happen, and no more events are scheduled"));
}

Status NotReached(std::uint32_t events) {
    return Refused(
        FormatText(_("it did not happen within the limit of one hour or {events} events"),
                   {{"events", events}}));
}

Status NoBookmark(const std::string& text) {
    return {Status::Code::kUnknown,
            FormatText(_("no bookmark {text}"), {{"text", PrintText(text)}})};
}

}  // namespace raft::sim
