// Draws the images of a video's timeline, passes them to an encoder, and writes the files.

#include "app/export/video/video.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

#include "app/export/figures/output_files.h"
#include "app/os/files.h"
#include "imgui.h"
#include "raft/base/text.h"

namespace app::exports {

namespace {

// Identifies the poster and the captions of an earlier export, which may be replaced.
constexpr const char* kCompanionMark = "Exported with a video by Raftarium";

std::string CompanionMarkWithChecksum() {
    return raft::ReplaceAll(kMakerMark, "Made by Raftarium", kCompanionMark);
}

bool UsesFfmpeg(VideoFormat format) {
    return format == VideoFormat::kMp4 || format == VideoFormat::kWebm;
}

Result<VideoEncoder> MakeEncoder(const VideoOptions& video, PixelSize size,
                                 const ColorCounts& colors) {
    if (video.format == VideoFormat::kGif) return MakeGifEncoder(size, video.fps, colors);
    return MakeFfmpegEncoder(size, video.fps, video.format);
}

// Formats the start of `frame` as "00:01:02.500". Rounding down keeps a cue in step with its frame.
std::string CueTimeText(std::size_t frame, std::uint32_t fps) {
    const auto ms = static_cast<unsigned>(frame * 1000 / fps);
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), "%02u:%02u:%02u.%03u", ms / 3'600'000, ms / 60'000 % 60,
                  ms / 1000 % 60, ms % 1000);
    return text.data();
}

// Escapes markup, and drops blank lines, which would end the cue. Each line ends with a newline.
std::string CuePayload(std::string text) {
    std::ranges::replace(text, '\r', '\n');
    std::string payload;
    for (const std::string_view line : raft::SplitAt(text, '\n')) {
        if (raft::Trim(line).empty()) continue;
        for (const char c : line)
            payload += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string{c};
        payload += '\n';
    }
    return payload;
}

}  // namespace

std::string WebVttOf(const std::vector<CaptionCue>& cues, std::uint32_t fps) {
    std::string file = std::string("WEBVTT\n\nNOTE ") + CompanionMarkWithChecksum() + "\n";
    for (const CaptionCue& cue : cues) {
        const std::string payload = CuePayload(cue.text);
        if (payload.empty()) continue;
        file += "\n" + CueTimeText(cue.begin_frame, fps) + " --> " +
                CueTimeText(cue.end_frame, fps) + "\n" + payload;
    }
    return WithChecksum(std::move(file));
}

// One run through the timeline.
struct VideoExport::Pass {
    core::Workspace& workspace;
    views::UiState ui;
    VideoTimeline timeline;
    std::uint32_t fps;
    std::optional<OffscreenRenderer> renderer{};
    std::size_t frames_left = 0;  // Of the timeline's current image.

    // Draws the next image. Returns for how many frames it is shown, or 0 after the last image.
    std::size_t DrawNext(PixelSize size) {
        if (frames_left == 0) frames_left = timeline.Next(ui);
        if (frames_left == 0) return 0;
        if (!renderer) {
            renderer.emplace(size);
            // The layout settles in the second frame.
            for (int i = 0; i < 2; ++i) renderer->Frame(workspace, ui);
        }
        renderer->Frame(workspace, ui, 1 / static_cast<float>(fps));
        renderer->Rasterize();
        // An image is held, and no longer drawn, once its animations and its layout have settled.
        const bool settled = !ui.needs_another_frame && renderer->damaged_rects().empty();
        const std::size_t frames = settled ? frames_left : 1;
        frames_left -= frames;
        return frames;
    }
};

VideoExport::VideoExport(VideoOptions video, PixelSize size, std::string path)
    : video_(std::move(video)), size_(size), path_(std::move(path)) {}

VideoExport::~VideoExport() = default;

Result<std::unique_ptr<VideoExport>> VideoExport::Start(core::Workspace& workspace,
                                                        const views::UiState& ui,
                                                        const VideoOptions& video, PixelSize size,
                                                        const std::string& path) {
    if (const auto writable = CheckWritable(path); !writable.ok()) return Error{writable.error()};
    // 4:2:0 chroma subsampling needs even dimensions.
    if (UsesFfmpeg(video.format)) size = {size.width & ~1, size.height & ~1};
    std::unique_ptr<VideoExport> job(new VideoExport(video, size, path));
    auto timeline = VideoTimeline::Start(workspace, video);
    if (!timeline.ok()) return Error{timeline.error()};
    job->main_pass_.reset(new Pass{workspace, ui, std::move(timeline.value()), video.fps});
    if (UsesFfmpeg(video.format)) return job;

    VideoOptions sample_options = video;
    sample_options.fps = std::min(video.fps, 2U);
    job->sample_workspace_ = std::make_unique<core::Workspace>(workspace.run().script());
    auto sample_timeline = VideoTimeline::Start(*job->sample_workspace_, sample_options);
    if (!sample_timeline.ok()) return Error{sample_timeline.error()};
    job->sample_pass_.reset(new Pass{*job->sample_workspace_, ui,
                                     std::move(sample_timeline.value()), sample_options.fps});
    return job;
}

std::optional<float> VideoExport::progress() const {
    const float sample_share = UsesFfmpeg(video_.format) ? 0 : 0.2F;
    if (sample_pass_) return sample_share * sample_pass_->timeline.progress();
    return sample_share + (1 - sample_share) * main_pass_->timeline.progress();
}

void VideoExport::RunSlice(std::int64_t /*events*/) {
    ImGuiContext* const previous_context = ImGui::GetCurrentContext();
    if (!sample_pass_) {
        if (const auto encoded = EncodeNextImage(); !encoded.ok()) error_ = Error{encoded.error()};
    } else if (sample_pass_->DrawNext(size_) > 0) {
        CountColors(sample_pass_->renderer->image(), color_counts_);
    } else {
        sample_pass_.reset();
        sample_workspace_.reset();
    }
    ImGui::SetCurrentContext(previous_context);
}

Result<Done> VideoExport::EncodeNextImage() {
    if (!encoder_) {
        auto new_encoder = MakeEncoder(video_, size_, color_counts_);
        if (!new_encoder.ok()) return Error{new_encoder.error()};
        encoder_ = std::move(new_encoder.value());
    }
    const std::size_t frames = main_pass_->DrawNext(size_);
    if (frames == 0) return WriteFiles();
    std::string caption = main_pass_->timeline.Caption(main_pass_->ui);
    const std::size_t begin = cues_.empty() ? 0 : cues_.back().end_frame;
    if (cues_.empty() || cues_.back().text != caption)
        cues_.push_back({begin, begin, std::move(caption)});
    cues_.back().end_frame += frames;
    return encoder_->add_frame(
        {main_pass_->renderer->image(), main_pass_->renderer->damaged_rects(), frames});
}

Result<Done> VideoExport::WriteFiles() {
    if (main_pass_->workspace.run().document().script_problem()) {
        if (auto refusal = CheckIncompleteOutput(path_)) return *refusal;
    }
    const auto bytes = encoder_->finish();
    if (!bytes.ok()) return Error{bytes.error()};
    const auto poster =
        EncodePng(main_pass_->renderer->image(), CompanionMarkWithChecksum().c_str());
    if (!poster.ok()) return Error{poster.error()};
    if (auto written = WriteFileAtomically(path_, WithChecksum(bytes.value())); !written.ok())
        return written;
    written_ = true;
    warnings_ = main_pass_->renderer->TextWarnings();
    if (!writes_companions_) return Done{};
    WriteCompanion(".png", poster.value());
    if (UsesFfmpeg(video_.format)) WriteCompanion(".vtt", WebVttOf(cues_, video_.fps));
    return Done{};
}

void VideoExport::WriteCompanion(const char* extension, const std::string& bytes) {
    const std::string path = path_.substr(0, path_.rfind('.')) + extension;
    const std::string head = ReadFileHead(path);
    const bool is_own_file = raft::HasSubstring(head, kCompanionMark);
    if (std::error_code ignored; !is_own_file && std::filesystem::exists(path, ignored)) {
        warnings_.push_back(raft::FormatText(
            _("{path} was not overwritten, because it does not belong to an earlier video"),
            {{"path", path}}));
        return;
    }
    const auto written = WriteFileAtomically(path, bytes);
    if (!written.ok()) warnings_.push_back(written.error());
}

}  // namespace app::exports
