// Tests `Log`, including that copies are independent of each other.
//
// Covers §3.5, Fig. 3.6 (Log Matching) and §5.1 (the consistency check at the snapshot boundary).
// Randomly modified copies are compared with plain vectors.
#include "raft/protocol/log.h"

#include <doctest/doctest.h>

#include "raft/base/random.h"
#include "tests/raft/protocol/helpers.h"

namespace raft::log_test {

namespace {

Log LogOfLength(Index length) {
    return LogOf(Terms(length, 1));
}

}  // namespace

TEST_CASE("log: starts empty, and always matches at index 0") {
    const Log log;

    CHECK(log.empty());
    CHECK(log.first_index() == 1);
    CHECK(log.last_index() == 0);
    CHECK(log.last() == EntryId{0, 0});
    CHECK(log.Matches({0, 0}));
    CHECK_FALSE(log.Matches({1, 1}));
}

TEST_CASE("log: matches an entry by index and term") {
    const Log log = LogOf({1, 1, 4});

    CHECK(log.Matches({0, 0}));
    CHECK(log.Matches({1, 2}));
    CHECK(log.Matches({4, 3}));
    CHECK_FALSE(log.Matches({4, 2}));
    CHECK_FALSE(log.Matches({1, 3}));
    CHECK_FALSE(log.Matches({4, 4}));
    CHECK(log.TermAt(3) == Term{4});
    CHECK_FALSE(log.TermAt(4).has_value());
    CHECK(log.last() == EntryId{4, 3});
}

TEST_CASE("log: Slice is clamped to the last entry") {
    const Log log = LogOf({1, 2, 3});

    const Entries two = log.Slice(2, 2);

    REQUIRE(two.size() == 2);
    CHECK(two[0].term == 2);
    CHECK(SameContent(two[1], EntryAt({3, 3})));
    CHECK(log.Slice(2, 9).size() == 2);
    CHECK(log.Slice(1, 1).size() == 1);
    CHECK(log.Slice(2, 0).empty());
    CHECK(log.Slice(4, 5).empty());
}

TEST_CASE("log: finds where a term begins and ends") {
    const Log log = LogOf({1, 1, 4, 4, 4, 6});

    CHECK(log.FirstIndexOfTermAt(1) == 1);
    CHECK(log.FirstIndexOfTermAt(2) == 1);
    CHECK(log.FirstIndexOfTermAt(5) == 3);
    CHECK(log.FirstIndexOfTermAt(6) == 6);
    CHECK(log.LastIndexOfTerm(1) == Index{2});
    CHECK(log.LastIndexOfTerm(4) == Index{5});
    CHECK(log.LastIndexOfTerm(6) == Index{6});
    CHECK_FALSE(log.LastIndexOfTerm(5).has_value());
    CHECK_FALSE(log.LastIndexOfTerm(9).has_value());
    CHECK_FALSE(Log().LastIndexOfTerm(1).has_value());
}

TEST_CASE("log: truncation removes the tail, and appends continue from there") {
    for (const Index length : {1U, 31U, 32U, 33U, 64U, 65U, 100U}) {
        Log log = LogOfLength(length);

        log.TruncateAfter(length - 1);
        CHECK(log.last_index() == length - 1);
        CHECK_FALSE(log.TermAt(length).has_value());

        log.Append(EntryAt({2, length}));
        log.Append(EntryAt({2, length + 1}));
        CHECK(log.last() == EntryId{2, length + 1});
        CHECK(SameContent(log.At(length), EntryAt({2, length})));

        log.TruncateAfter(0);
        CHECK(log.empty());
        CHECK(log.last() == EntryId{0, 0});
    }
}

TEST_CASE("log: appending to a copy does not change the original") {
    for (const Index length : {1U, 5U, 31U, 32U, 33U, 63U, 64U, 1023U, 1024U, 1025U}) {
        CAPTURE(length);
        Log original = LogOfLength(length);
        Log copy = original;

        copy.Append(EntryAt({2, length + 1}));
        CHECK(original.last() == EntryId{1, length});
        original.Append(EntryAt({3, length + 1}));

        CHECK(copy.At(length + 1).term == 2);
        CHECK(original.At(length + 1).term == 3);
        CHECK(SameContent(copy.At(length + 1), EntryAt({2, length + 1})));
    }
}

TEST_CASE("log: replacing the tail of a copy does not change the original") {
    const Log original = LogOfLength(40);
    Log copy = original;

    copy.TruncateAfter(35);
    copy.Append(EntryAt({2, 36}));

    CHECK(original.last() == EntryId{1, 40});
    CHECK(original.At(36).term == 1);
    CHECK(SameContent(original.At(36), EntryAt({1, 36})));
    CHECK(copy.last() == EntryId{2, 36});
    CHECK(copy.At(35).term == 1);
}

TEST_CASE("log: compaction keeps the last included index and term, and later entries") {
    constexpr Index kLength = 2100;
    for (const Index last : {1U, 20U, 31U, 32U, 33U, 64U, 1023U, 1024U, 1025U, 2048U, 2100U}) {
        CAPTURE(last);
        Log log = LogOfLength(kLength);
        const Log copy = log;

        log.CompactTo(last);

        CHECK(log.base() == EntryId{1, last});
        CHECK(log.first_index() == last + 1);
        CHECK(log.last() == EntryId{1, kLength});
        CHECK(log.Matches({1, last}));
        CHECK_FALSE(log.TermAt(last - 1).has_value());
        CHECK(log.empty() == (last == kLength));
        log.Append(EntryAt({2, kLength + 1}));
        CHECK(log.At(kLength + 1).term == 2);
        if (last < kLength) CHECK(SameContent(log.At(last + 1), EntryAt({1, last + 1})));
        CHECK(copy.SameAs(LogOfLength(kLength)));
    }
}

TEST_CASE("log: ResetTo discards all entries and continues after the new base") {
    Log log = LogOfLength(10);

    log.ResetTo({3, 50});

    CHECK(log.empty());
    CHECK(log.last() == EntryId{3, 50});
    CHECK(log.Matches({3, 50}));
    CHECK_FALSE(log.Matches({1, 10}));
    log.TruncateAfter(50);
    log.Append(EntryAt({4, 51}));
    CHECK(log.At(51).term == 4);
}

TEST_CASE("log: SameAs compares the base and all entries") {
    CHECK(LogOf({1, 2}).SameAs(LogOf({1, 2})));
    CHECK_FALSE(LogOf({1, 2}).SameAs(LogOf({1, 3})));
    CHECK_FALSE(LogOf({1, 2}).SameAs(LogOf({1, 2, 2})));
    CHECK_FALSE(LogOf({1, 3, 3}).SameAs(LogOf({2, 3, 3})));

    Log other = LogOf({1});
    other.Append({2, Put("k2", "another value")});
    CHECK_FALSE(LogOf({1, 2}).SameAs(other));

    Log compacted = LogOf({1, 2});
    compacted.CompactTo(1);
    CHECK_FALSE(LogOf({1, 2}).SameAs(compacted));
}

TEST_CASE("log: logs that share memory can still be modified independently") {
    Log other = LogOfLength(100);
    Log log = LogOfLength(70);
    const Entry* const own = &log.At(1);

    log.ShareWith(other);

    CHECK(&log.At(1) != own);
    CHECK(&log.At(64) == &other.At(64));
    CHECK(&log.At(65) != &other.At(65));
    log.TruncateAfter(40);
    log.Append(EntryAt({2, 41}));
    other.TruncateAfter(50);
    other.Append(EntryAt({3, 51}));
    CHECK(other.At(41).term == 1);
    CHECK(log.last() == EntryId{2, 41});
    CHECK(other.last() == EntryId{3, 51});
}

TEST_CASE("log: copies changed at random match a model of plain vectors") {
    Rng random(3);
    struct Pair {
        Log log{};
        Terms plain{};
    };
    std::vector<Pair> pairs(4);
    for (int step = 0; step < 20'000; ++step) {
        Pair& pair = pairs[random.Next() % pairs.size()];
        switch (random.Next() % 8) {
            case 0:
                pair = pairs[random.Next() % pairs.size()];
                break;
            case 1: {
                const Index last = random.Next() % (pair.plain.size() + 1);
                pair.log.TruncateAfter(last);
                pair.plain.resize(last);
                break;
            }
            case 2:
                pair.log.ShareWith(pairs[random.Next() % pairs.size()].log);
                break;
            default:
                for (std::uint64_t n = random.Next() % 12; n > 0; --n) {
                    // Each step uses a new term, so that any mix-up is detected.
                    const auto term = static_cast<Term>(step) + 1;
                    pair.plain.push_back(term);
                    pair.log.Append(EntryAt({term, pair.plain.size()}));
                }
                break;
        }
        for (const Pair& each : pairs) {
            REQUIRE(each.log.last_index() == each.plain.size());
            REQUIRE(TermsOf(each.log) == each.plain);
        }
    }
}

}  // namespace raft::log_test
