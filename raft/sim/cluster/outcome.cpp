// Error messages shared by several commands.

#include "raft/sim/cluster/outcome.h"

#include "raft/sim/cluster/print.h"

namespace raft::sim {

Phrase About(NodeId server, const Words& words) {
    return Fill(words, {{"server", PrintServer(server)}});
}

Gap Typed(std::string_view gap, std::string text) {
    constexpr std::size_t kPage = 2000;
    if (text.size() > kPage) return {gap, text};
    return {gap, Phrase(std::move(text))};
}

Refusal TooLong() {
    return Refused(_("time moves by at most an hour at once"));
}

Refusal TooManySteps(std::uint32_t most) {
    return Refused(Fill(_("at most {most} steps at once"), {{"most", most}}));
}

Refusal NothingDue(bool moved) {
    if (!moved) return Refused(_("nothing is due"));
    return Refused(_("it did not happen, and nothing is due"));
}

Refusal NotReached(std::uint32_t events) {
    return Refused(Fill(_("it did not happen within an hour, nor within {events} events"),
                        {{"events", events}}));
}

Refusal NoBookmark(const std::string& text) {
    return {Refusal::Code::kUnknown, Fill(_("no bookmark {text}"), {{"text", PrintText(text)}})};
}

}  // namespace raft::sim
