// Reads log files in the web build. app/web/page.js has already decompressed gzipped ones.
#include <unistd.h>
#include <memory>

#include "app/os/files.h"
#include "app/session/log_files.h"

namespace app {

ReadBytes MakeByteReader(int file) {
    return [open = std::make_shared<UniqueFd>(file)](std::span<char> buffer) {
        return static_cast<int>(read(open->number(), buffer.data(), buffer.size()));
    };
}

}  // namespace app
