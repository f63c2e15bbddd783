// The desktop services that need an Apple framework.

#include <CoreFoundation/CoreFoundation.h>
#include <unistd.h>
#include <array>

#include "app/os/desktop.h"

namespace app {

std::string DesktopLocale() {
    const CFArrayRef languages = CFLocaleCopyPreferredLanguages();
    if (languages == nullptr) return "";
    std::array<char, 64> name{};
    const bool found =
        CFArrayGetCount(languages) > 0 &&
        CFStringGetCString(static_cast<CFStringRef>(CFArrayGetValueAtIndex(languages, 0)),
                           name.data(), static_cast<CFIndex>(name.size()), kCFStringEncodingUTF8);
    CFRelease(languages);
    return found ? name.data() : "";
}

void AlertIfUnseen(const std::string& message) {
    // launchd, which is process 1, starts the programs that Finder and the Dock open.
    if (getppid() != 1) return;
    const CFStringRef text =
        CFStringCreateWithCString(nullptr, message.c_str(), kCFStringEncodingUTF8);
    if (text == nullptr) return;
    CFOptionFlags response = 0;
    CFUserNotificationDisplayAlert(0, kCFUserNotificationStopAlertLevel, nullptr, nullptr, nullptr,
                                   CFSTR("Raftarium"), text, nullptr, nullptr, nullptr, &response);
    CFRelease(text);
}

}  // namespace app
