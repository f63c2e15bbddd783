// Each subprocess has its own libuv event loop, so that no state is shared between threads.

#include "app/os/subprocess.h"

#include <uv.h>
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <mutex>
#include <utility>

#ifndef _WIN32
#include <fcntl.h>
#include <sys/resource.h>

#include "app/os/watchdog.h"

extern char** environ;  // NOLINT(readability-redundant-declaration): not declared on macOS.
#endif

namespace app {

namespace {

void PrepareFileDescriptors() {
#ifndef _WIN32
    // libuv asserts that its own descriptors are above 2, so fill any closed standard stream.
    for (int stream = 0; stream <= 2; ++stream) {
        if (fcntl(stream, F_GETFD) < 0) open("/dev/null", O_RDONLY);
    }
    // A subprocess needs eight descriptors, and the lab tester runs one per core. On a large
    // machine, that exceeds the usual soft limit: 1,024 on Linux, and 256 on macOS.
    rlimit limit{};
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    limit.rlim_cur = std::max(limit.rlim_cur, std::min<rlim_t>(limit.rlim_max, 10'240));
    setrlimit(RLIMIT_NOFILE, &limit);
#endif
}

void CloseUvHandle(uv_handle_t* handle, void* /*unused*/ = nullptr) {
    if (uv_is_closing(handle) == 0) uv_close(handle, nullptr);
}

// Returns the environment of this process with `changes`, each "NAME=VALUE".
std::vector<std::string> ChangedEnvironment(const std::vector<std::string>& changes) {
    std::vector<std::string> variables = changes;
    uv_env_item_t* items = nullptr;
    int count = 0;
    if (uv_os_environ(&items, &count) != 0) return variables;
    for (int i = 0; i < count; ++i) {
        const std::string name = std::string(items[i].name) + "=";
        const auto replaces = [&](const std::string& change) { return change.starts_with(name); };
        if (std::ranges::none_of(changes, replaces)) variables.push_back(name + items[i].value);
    }
    uv_os_free_environ(items, count);
    return variables;
}

// Returns pointers into `arguments`, followed by null.
std::vector<char*> NullTerminated(const std::vector<std::string>& arguments) {
    std::vector<char*> pointers;
    pointers.reserve(arguments.size() + 1);
    for (const std::string& argument : arguments)
        pointers.push_back(const_cast<char*>(argument.c_str()));
    pointers.push_back(nullptr);
    return pointers;
}

// libuv's error codes are negated errno values on Unix, but not on Windows.
class UvCategory final : public std::error_category {
  public:
    [[nodiscard]] const char* name() const noexcept override { return "libuv"; }
    [[nodiscard]] std::string message(int code) const override { return uv_strerror(code); }
    [[nodiscard]] std::error_condition default_error_condition(int code) const noexcept override {
        if (code == UV_ENOENT) return std::errc::no_such_file_or_directory;
        return {code, *this};
    }
};

}  // namespace

#ifdef _WIN32
// A child and its descendants, as a job object. They are also killed if this process ends.
class ProcessGroup {
  public:
    // Ctrl+C does not reach a child that has its own console. Without a console, every console
    // program that the child starts would open a window. libuv kills a child at exit unless it is
    // detached.
    static unsigned SpawnFlags(bool own_group) {
        return own_group ? UV_PROCESS_WINDOWS_HIDE_CONSOLE : UV_PROCESS_DETACHED;
    }
    void Prepare(uv_process_options_t& /*spawn*/) {}
    void Adopt(uv_process_t& leader) {
        job_.reset(CreateJobObjectW(nullptr, nullptr));
        JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
        limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
        SetInformationJobObject(job_.get(), JobObjectExtendedLimitInformation, &limits,
                                sizeof limits);
        AssignProcessToJobObject(job_.get(), leader.process_handle);
    }
    void Kill(uv_process_t& leader) {
        uv_process_kill(&leader, SIGKILL);
        job_.reset();
    }

  private:
    std::unique_ptr<void, decltype(&CloseHandle)> job_{nullptr, CloseHandle};
};
#else
// A child and its descendants, as the process group that a detached child leads. The watchdog
// kills them if this process ends.
class ProcessGroup {
  public:
    static unsigned SpawnFlags(bool own_group) { return own_group ? UV_PROCESS_DETACHED : 0; }
    // Adds the watchdog's marker to the child's environment.
    void Prepare(uv_process_options_t& spawn) {
        for (char** entry = spawn.env != nullptr ? spawn.env : environ; *entry != nullptr; ++entry)
            environment_.push_back(*entry);
        environment_.push_back(const_cast<char*>(watchdog::Marker()));
        environment_.push_back(nullptr);
        spawn.env = environment_.data();
    }
    void Adopt(uv_process_t& leader) { watchdog::Watch(leader.pid); }
    void Kill(uv_process_t& leader) {
        uv_kill(-leader.pid, SIGKILL);
        watchdog::Forget(leader.pid);
    }

  private:
    std::vector<char*> environment_{};
};
#endif

// This process's end of a pipe to the child.
struct ChildPipe {
    uv_pipe_t handle{};
    uv_file child_end = -1;
    bool reading = false;
    std::string received{};

    uv_stream_t* stream() { return reinterpret_cast<uv_stream_t*>(&handle); }

    // Describes the child's end in `stdio`. Returns a libuv error code.
    int Open(uv_loop_t* loop, bool to_child, uv_stdio_container_t& stdio) {
        uv_pipe_init(loop, &handle, 0);
        handle.data = this;
#ifdef _WIN32
        // libuv gives the child a hidden console only if it inherits no descriptor.
        stdio.flags = static_cast<uv_stdio_flags>(UV_CREATE_PIPE |
                                                  (to_child ? UV_READABLE_PIPE : UV_WRITABLE_PIPE));
        stdio.data.stream = stream();
        return 0;
#else
        // UV_CREATE_PIPE would make a socket, which the child could not open as /dev/stdout.
        std::array<uv_file, 2> ends{};
        if (const int error = uv_pipe(ends.data(), 0, 0)) return error;
        stdio.flags = UV_INHERIT_FD;
        stdio.data.fd = child_end = ends[to_child ? 0 : 1];
        return uv_pipe_open(&handle, ends[to_child ? 1 : 0]);
#endif
    }

    void StartReading() {
        reading = uv_read_start(stream(), Allocate, OnRead) == 0;
    }

    void CloseChildEnd() {
        if (child_end < 0) return;
        uv_fs_t request;
        uv_fs_close(nullptr, &request, child_end, nullptr);
        child_end = -1;
    }

    static void Allocate(uv_handle_t* /*handle*/, std::size_t /*suggested*/, uv_buf_t* buffer) {
        thread_local std::array<char, 65536> bytes;
        *buffer = uv_buf_init(bytes.data(), bytes.size());
    }

    static void OnRead(uv_stream_t* stream, ssize_t count, const uv_buf_t* buffer) {
        ChildPipe& pipe = *static_cast<ChildPipe*>(stream->data);
        if (count > 0) pipe.received.append(buffer->base, static_cast<std::size_t>(count));
        if (count < 0) pipe.reading = false;
    }
};

struct Subprocess::Handles {
    uv_loop_t loop{};
    uv_timer_t timer{};  // Limits how long `Poll` blocks.
    uv_process_t process{};
    std::array<ChildPipe, 3> pipes{};  // Standard input, output and error.
    ProcessGroup group{};
    bool has_loop = false;
    bool must_kill = false;
    int start_error = 0;  // A libuv error code.
    std::optional<ExitStatus> exit{};

    int Start(const Options& options);
};

int Subprocess::Handles::Start(const Options& options) {
    if (const int error = uv_loop_init(&loop)) return error;
    has_loop = true;
    uv_timer_init(&loop, &timer);
    const uv_timer_cb wake_up = [](uv_timer_t*) {};
    uv_timer_start(&timer, wake_up, 50, 50);

    const std::array streams{options.stdin_fd, options.stdout_fd, options.stderr_fd};
    std::array<uv_stdio_container_t, 3> stdio{};
    for (std::size_t i = 0; i < streams.size(); ++i) {
        stdio[i].flags = streams[i] == kNullDevice ? UV_IGNORE : UV_INHERIT_FD;
        stdio[i].data.fd = streams[i];
        if (streams[i] != kPipe) continue;
        if (const int error = pipes[i].Open(&loop, i == 0, stdio[i])) return error;
    }
    std::vector<char*> arguments = NullTerminated(options.arguments);
    std::vector<std::string> variables;
    if (!options.environment.empty()) variables = ChangedEnvironment(options.environment);
    std::vector<char*> environment = NullTerminated(variables);

    uv_process_options_t spawn{};
    spawn.file = arguments[0];
    spawn.args = arguments.data();
    if (!variables.empty()) spawn.env = environment.data();
    if (!options.working_directory.empty()) spawn.cwd = options.working_directory.c_str();
    spawn.flags = ProcessGroup::SpawnFlags(options.new_process_group);
    spawn.stdio_count = stdio.size();
    spawn.stdio = stdio.data();
    spawn.exit_cb = [](uv_process_t* child, std::int64_t code, int signal) {
        static_cast<Handles*>(child->data)->exit = ExitStatus{code, signal};
    };
    process.data = this;
    if (options.new_process_group) group.Prepare(spawn);
    const int error = uv_spawn(&loop, &process, &spawn);
    must_kill = error == 0 && options.new_process_group;
    if (must_kill) group.Adopt(process);
    for (std::size_t i = 1; i < streams.size() && error == 0; ++i) {
        if (streams[i] == kPipe) pipes[i].StartReading();
    }
    // The child's end of its input stays open here too, so that writing never raises SIGPIPE.
    pipes[1].CloseChildEnd();
    pipes[2].CloseChildEnd();
    return error;
}

Subprocess::Subprocess(const Options& options) : handles_(std::make_unique<Handles>()) {
    static std::once_flag once;
    std::call_once(once, PrepareFileDescriptors);
    handles_->start_error = handles_->Start(options);
}

Subprocess::~Subprocess() {
    if (!handles_->has_loop) return;
    if (handles_->must_kill) Kill();
    uv_walk(&handles_->loop, CloseUvHandle, nullptr);
    uv_run(&handles_->loop, UV_RUN_DEFAULT);
    uv_loop_close(&handles_->loop);
    for (ChildPipe& pipe : handles_->pipes) pipe.CloseChildEnd();
}

std::error_code Subprocess::start_error() const {
    static const UvCategory category;
    return {handles_->start_error, category};
}

void Subprocess::Send(std::string_view bytes) {
    uv_stream_t* const input = handles_->pipes[0].stream();
    const auto buffer_of = [](std::string_view text) {
        return uv_buf_init(const_cast<char*>(text.data()), static_cast<unsigned>(text.size()));
    };
    uv_buf_t buffer = buffer_of(bytes);
    bytes.remove_prefix(static_cast<std::size_t>(std::max(uv_try_write(input, &buffer, 1), 0)));
    if (bytes.empty()) return;

    struct Write {
        uv_write_t request{};
        std::string bytes{};
    };
    auto* const pending_write = new Write{.bytes = std::string(bytes)};
    pending_write->request.data = pending_write;
    buffer = buffer_of(pending_write->bytes);
    const uv_write_cb on_written = [](uv_write_t* request, int) {
        delete static_cast<Write*>(request->data);
    };
    if (uv_write(&pending_write->request, input, &buffer, 1, on_written) != 0) delete pending_write;
}

bool Subprocess::has_pending_input() const {
    return uv_stream_get_write_queue_size(handles_->pipes[0].stream()) > 0;
}

void Subprocess::CloseInput() {
    CloseUvHandle(reinterpret_cast<uv_handle_t*>(&handles_->pipes[0].handle));
}

void Subprocess::Poll() {
    uv_run(&handles_->loop, UV_RUN_ONCE);
}

std::string& Subprocess::stdout_buffer() {
    return handles_->pipes[1].received;
}

std::string& Subprocess::stderr_buffer() {
    return handles_->pipes[2].received;
}

bool Subprocess::has_open_output_pipe() const {
    return handles_->pipes[1].reading || handles_->pipes[2].reading;
}

std::optional<Subprocess::ExitStatus> Subprocess::exit_status() const {
    return handles_->exit;
}

Subprocess::ExitStatus Subprocess::Wait() {
    while (!handles_->exit) Poll();
    return *handles_->exit;
}

Subprocess::ExitStatus Subprocess::Kill() {
    if (std::exchange(handles_->must_kill, false)) handles_->group.Kill(handles_->process);
    return Wait();
}

std::string Subprocess::ExitStatus::Text() const {
    static constexpr std::pair<int, const char*> kNames[] = {
        {SIGABRT, "SIGABRT"}, {SIGFPE, "SIGFPE"},   {SIGHUP, "SIGHUP"},   {SIGILL, "SIGILL"},
        {SIGINT, "SIGINT"},   {SIGKILL, "SIGKILL"}, {SIGSEGV, "SIGSEGV"}, {SIGTERM, "SIGTERM"},
#ifndef _WIN32
        {SIGALRM, "SIGALRM"}, {SIGBUS, "SIGBUS"},   {SIGPIPE, "SIGPIPE"}, {SIGQUIT, "SIGQUIT"},
        {SIGSYS, "SIGSYS"},   {SIGTRAP, "SIGTRAP"}, {SIGXCPU, "SIGXCPU"}, {SIGXFSZ, "SIGXFSZ"},
#endif
    };
    for (const auto& [number, name] : kNames) {
        if (number == signal) return std::to_string(signal) + " (" + name + ")";
    }
    if (signal != 0) return std::to_string(signal);
    if (code < 0x8000'0000) return std::to_string(code);
    std::array<char, 16> text{};
    std::snprintf(text.data(), text.size(), "0x%08X", static_cast<unsigned>(code));
    return text.data();
}

}  // namespace app
