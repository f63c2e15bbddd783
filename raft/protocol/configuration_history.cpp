// Keeps the list of configurations in step with the log.
#include "raft/protocol/configuration_history.h"

#include <algorithm>
#include <utility>

#include "raft/base/check.h"

namespace raft {

ConfigurationHistory::ConfigurationHistory(std::shared_ptr<const Configuration> initial)
    : initial_(std::move(initial)) {
    RAFT_CHECK(initial_ != nullptr);
    configurations_.push_back({0, initial_});
}

const IndexedConfiguration& ConfigurationHistory::AsOf(Index index) const {
    const auto found =
        std::find_if(configurations_.rbegin(), configurations_.rend(),
                     [index](const IndexedConfiguration& config) { return config.index <= index; });
    return found == configurations_.rend() ? configurations_.front() : *found;
}

const IndexedConfiguration& ConfigurationHistory::previous() const {
    return configurations_.size() > 1 ? configurations_[configurations_.size() - 2] : latest();
}

void ConfigurationHistory::Load(const Snapshot* snapshot, const Log& log) {
    configurations_.clear();
    if (snapshot != nullptr) {
        configurations_.push_back({snapshot->configuration_index, snapshot->configuration});
    } else {
        configurations_.push_back({0, initial_});
    }
    if (!log.may_have_configurations()) return;
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        const Entry& entry = log.At(index);
        if (entry.configuration() != nullptr) Append(index, entry);
    }
}

void ConfigurationHistory::Append(Index index, const Entry& entry) {
    configurations_.push_back({index, {entry.payload, entry.configuration()}});
}

// The server falls back to the previous configuration (dissertation §4.1).
void ConfigurationHistory::TruncateAfter(Index last_index) {
    while (latest().index > last_index) configurations_.pop_back();
}

void ConfigurationHistory::Compact(const Snapshot& snapshot, const Log& log) {
    std::erase_if(configurations_, [&](const IndexedConfiguration& config) {
        return config.index < log.first_index() || config.index > log.last_index();
    });
    configurations_.insert(configurations_.begin(),
                           {snapshot.configuration_index, snapshot.configuration});
}

}  // namespace raft
