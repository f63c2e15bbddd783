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
    messages.swap(other.messages);
    messages_after_persist.swap(other.messages_after_persist);
    reads.swap(other.reads);
    events.swap(other.events);
}

}  // namespace raft
