// Clearing and moving a Ready while keeping the capacity of its vectors.
#include "raft/protocol/ready.h"

#include <utility>

namespace raft {

void Ready::Clear() {
    if (must_save()) {
        write_number = 0;
        hard_state.reset();
        snapshot.reset();
        first_changed.reset();
        entries = {};
    }
    restore = false;
    messages.clear();
    messages_after_persist.clear();
    apply_first = 0;
    apply_last = 0;
    reads.clear();
    events.clear();
}

void Ready::TakeFrom(Ready& other) {
    restore = std::exchange(other.restore, false);
    const auto take = [](auto& to, auto& from) {
        if (!from.empty()) to.swap(from);
    };
    take(messages, other.messages);
    take(messages_after_persist, other.messages_after_persist);
    take(reads, other.reads);
    take(events, other.events);
}

}  // namespace raft
