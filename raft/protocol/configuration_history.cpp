// Keeps the list of configurations in step with the log.
#include "raft/protocol/configuration_history.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"
#include "raft/protocol/node_options.h"

namespace raft {

ConfigurationHistory::ConfigurationHistory(std::shared_ptr<const Configuration> initial)
    : initial_(std::move(initial)) {
    RAFT_CHECK(initial_ != nullptr);
    known_.push_back({0, initial_});
}

const IndexedConfiguration& ConfigurationHistory::AsOf(Index index) const {
    const auto found =
        std::find_if(known_.rbegin(), known_.rend(),
                     [index](const IndexedConfiguration& config) { return config.index <= index; });
    return found == known_.rend() ? known_.front() : *found;
}

const IndexedConfiguration& ConfigurationHistory::previous() const {
    return known_.size() > 1 ? known_[known_.size() - 2] : latest();
}

void ConfigurationHistory::Load(const Snapshot* snapshot, const Log& log,
                                std::optional<Index> applied) {
    known_.clear();
    if (snapshot != nullptr) {
        known_.push_back({snapshot->configuration_index, snapshot->configuration});
    } else {
        known_.push_back({0, initial_});
    }
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        const Entry& entry = log.At(index);
        if (entry.configuration() != nullptr) Append(index, entry);
    }
    applied_.reset();
    if (HasVariant(applied.has_value()))
        applied_ = std::max(AsOf(*applied).index, previous().index);
}

void ConfigurationHistory::Append(Index index, const Entry& entry) {
    known_.push_back({index, {entry.payload, entry.configuration()}});
}

// The server falls back to the previous configuration (dissertation §4.1).
void ConfigurationHistory::TruncateAfter(Index last) {
    while (latest().index > last) known_.pop_back();
    if (HasVariant(applied_.has_value())) applied_ = InEffect().index;
}

void ConfigurationHistory::Compact(const Snapshot& snapshot, const Log& log) {
    std::erase_if(known_, [&](const IndexedConfiguration& config) {
        return config.index < log.first_index() || config.index > log.last_index();
    });
    known_.insert(known_.begin(), {snapshot.configuration_index, snapshot.configuration});
}

void ConfigurationHistory::SetWhenApplied(bool when_applied) {
    applied_ = when_applied ? std::optional(previous().index) : std::nullopt;
}

}  // namespace raft
