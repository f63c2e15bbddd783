// Inserts a package into the web app's single-file page, and adds the SCORM manifest.

#include "app/export/package_file.h"

#include <array>
#include <filesystem>
#include <system_error>
#include <utility>

#include "app/export/zip_archive.h"
#include "app/os/files.h"
#include "app/session/storage/export_paths.h"
#include "app/session/workspace/package_player.h"
#include "app/session/workspace/workspace.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "render/course/page_content.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

// Defined in the file that app/export/source_digest.cmake generates.
const char* SourceDigest();

namespace {

// app/web/pack.py puts this element into standalone.html, empty, and the digest of its sources too.
constexpr std::string_view kPackageStartTag = R"(<script id="package" type="application/json">)";

// The page shows the contents of this element while the rest of the file loads.
constexpr std::string_view kContentStartTag = R"(<div id="content">)";

// Returns the package's table of contents in every language, of which the style sheet shows one.
std::string FirstPage(const render::views::PackageSummary& summary) {
    std::string html;
    for (const std::string_view code : raft::Languages()) {
        const raft::Language language = *raft::LanguageOf(code);
        // Not `Title`: its default needs a catalog that the web app may not have downloaded.
        const std::string title = !summary.title.empty()     ? summary.title
                                  : summary.rows.size() == 1 ? summary.Title().In(language)
                                                             : "Raftarium";
        html.append(R"(<div class="course first" lang=")").append(code).append("\"><h1>");
        html.append(render::EscapeXml(title)).append("</h1><ul>");
        for (const auto& row : summary.rows) {
            const std::string name =
                render::views::NumberedTitle(row.lesson_number, row.title.In(language));
            html.append("<li><b>").append(render::EscapeXml(name)).append("</b></li>");
        }
        html += "</ul></div>";
    }
    return html;
}

// There is one item, because platforms combine the scores of several in surprising ways. Its
// identifier is constant, so that a replaced package is still the same item. There is no mastery
// score, with which a platform would override the status.
std::string ScormManifest(const std::string& title) {
    const std::string title_element = "<title>" + render::EscapeXml(title) + "</title>";
    return R"(<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="raftarium" version="1.0"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      )" + title_element +
           R"(
      <item identifier="lessons" identifierref="page" isvisible="true">
        )" +
           title_element + R"(
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
    </resource>
  </resources>
</manifest>
)";
}

}  // namespace

Result<std::string> ReadWebApp(const std::string& web_app_path) {
    auto page = ReadWholeFile(web_app_path);
    if (!page.ok() || !raft::HasSubstring(page.value(), kPackageStartTag)) {
        return Error{raft::FormatText(
            _("this export needs the web app, but {path} is missing or damaged; in a checkout, "
              "build it with app/web/build, which takes about 2 GB of disk space and several "
              "minutes"),
            {{"path", web_app_path}})};
    }
    // Built-in lessons are packaged by id, and `grade` rejects the submissions of other versions.
    if (!raft::HasSubstring(page.value(), SourceDigest())) {
        return Error{raft::FormatText(
            _("the web app {path} was built from other sources than this program; in a checkout, "
              "update it with app/web/build and start the program with app/run; otherwise "
              "reinstall Raftarium or, in a browser, reload the page"),
            {{"path", web_app_path}})};
    }
    return page;
}

Result<EncodedPackage> EncodePackage(const render::views::Package& package,
                                     const std::string& web_app_path) {
    const auto player = session::PackagePlayer::Load(package);
    if (!player.ok()) return Error{player.error()};
    auto page = ReadWebApp(web_app_path);
    if (!page.ok()) return Error{page.error()};
    std::string json;
    // A script's text could otherwise end the element.
    for (const char c : session::PackageAsJson(package))
        json += c == '<' ? "\\u003c" : std::string(1, c);
    page.value().insert(page.value().find(kPackageStartTag) + kPackageStartTag.size(), json);
    if (const std::size_t at = page.value().find(kContentStartTag); at != std::string::npos)
        page.value().insert(at + kContentStartTag.size(), FirstPage(player.value().summary()));
    if (!package.is_scorm)
        return EncodedPackage{std::move(page.value()), player.value().UnscoredScripts()};
    const std::string title =
        package.title.empty() ? player.value().summary().Title().english() : package.title;
    std::string archive = EncodeZip(std::array{ZipEntry{"imsmanifest.xml", ScormManifest(title)},
                                               ZipEntry{"index.html", std::move(page.value())}});
    return EncodedPackage{std::move(archive), player.value().UnscoredScripts()};
}

std::optional<raft::LocalizedText> PackageWarning(const EncodedPackage& package,
                                                  const std::string& path) {
    // Moodle inherits it from PHP's upload_max_filesize.
    constexpr std::size_t kUploadBytesMax = std::size_t{2} * 1024 * 1024;
    raft::LocalizedText warning;
    if (package.bytes.size() > kUploadBytesMax)
        warning = _("It exceeds Moodle's default upload limit of 2 MiB.");
    for (const std::string& name : package.unscored_names) {
        warning = raft::sim::JoinSentences(
            warning, raft::FormatText(_("The questions and tasks in {source} earn no score, "
                                        "because it has no line such as \"# lesson: A\"."),
                                      {{"source", name}}));
    }
    if (warning.empty()) return std::nullopt;
    return raft::FormatText(_("Saved as {path}. {warning}"),
                            {{"path", ShownPath(path)}, {"warning", warning}});
}

void SavePackage(session::Workspace& workspace, const render::views::Package& package,
                 const std::string& web_app_path) {
    const auto encoded = EncodePackage(package, web_app_path);
    if (!encoded.ok()) return workspace.Notify({encoded.error(), raft::sim::Tone::kBad});
    const std::string path =
        session::UnusedPath(package.title.empty() ? "lessons" : package.title,
                            session::ExportFolder(), package.is_scorm ? ".zip" : ".html");
    const auto written = WriteFileAtomically(path, encoded.value().bytes);
    if (!written.ok()) return workspace.Notify({written.error(), raft::sim::Tone::kBad});
    if (const auto warning = PackageWarning(encoded.value(), path))
        return workspace.Notify({*warning, raft::sim::Tone::kNotable});
    workspace.Notify({raft::FormatText(_("Saved as {path}"), {{"path", ShownPath(path)}}),
                      raft::sim::Tone::kGood});
}

std::string WebAppPathFor(const std::string& executable_path) {
    const std::filesystem::path folder = std::filesystem::path(executable_path).parent_path();
    std::filesystem::path path;
    std::error_code error;
    // The packages for Linux, macOS and Windows, and last the folder build/page of a checkout, as
    // seen from build/ and from build/release.
    for (const char* relative : {"../share/raftarium", "../Resources", ".", "page", "../page"}) {
        path = (folder / relative / "standalone.html").lexically_normal();
        if (std::filesystem::exists(path, error)) break;
    }
    return path.string();
}

}  // namespace app::exports
