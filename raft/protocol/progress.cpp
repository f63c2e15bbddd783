// The transitions of Progress. Each preserves match_index < next_index.
#include "raft/protocol/progress.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"

namespace raft {

bool Progress::MaySend(std::size_t window) const {
    if (awaited_index != 0) return false;
    switch (state) {
        case ProgressState::kProbe:
            return !probe_sent;
        case ProgressState::kReplicate:
            return window == 0 || inflight.size() < window;
        case ProgressState::kSnapshot:
            return false;
    }
    return false;
}

void Progress::OnSent(Index last) {
    if (state == ProgressState::kProbe) {
        probe_sent = true;
        return;
    }
    RAFT_CHECK(last >= next_index);
    next_index = last + 1;
    EnsureCapacity(inflight).push_back(last);
}

void Progress::OnAccepted(Index index) {
    if (index > match_index) needs_resend = false;
    match_index = std::max(match_index, index);
    next_index = std::max(next_index, match_index + 1);
    if (match_index >= awaited_index) awaited_index = 0;
    auto first_unacked = inflight.begin();
    while (first_unacked != inflight.end() && *first_unacked <= match_index) ++first_unacked;
    inflight.erase(inflight.begin(), first_unacked);
    if (state == ProgressState::kSnapshot && sending != nullptr &&
        match_index >= sending->last_included.index) {
        EndSnapshot();
    }
    if (state == ProgressState::kProbe) {
        // The logs match, so requests can be pipelined from here on.
        state = ProgressState::kReplicate;
        next_index = match_index + 1;
        probe_sent = false;
    }
}

void Progress::OnRejected(Index hint) {
    RAFT_CHECK(next_index > match_index + 1);
    // The logs are known to match at match_index, so requests were only lost or reordered.
    if (state == ProgressState::kReplicate) return BecomeProbe();
    next_index = std::clamp(hint, match_index + 1, next_index - 1);
    probe_sent = false;
    awaited_index = 0;
}

void Progress::BecomeProbe() {
    next_index = match_index + 1;
    state = ProgressState::kProbe;
    probe_sent = false;
    needs_resend = false;
    awaited_index = 0;
    inflight.clear();
}

void Progress::Reset(Index hint, std::uint64_t next_round) {
    match_index = 0;
    next_index = std::max<Index>(hint, 1);
    state = ProgressState::kProbe;
    // Probing waits for the next round: a reply to this one could predate the loss.
    probe_sent = true;
    reset_round = next_round;
    needs_resend = false;
    awaited_index = 0;
    inflight.clear();
    sending.reset();
}

void Progress::BeginSnapshot(std::shared_ptr<const Snapshot> snapshot) {
    state = ProgressState::kSnapshot;
    sending = std::move(snapshot);
    stored = 0;
    chunk_sent = false;
    probe_sent = false;
    needs_resend = false;
    awaited_index = 0;
    inflight.clear();
}

void Progress::EndSnapshot() {
    RAFT_CHECK(state == ProgressState::kSnapshot);
    state = ProgressState::kProbe;
    next_index = std::max(match_index, sending->last_included.index) + 1;
    sending.reset();
    stored = 0;
    chunk_sent = false;
    probe_sent = false;
}

}  // namespace raft
