// Lets minizip write to a string instead of a file.

#include "app/export/zip_archive.h"

#include <minizip/zip.h>

#include <cstddef>
#include <utility>

#include "raft/base/check.h"

namespace app::exports {

namespace {

struct ZipBuffer {
    std::string bytes{};
    std::size_t position = 0;
};

// A new archive is only written, with seeks from its start.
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
    io.ztell_file = [](void* opaque, void* /*stream*/) {
        return static_cast<long>(static_cast<ZipBuffer*>(opaque)->position);
    };
    io.zseek_file = [](void* opaque, void* /*stream*/, uLong offset, int origin) {
        RAFT_CHECK(origin == ZLIB_FILEFUNC_SEEK_SET);
        static_cast<ZipBuffer*>(opaque)->position = offset;
        return 0L;
    };
    io.zclose_file = io.zerror_file = [](void* /*opaque*/, void* /*stream*/) { return 0; };
    return io;
}

}  // namespace

std::string EncodeZip(std::span<const ZipEntry> entries) {
    ZipBuffer output;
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

}  // namespace app::exports
