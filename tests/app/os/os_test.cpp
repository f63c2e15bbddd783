// Tests app/os, which has separate implementations for POSIX systems and for Windows.
#include <doctest/doctest.h>

#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#include "app/os/files.h"
#include "app/os/subprocess.h"
#include "app/os/system.h"
#include "tests/app/workspace_fixtures.h"

namespace app::os_test {

TEST_CASE("os: a file with a Unicode name holds any bytes, and can be replaced") {
    const TempDir folder;
    const std::string path = folder.At("选举 é𠀀.raft");
    const std::string bytes("a\r\nb\n\x1A\0c", 8);
    REQUIRE(WriteFileAtomically(path, "old").ok());
    REQUIRE(WriteFileAtomically(path, bytes).ok());
    CHECK(ReadWholeFile(path).value() == bytes);
    CHECK(ReadFileHead(path) == bytes);
    CHECK(folder.Read("选举 é𠀀.raft") == bytes);
    CHECK(ScriptsIn(folder.At("")) == std::vector{path});
}

TEST_CASE("os: errors name their cause") {
    const TempDir folder;
    const std::string missing = folder.At("none/a.raft");
    CHECK(IsWritable(folder.At("")));
    CHECK(CheckWritable(folder.At("a.raft")).ok());
    CHECK(CheckWritable(missing).error().english().ends_with("No such file or directory"));
    CHECK(
        WriteFileAtomically(missing, "").error().english().ends_with("No such file or directory"));
    CHECK(ReadWholeFile(folder.At("")).error().english().find("is a folder") != std::string::npos);
}

TEST_CASE("os: a locked file is taken until its owner is destroyed") {
    const TempDir folder;
    {
        const InstanceLock first(folder.At("window.lock"));
        const InstanceLock second(folder.At("window.lock"));
        CHECK(first.is_first_instance());
        CHECK_FALSE(second.is_first_instance());
    }
    CHECK(InstanceLock(folder.At("window.lock")).is_first_instance());
}

TEST_CASE("os: a timestamp is formatted as in ISO 8601") {
    CHECK(FormatUtc(1'798'013'909) == "2026-12-23T08:18:29Z");
}

TEST_CASE("os: a subprocess exchanges lines through pipes, and can be killed") {
    const std::filesystem::path test_program = doctest::getContextOptions()->binary_name.c_str();
    const std::filesystem::path program = test_program.parent_path() / "raftarium";
    Subprocess child({.arguments = {program.string(), "drive"},
                      .stdin_fd = Subprocess::kPipe,
                      .stdout_fd = Subprocess::kPipe,
                      .new_process_group = true});
    REQUIRE_FALSE(child.start_error());
    child.Send("run 1ms\n");
    while (child.has_open_output_pipe() && !child.stdout_buffer().ends_with("}\n")) child.Poll();
    CHECK(child.stdout_buffer().starts_with("{"));
    CHECK_FALSE(child.exit_status().has_value());
    CHECK_FALSE(child.Kill().ok());

    const Subprocess missing({.arguments = {"raftarium-no-such-program"}});
    CHECK(missing.start_error() == std::errc::no_such_file_or_directory);
}

}  // namespace app::os_test
