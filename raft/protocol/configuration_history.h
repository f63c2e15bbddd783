// ConfigurationHistory mirrors the configuration entries of a server's log, and knows which one is
// in effect (§6; dissertation §4.1).
#pragma once

#include <memory>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/log.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/types.h"

namespace raft {

struct IndexedConfiguration {
    Index index = 0;  // Of its log entry; 0 for the initial configuration.
    std::shared_ptr<const Configuration> configuration{};
};

// References that the accessors return are valid until the next change.
class ConfigurationHistory {
  public:
    // `initial` is in effect until the log contains a configuration. REQUIRES: it is not null.
    explicit ConfigurationHistory(std::shared_ptr<const Configuration> initial);

    // The latest configuration at or below `index`, or the earliest known one.
    [[nodiscard]] const IndexedConfiguration& AsOf(Index index) const;
    // The configuration in effect, committed or not (§6).
    [[nodiscard]] const IndexedConfiguration& latest() const { return configurations_.back(); }
    // The configuration before latest(), or latest() if no earlier one is known.
    [[nodiscard]] const IndexedConfiguration& previous() const;
    [[nodiscard]] const Configuration& initial() const { return *initial_; }

    // ---- Following the log ----

    // Starts over after a restart. `snapshot` may be null.
    void Load(const Snapshot* snapshot, const Log& log);
    // REQUIRES: `entry` holds a configuration, and index > latest().index.
    void Append(Index index, const Entry& entry);
    // Forgets the configurations after `last_index`, so that an earlier one is the latest again.
    void TruncateAfter(Index last_index);
    // Puts the configuration of `snapshot` in place of those that are no longer in `log`.
    void Compact(const Snapshot& snapshot, const Log& log);

  private:
    friend class Fingerprint;

    std::shared_ptr<const Configuration> initial_;
    // The configuration at the base of the log, then those in the log, by index. Never empty.
    std::vector<IndexedConfiguration> configurations_{};
};

}  // namespace raft
