// Tests localization: placeholder substitution, per-language typography and fallback to English.
#include "raft/base/i18n.h"

#include <doctest/doctest.h>

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "tests/translation_checks.h"

namespace raft::i18n_test {

namespace {

// Formats `pattern` with `what` in every placeholder.
std::string Filled(std::string_view pattern, const std::string& what,
                   Language language = kChinese) {
    return FormatPattern(pattern, language, [&](std::string_view /*name*/) { return what; });
}

}  // namespace

TEST_CASE("i18n: languages are identified by code, and English comes first") {
    CHECK(Languages().front() == "en");
    CHECK(LanguageOf("en") == Language::kEnglish);
    CHECK(CodeOf(kChinese) == "zh");
    CHECK_FALSE(LanguageOf("").has_value());
    CHECK_FALSE(LanguageOf("zz").has_value());
}

TEST_CASE("i18n: a message is its own English text, and Chinese comes from the catalog") {
    const MsgId leads = _("there is no leader");
    CHECK(std::string(leads.english()) == "there is no leader");
    CHECK(std::string(leads.In(Language::kEnglish)) == "there is no leader");
    CHECK(std::string(leads.In(kChinese)) == "当前没有领导者");
    CHECK(LocalizedText(leads).In(kChinese) == "当前没有领导者");
}

TEST_CASE("i18n: a missing translation falls back to English") {
    const MsgId lacking = _("no file of words has {what}");
    CHECK(std::string(lacking.In(kChinese)) == lacking.english());
    CHECK(FormatText(lacking, {{"what", "this"}}).In(kChinese) == "no file of words has this");
    // Ids that sort before the catalog's first message and after its last.
    CHECK(std::string(_("\x01").In(kChinese)) == "\x01");
    CHECK(std::string(_("\x7f").In(kChinese)) == "\x7f");
    CHECK(std::string(MsgId().In(kChinese)).empty());
}

TEST_CASE("i18n: a context distinguishes messages with the same English text") {
    const MsgId role = _("leader");
    const MsgId keyword = _("leader", "a word to be typed");
    CHECK(std::string(role.english()) == keyword.english());
    CHECK(std::string(role.In(kChinese)) == "领导者");
    CHECK(std::string(keyword.In(kChinese)) == "“leader”");
    CHECK_FALSE(role == keyword);
    CHECK(std::string(_("leader", "no such context").In(kChinese)) == "leader");
}

TEST_CASE("i18n: an argument is either language-independent or translated") {
    const LocalizedText same =
        FormatText(_("{server} is in term {term}"), {{"server", "S1"}, {"term", 3}});
    CHECK(same.english() == "S1 is in term 3");
    CHECK(same.In(kChinese) == "S1 在任期 3");

    const LocalizedText differs =
        FormatText(_("expected \"{condition}\", but {found}"),
                   {{"condition", "leader"}, {"found", _("there is no leader")}});
    CHECK(differs.english() == "expected \"leader\", but there is no leader");
    CHECK(differs.In(kChinese) == "应为“leader”，但是当前没有领导者");
}

TEST_CASE("i18n: a formatted text can be an argument, and is not expanded again") {
    const LocalizedText inner =
        FormatText(_("{server} is the leader"), {{"server", "{condition}"}});
    const LocalizedText outer = FormatText(_("expected \"{condition}\", but {found}"),
                                           {{"found", inner}, {"condition", "S2 leader"}});

    CHECK(outer.english() == "expected \"S2 leader\", but {condition} is the leader");
    CHECK(outer.In(kChinese) == "应为“S2 leader”，但是 {condition} 是领导者");
}

TEST_CASE("i18n: braces that are not placeholders are kept") {
    const LocalizedText filled = FormatText(_("{S1 S2} and {x} and {"), {{"x", 1}});
    CHECK(filled.english() == "{S1 S2} and 1 and {");
    CHECK(filled.In(kChinese) == "{S1 S2} and 1 and {");
    CHECK(FormatText({}, {}).empty());
    CHECK(FormatText({}, {}).english().empty());
}

TEST_CASE("i18n: only Chinese gets a space between CJK and Latin at a placeholder") {
    CHECK(Filled("at{what}of", "S1", Language::kEnglish) == "atS1of");
    CHECK(Filled("at{what}of", "键", Language::kEnglish) == "at键of");

    CHECK(Filled("在{what}的", "S1") == "在 S1 的");
    CHECK(Filled("在{what}的", "#17") == "在 #17 的");
    CHECK(Filled("在{what}的", "{S1}") == "在 {S1} 的");
    CHECK(Filled("在{what}的", "5%") == "在 5% 的");
    CHECK(Filled("在{what}的", " S1 ") == "在 S1 的");
    CHECK(Filled("在{what}的", "中文") == "在中文的");
    CHECK(Filled("在{what}的", "“S1”") == "在“S1”的");
    CHECK(Filled("在{what}的", "") == "在的");
    // A space next to a placeholder is dropped if the argument is Chinese.
    CHECK(Filled("在 {what} 的", "S1") == "在 S1 的");
    CHECK(Filled("在 {what} 的", "中文") == "在中文的");
    CHECK(Filled("{a}1", "键") == "键 1");
}

TEST_CASE("i18n: FormatPattern passes the text between placeholders to a callback") {
    const auto between = [](std::string_view text) { return "<" + std::string(text) + ">"; };
    const auto filling = [](std::string_view name) -> std::optional<std::string> {
        if (name != "x") return std::nullopt;
        return "1";
    };
    CHECK(FormatPattern("a {x} b {y}", Language::kEnglish, filling, between) == "<a >1< b >{y}<>");
}

TEST_CASE("i18n: a long argument is elided in the middle, at character boundaries") {
    const auto quoted = [](const std::string& name) {
        return FormatText(_("{name}"), {{"name", name}}).english();
    };
    const std::string usual(160, 'a');
    CHECK(quoted(usual) == usual);
    CHECK(quoted("b" + usual + "c") ==
          "b" + std::string(79, 'a') + "…" + std::string(79, 'a') + "c");

    std::string chinese;
    for (int i = 0; i < 1000; ++i) chinese += "键";
    const std::string excerpt = quoted("a" + chinese);
    CHECK(excerpt.size() < 170);
    CHECK(excerpt == "a" + chinese.substr(0, 78) + "…" + chinese.substr(0, 78));
    // A `LocalizedText` argument is never elided.
    CHECK(FormatText(_("{all}"), {{"all", LocalizedText(chinese)}}).english() == chinese);
}

TEST_CASE("i18n: a literal text is the same in all languages until it is translated") {
    LocalizedText text(std::string("Watch {S1}."));
    CHECK(text.In(kChinese) == "Watch {S1}.");
    CHECK(text.LiteralIn(kChinese) == nullptr);
    REQUIRE(text.LiteralIn(Language::kEnglish) != nullptr);
    CHECK(*text.LiteralIn(Language::kEnglish) == "Watch {S1}.");

    const LocalizedText before = text;
    text.Write(kChinese, "注意 {S1}。");
    CHECK(text.english() == "Watch {S1}.");
    CHECK(text.In(kChinese) == "注意 {S1}。");
    CHECK_FALSE(text == before);
    CHECK(text == Bilingual("Watch {S1}.", "注意 {S1}。"));

    CHECK(LocalizedText(_("there is no leader")).LiteralIn(Language::kEnglish) == nullptr);
}

TEST_CASE("i18n: texts are equal if their message and arguments are equal") {
    const auto in_term = [](int term) {
        return FormatText(_("{server} is in term {term}"), {{"server", "S1"}, {"term", term}});
    };
    CHECK(in_term(3) == in_term(3));
    CHECK_FALSE(in_term(3) == in_term(4));
    CHECK_FALSE(in_term(3) == LocalizedText(in_term(3).english()));
}

// Only `_` can create a `MsgId`, so that xgettext finds every message.
static_assert(!std::is_convertible_v<std::string, LocalizedText>);
static_assert(!std::is_convertible_v<const char*, LocalizedText>);
static_assert(!std::is_constructible_v<MsgId, const char*>);
static_assert(std::is_convertible_v<MsgId, LocalizedText>);

}  // namespace raft::i18n_test
