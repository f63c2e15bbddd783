// What the tests need beyond doctest: skipping at run time, golden files, and lists with items.
//
// Implemented in tests/main.cpp, which every test program links.
//
// A test program fails if one of its assertions never ran, as in a loop over an empty list. The
// comment "May not run: REASON" exempts the rest of its block.
#pragma once

#include <doctest/doctest.h>

#include <iterator>
#include <string>
#include <utility>

// Reports that the current test case cannot run on this machine; the caller then returns. Unless
// another case fails, the program exits with status 77, which CTest reports as "skipped".
void Skip(const std::string& reason);

// Returns `items`, and fails the current test case if there are none. A check that holds for every
// item would then say nothing.
template <class Items>
Items NonEmpty(Items&& items) {
    REQUIRE_FALSE(std::empty(items));
    return std::forward<Items>(items);
}

// Fails the current test case, and prints a diff, unless `actual` equals the contents of the file
// tests/golden/`name`.
//
// With RAFTARIUM_UPDATE_GOLDEN=1 a file that differs is rewritten. The test case still fails, so
// that a run which compared nothing is never reported as passed.
void CheckGolden(const std::string& name, const std::string& actual);
