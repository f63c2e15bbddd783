// Tests the string and UTF-8 helpers of raft/base, especially on invalid input.
#include "raft/base/text.h"

#include <doctest/doctest.h>

namespace raft::text_test {

using Parts = std::vector<std::string_view>;

TEST_CASE("text: trimming, splitting, comparing and hashing") {
    CHECK(Trim(" \ta b\r\n").compare("a b") == 0);
    CHECK(Trim(" . ", " .").empty());
    CHECK((SplitAt(",a,", ',') == Parts{"", "a", ""}));
    CHECK((SplitWords(" a \t bc\n") == Parts{"a", "bc"}));
    CHECK(EqualsIgnoreCase("Az", "aZ"));
    CHECK_FALSE(EqualsIgnoreCase("a", "ab"));
    CHECK(Fnv1a("bar", Fnv1a("foo")) == 0x85944171F73967E8U);  // FNV's test vector for "foobar".
}

TEST_CASE("text: each byte of invalid UTF-8 is one replacement character") {
    // Stray continuation byte, truncated, overlong, surrogate, above U+10FFFF.
    for (const std::string bad :
         {"\x80", "\xE4\xB8", "\xC0\x80", "\xED\xA0\x80", "\xF4\x90\x80\x80"}) {
        const std::string text = "中" + bad;
        CHECK(FindInvalidUtf8(text) == 3U);
        const std::vector<Utf8Char> chars = Utf8Chars(text);
        CHECK(chars.size() == 1 + bad.size());
        CHECK((chars.front().code_point == U'中' && chars.back().code_point == U'\uFFFD'));
    }
    CHECK(TruncateUtf8("a中", 3).size() == 1);
    CHECK(TruncateUtf8("a中", 9).size() == 4);
    CHECK(Utf16ToUtf8(u"a中😀") == "a中😀");
    CHECK(FindInvalidUtf8(Utf16ToUtf8({u'a', 0xD83D})) == 1U);
}

}  // namespace raft::text_test
