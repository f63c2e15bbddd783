// Reads log files in the web build. app/web/page.js has already decompressed gzipped ones.
#include <unistd.h>
#include <memory>

#include "app/files.h"
#include "app/log_files.h"

namespace app {

ReadBytes BytesOf(int file) {
    return [open = std::make_shared<OpenFile>(file)](std::span<char> room) {
        return static_cast<int>(read(open->number(), room.data(), room.size()));
    };
}

}  // namespace app
