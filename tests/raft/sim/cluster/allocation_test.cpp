// Tests that an idle cluster with recording off allocates no memory after warm-up.
//
// Replaces `operator new` to count allocations over ten virtual seconds.
#include <doctest/doctest.h>

#include <cstdlib>
#include <new>

#include "raft/sim/cluster/cluster.h"
#include "tests/raft/sim/extended_cluster.h"

namespace {

std::size_t allocations = 0;

}  // namespace

void* operator new(std::size_t size) {
    allocations += 1;
    void* const memory = std::malloc(size == 0 ? 1 : size);
    if (memory == nullptr) std::abort();
    return memory;
}

// Standard algorithms allocate temporary buffers with this form, and free them with plain delete.
void* operator new(std::size_t size, const std::nothrow_t& /*tag*/) noexcept {
    allocations += 1;
    return std::malloc(size == 0 ? 1 : size);
}

void operator delete(void* memory) noexcept {
    std::free(memory);
}

void operator delete(void* memory, std::size_t /*size*/) noexcept {
    std::free(memory);
}

namespace raft::sim::allocation_test {

TEST_CASE("heartbeats: allocate no memory once the cluster has warmed up") {
    Cluster cluster = ExtendedCluster();
    cluster.SetRecording(false);
    cluster.RunUntil(2 * kSecond);
    REQUIRE(cluster.leader().has_value());
    const std::size_t before = allocations;
    const std::uint64_t delivered = cluster.delivered_count();

    cluster.RunUntil(12 * kSecond);

    CHECK(allocations == before);
    CHECK(cluster.delivered_count() - delivered > 1500);
}

}  // namespace raft::sim::allocation_test
