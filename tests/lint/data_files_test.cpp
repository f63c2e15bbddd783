// Tests the reader of data files, and checks the texts of every file in assets/data.
#include <doctest/doctest.h>

#include <regex>
#include <set>
#include <string>

#include "raft/base/data_file.h"
#include "tests/translation_checks.h"

#ifdef __linux__
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#endif

namespace raft::data_files_test {

namespace {

std::set<std::string> Placeholders(const std::string& text) {
    static const std::regex kPlaceholder(R"(\{[a-z_]+\})");
    return {std::sregex_token_iterator(text.begin(), text.end(), kPlaceholder), {}};
}

// Checks the texts in `value` and below it, and returns their number.
int CheckTexts(const DataValue& value) {
    const bool object = value.type() == DataValue::Type::kObject;
    if (!object && value.type() != DataValue::Type::kArray) return 0;
    if (!object || (value.Find("en") == nullptr && value.Find("zh") == nullptr)) {
        int texts = 0;
        for (const DataValue& item : value.Items()) texts += CheckTexts(item);
        return texts;
    }
    INFO(value.path());
    const LocalizedText text = value.Text();
    CHECK_FALSE(text.english().empty());
    CHECK_FALSE(HasChinese(text.english()));
    CHECK(text.LiteralIn(kChinese) != nullptr);
    CHECK(Placeholders(text.In(kChinese)) == Placeholders(text.english()));
    CheckChineseWording(text.In(kChinese));
    return 1;
}

}  // namespace

TEST_CASE("data files: every text is in English and in well-formed Chinese") {
    int texts = 0;
    for (const EmbeddedDataFile& file : EmbeddedDataFiles()) {
        texts += CheckTexts(ReadDataFile(file.name));
    }
    CHECK(texts > 0);
}

TEST_CASE("data files: values keep their types, their order and their paths") {
    const DataValue file = DataValue::Parse(
        "x.json",
        R"({"z": [true, -3, "b"], "a": {"en": "term", "zh": "任期"}, "m": {"en": "S1"}})");
    REQUIRE(file.Items().size() == 3);
    CHECK(file.Items()[0].key() == "z");
    CHECK(file.Find("b") == nullptr);
    const auto items = file.At("z").Items();
    CHECK(items[0].Bool());
    CHECK(items[1].Integer() == -3);
    CHECK(items[2].OneOf({"a", "b"}) == 1);
    CHECK(items[2].path() == "x.json: z.2");
    CHECK(file.At("a").Text() == Bilingual("term", "任期"));
    CHECK(file.At("m").Text().In(kChinese) == "S1");
}

#ifdef __linux__
TEST_CASE("data files: a malformed file aborts the program with a message that names the key") {
    const std::pair<const char*, const char*> cases[] = {
        {R"({"a": {"text": "x"}})", "x.json: a.text: expected an object"},
        {R"({"a": {"text": {"zh": "x"}}})", "x.json: a.text: missing key en"},
        {R"({"a": {"text": {"en": "x", "cn": "x"}}})", "x.json: a.text.cn: assets/translations"},
        {R"({"a": {"txet": 1}})", "x.json: a.txet: unknown key"},
        {R"({"a": {"text": 1, "text": 2}})", "x.json: a: duplicate key text"},
        {R"({"a": [1.5]})", "x.json: a.0: only integers"},
        {"{\"a\":\n{,", "at line 2"}};
    for (const auto& [json, expected] : cases) {
        int ends[2];
        REQUIRE(pipe(ends) == 0);
        const pid_t child = fork();
        if (child == 0) {
            std::signal(SIGABRT, [](int) { _exit(1); });
            dup2(ends[1], STDERR_FILENO);
            const DataValue file = DataValue::Parse("x.json", json);
            file.At("a").CheckKeys({"text"});
            static_cast<void>(file.At("a").At("text").Text());
            _exit(0);
        }
        close(ends[1]);
        int status = 0;
        waitpid(child, &status, 0);
        std::string message(1000, '\0');
        CHECK(read(ends[0], message.data(), message.size()) > 0);
        close(ends[0]);
        CHECK(status != 0);
        CHECK_MESSAGE(message.find(expected) != std::string::npos, message);
    }
}
#endif

}  // namespace raft::data_files_test
