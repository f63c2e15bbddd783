// Lets minizip use a string instead of a file.

#include "app/export/figures/zip_archive.h"

#include <minizip/unzip.h>
#include <minizip/zip.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "raft/base/check.h"

namespace app::exports {

namespace {

struct ZipBuffer {
    std::string bytes{};
    std::size_t position = 0;
};

zlib_filefunc_def CallbacksFor(ZipBuffer& output) {
    zlib_filefunc_def io{};
    io.opaque = &output;
    io.zopen_file = [](void* buffer, const char* /*name*/, int /*mode*/) { return buffer; };
    io.zwrite_file = [](void* opaque, void* /*stream*/, const void* data, uLong size) {
        auto& buffer = *static_cast<ZipBuffer*>(opaque);
        buffer.bytes.replace(buffer.position, size, static_cast<const char*>(data), size);
        buffer.position += size;
        return size;
    };
    io.zread_file = [](void* opaque, void* /*stream*/, void* data, uLong size) {
        auto& buffer = *static_cast<ZipBuffer*>(opaque);
        const std::size_t count = buffer.bytes.copy(static_cast<char*>(data), size,
                                                    std::min(buffer.position, buffer.bytes.size()));
        buffer.position += count;
        return static_cast<uLong>(count);
    };
    io.ztell_file = [](void* opaque, void* /*stream*/) {
        return static_cast<long>(static_cast<ZipBuffer*>(opaque)->position);
    };
    io.zseek_file = [](void* opaque, void* /*stream*/, uLong offset, int origin) {
        auto& buffer = *static_cast<ZipBuffer*>(opaque);
        buffer.position = offset + (origin == ZLIB_FILEFUNC_SEEK_END   ? buffer.bytes.size()
                                    : origin == ZLIB_FILEFUNC_SEEK_CUR ? buffer.position
                                                                       : 0);
        return 0L;
    };
    io.zclose_file = io.zerror_file = [](void* /*opaque*/, void* /*stream*/) { return 0; };
    return io;
}

}  // namespace

std::string EncodeZip(std::span<const ZipEntry> entries) {
    ZipBuffer output;
    // A string that outgrows its capacity briefly holds its contents twice.
    std::size_t total_size = 0;
    for (const ZipEntry& entry : entries) total_size += entry.bytes.size();
    output.bytes.reserve(total_size);
    zlib_filefunc_def io = CallbacksFor(output);
    zipFile archive = zipOpen2("", APPEND_STATUS_CREATE, nullptr, &io);
    RAFT_CHECK(archive != nullptr);
    zip_fileinfo info{};
    info.tmz_date.tm_year = 1980;
    info.tmz_date.tm_mday = 1;
    // Writing to memory fails only if there is none left.
    for (const ZipEntry& entry : entries) {
        const auto size = static_cast<unsigned>(entry.bytes.size());
        const bool added =
            zipOpenNewFileInZip(archive, entry.name.c_str(), &info, nullptr, 0, nullptr, 0, nullptr,
                                Z_DEFLATED, Z_DEFAULT_COMPRESSION) == ZIP_OK &&
            zipWriteInFileInZip(archive, entry.bytes.data(), size) == ZIP_OK &&
            zipCloseFileInZip(archive) == ZIP_OK;
        RAFT_CHECK(added);
    }
    const bool closed = zipClose(archive, nullptr) == ZIP_OK;
    RAFT_CHECK(closed);
    return std::move(output.bytes);
}

std::optional<std::vector<ZipEntry>> DecodeZip(std::string bytes) {
    ZipBuffer input{std::move(bytes)};
    zlib_filefunc_def io = CallbacksFor(input);
    unzFile archive = unzOpen2("", &io);
    if (archive == nullptr) return std::nullopt;
    std::vector<ZipEntry> entries;
    int status = unzGoToFirstFile(archive);
    for (; status == UNZ_OK; status = unzGoToNextFile(archive)) {
        unz_file_info info{};
        std::array<char, 256> name{};
        if (unzGetCurrentFileInfo(archive, &info, name.data(), static_cast<uLong>(name.size() - 1),
                                  nullptr, 0, nullptr, 0) != UNZ_OK ||
            unzOpenCurrentFile(archive) != UNZ_OK)
            break;
        ZipEntry& entry = entries.emplace_back(ZipEntry{name.data()});
        entry.bytes.resize(info.uncompressed_size);
        const int count = unzReadCurrentFile(archive, entry.bytes.data(),
                                             static_cast<unsigned>(entry.bytes.size()));
        if (unzCloseCurrentFile(archive) != UNZ_OK || count != std::ssize(entry.bytes)) break;
    }
    unzClose(archive);
    if (status != UNZ_END_OF_LIST_OF_FILE) return std::nullopt;
    return entries;
}

}  // namespace app::exports
