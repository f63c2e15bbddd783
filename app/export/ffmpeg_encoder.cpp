// An MP4 and WebM encoder that pipes raw frames to an ffmpeg subprocess.

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "app/export/video_encoder.h"
#include "app/os/files.h"

namespace app {

namespace {

// An unlinked temporary file, which disappears however the process ends.
class AnonymousFile {
  public:
    [[nodiscard]] bool ok() const { return file_ != nullptr; }
    [[nodiscard]] int number() const { return fileno(file_.get()); }
    // Returns the whole contents.
    [[nodiscard]] std::string Read() const {
        std::string bytes;
        std::array<char, 65536> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init)
        std::rewind(file_.get());
        while (const std::size_t count = std::fread(buffer.data(), 1, buffer.size(), file_.get())) {
            bytes.append(buffer.data(), count);
        }
        return bytes;
    }

  private:
    struct Close {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    std::unique_ptr<std::FILE, Close> file_{std::tmpfile()};
};

std::string LastLine(std::string text) {
    text.erase(text.find_last_not_of(" \r\n") + 1);
    return text.substr(text.find_last_of("\r\n") + 1);
}

std::vector<std::string> ArgumentsFor(PixelSize size, std::uint32_t fps, VideoFormat format) {
    std::vector<std::string> words{
        "ffmpeg", "-hide_banner", "-loglevel", "error", "-y",
        // The input format.
        "-f", "rawvideo", "-pixel_format", "rgb0", "-video_size",
        std::to_string(size.width) + "x" + std::to_string(size.height), "-framerate",
        std::to_string(fps), "-i", "pipe:0",
        // Tag the colour space, so that all players show the on-screen colours.
        "-vf", "scale=out_color_matrix=bt709:out_range=tv,format=yuv420p", "-colorspace", "bt709",
        "-color_primaries", "bt709", "-color_trc", "bt709", "-color_range", "tv"};
    const std::vector<std::string> mp4{"-c:v",      "libx264",    "-preset", "veryfast",
                                       "-tune",     "animation",  "-crf",    "22",
                                       "-movflags", "+faststart", "-f",      "mp4"};
    const std::vector<std::string> webm{"-c:v",    "libvpx-vp9", "-crf",     "30",        "-b:v",
                                        "0",       "-deadline",  "realtime", "-cpu-used", "6",
                                        "-row-mt", "1",          "-f",       "webm"};
    const auto& rest = format == VideoFormat::kMp4 ? mp4 : webm;
    words.insert(words.end(), rest.begin(), rest.end());
    // ffmpeg seeks in its output at the end, so this must be a file, not a pipe.
    words.emplace_back("file:/dev/stdout");
    return words;
}

class FfmpegProcess {
  public:
    FfmpegProcess() = default;
    ~FfmpegProcess() {
        if (program_ > 0) kill(program_, SIGKILL);
        (void)Wait();
        std::signal(SIGPIPE, before_);
    }
    FfmpegProcess(const FfmpegProcess&) = delete;
    FfmpegProcess& operator=(const FfmpegProcess&) = delete;

    [[nodiscard]] Result<Done> Begin(const std::vector<std::string>& words);
    [[nodiscard]] Result<Done> Add(const Image& image, std::size_t frames);
    [[nodiscard]] Result<std::string> Finish();

  private:
    // Waits for ffmpeg and returns whether it succeeded.
    bool Wait() {
        int status = 0;
        if (program_ <= 0) return false;
        while (waitpid(program_, &status, 0) < 0 && errno == EINTR) continue;
        program_ = 0;
        return WIFEXITED(status) && WEXITSTATUS(status) == 0;
    }
    [[nodiscard]] Error Failed();

    void (*before_)(int) = std::signal(SIGPIPE, SIG_IGN);  // ffmpeg may exit early.
    pid_t program_ = 0;
    UniqueFd pictures_{-1};
    AnonymousFile output_{};
    AnonymousFile stderr_file_{};
};

Result<Done> FfmpegProcess::Begin(const std::vector<std::string>& words) {
    std::array<int, 2> pipe_ends{-1, -1};
    if (!output_.ok() || !stderr_file_.ok() || pipe(pipe_ends.data()) != 0) {
        return Error{raft::FormatText(_("cannot start the program ffmpeg: {why}"),
                                      {{"why", std::strerror(errno)}})};
    }
    for (const int end : pipe_ends) fcntl(end, F_SETFD, FD_CLOEXEC);
    const UniqueFd its_end(pipe_ends[0]);
    pictures_ = UniqueFd(pipe_ends[1]);

    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, its_end.number(), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output_.number(), STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, stderr_file_.number(), STDERR_FILENO);
    // Give ffmpeg default signal handling and its own process group, so that Ctrl+C reaches only
    // this process, which then kills it.
    posix_spawnattr_t rules;
    posix_spawnattr_init(&rules);
    sigset_t none;
    sigset_t pipe_signal;
    sigemptyset(&none);
    sigemptyset(&pipe_signal);
    sigaddset(&pipe_signal, SIGPIPE);
    posix_spawnattr_setsigmask(&rules, &none);
    posix_spawnattr_setsigdefault(&rules, &pipe_signal);
    posix_spawnattr_setpgroup(&rules, 0);
    posix_spawnattr_setflags(
        &rules,
        static_cast<short>(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP));
    std::vector<char*> arguments;
    for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
    arguments.push_back(nullptr);
    const int problem =
        posix_spawnp(&program_, arguments[0], &files, &rules, arguments.data(), environ);
    posix_spawnattr_destroy(&rules);
    posix_spawn_file_actions_destroy(&files);
    if (problem == 0) return Done{};
    program_ = 0;
    if (problem == ENOENT) {
        return Error{
            _("MP4 and WebM need the program ffmpeg, which is not installed here; .gif and "
              ".webp work without it")};
    }
    return Error{raft::FormatText(_("cannot start the program ffmpeg: {why}"),
                                  {{"why", std::strerror(problem)}})};
}

Error FfmpegProcess::Failed() {
    (void)pictures_.Close();
    (void)Wait();
    const std::string why = LastLine(stderr_file_.Read());
    if (why.empty()) return Error{_("the program ffmpeg ended before the film did")};
    return Error{
        raft::FormatText(_("the program ffmpeg could not make the film: {why}"), {{"why", why}})};
}

Result<Done> FfmpegProcess::Add(const Image& image, std::size_t frames) {
    const std::string_view bytes(reinterpret_cast<const char*>(image.pixels.data()),
                                 image.pixels.size());
    for (std::size_t i = 0; i < frames; ++i) {
        if (!WriteAll(pictures_.number(), bytes)) return Failed();
    }
    return Done{};
}

Result<std::string> FfmpegProcess::Finish() {
    (void)pictures_.Close();
    if (!Wait()) return Failed();
    return output_.Read();
}

}  // namespace

Result<VideoEncoder> MakeFfmpegEncoder(PixelSize size, std::uint32_t fps, VideoFormat format) {
    const auto video = std::make_shared<FfmpegProcess>();
    const auto begun = video->Begin(ArgumentsFor(size, fps, format));
    if (!begun.ok()) return Error{begun.error()};
    return VideoEncoder{
        .add = [=](const Image& image, std::size_t frames) { return video->Add(image, frames); },
        .finish = [=] { return video->Finish(); }};
}

}  // namespace app
