// The special member functions of `EventBody`, and the names of requests.

#include "raft/sim/types/cluster_event.h"

namespace raft::sim {

EventBody::EventBody() = default;
EventBody::EventBody(const EventBody& other) = default;
EventBody::EventBody(EventBody&& other) noexcept = default;
EventBody& EventBody::operator=(const EventBody& other) = default;
EventBody& EventBody::operator=(EventBody&& other) noexcept = default;
EventBody::~EventBody() = default;

LocalizedText NameOfRequest(bool is_read, std::string_view operand) {
    if (operand.empty()) return _("register", "a client's request to open a session");
    const std::string text(operand);
    return is_read ? FormatText(_("read {key}"), {{"key", text}})
                   : FormatText(_("write {entry}"), {{"entry", text}});
}

LocalizedText RequestEvent::Name() const {
    return NameOfRequest(read_mode.has_value(), operand);
}

}  // namespace raft::sim
