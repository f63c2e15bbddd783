// What the tests need beyond doctest: skipping at run time, and golden files.
//
// Implemented in tests/main.cpp, which every test program links.
#pragma once

#include <string>

// Reports that the current test case cannot run on this machine; the caller then returns. Unless
// another case fails, the program exits with status 77, which CTest reports as "skipped".
void Skip(const std::string& reason);

// Fails the current test case, and prints a diff, unless `actual` equals the contents of the file
// tests/golden/`name`. Integers may differ by up to `tolerance`, except inside quotes and colors.
//
// With RAFTARIUM_UPDATE_GOLDEN=1 a file that differs is rewritten. The test case still fails, so
// that a run which compared nothing is never reported as passed.
void CheckGolden(const std::string& name, const std::string& actual, int tolerance = 0);
