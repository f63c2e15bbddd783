// PNG output with libpng.

#include "app/export/images/image.h"

#include <png.h>
#include <array>
#include <cstdio>

#include "app/os/files.h"

namespace app::exports {

namespace {

void AppendBytes(png_structp png, png_bytep bytes, std::size_t size) {
    static_cast<std::string*>(png_get_io_ptr(png))
        ->append(reinterpret_cast<const char*>(bytes), size);
}

// libpng's default flush callback would treat the string as a FILE.
void FlushNothing(png_structp /*png*/) {}

// libpng reports errors by longjmp to this function, so its locals must not need destructors.
bool WriteRows(png_structp png, png_infop info, std::string* file, const Image& image,
               png_byte* row, const char* comment_text) {
    // NOLINTNEXTLINE(cert-err52-cpp): libpng requires setjmp.
    if (setjmp(png_jmpbuf(png)) != 0) return false;
    png_set_write_fn(png, file, AppendBytes, FlushNothing);
    png_set_compression_level(png, 3);
    png_set_filter(png, PNG_FILTER_TYPE_BASE, PNG_FILTER_NONE);
    png_set_IHDR(png, info, static_cast<png_uint_32>(image.size.width),
                 static_cast<png_uint_32>(image.size.height), 8, PNG_COLOR_TYPE_RGB,
                 PNG_INTERLACE_NONE, PNG_COMPRESSION_TYPE_DEFAULT, PNG_FILTER_TYPE_DEFAULT);
    png_text comment{};
    std::array<char, 8> key{"Comment"};
    std::array<char, 80> text{};
    std::snprintf(text.data(), text.size(), "%s", comment_text);
    comment.compression = PNG_TEXT_COMPRESSION_NONE;
    comment.key = key.data();
    comment.text = text.data();
    png_set_text(png, info, &comment, 1);
    png_write_info(png, info);
    for (int y = 0; y < image.size.height; ++y) {
        png_byte* to = row;
        for (int x = 0; x < image.size.width; ++x) {
            const Rgb color = image.pixels[image.IndexOf(x, y)];
            for (const unsigned shift : {16U, 8U, 0U})
                *to++ = static_cast<png_byte>(color >> shift);
        }
        png_write_row(png, row);
    }
    png_write_end(png, info);
    return true;
}

}  // namespace

Result<std::string> EncodePng(const Image& image, const char* comment_text) {
    std::string file;
    png_structp png = png_create_write_struct(PNG_LIBPNG_VER_STRING, nullptr, nullptr, nullptr);
    png_infop info = png == nullptr ? nullptr : png_create_info_struct(png);
    std::vector<png_byte> row(static_cast<std::size_t>(image.size.width) * 3);
    const bool written =
        info != nullptr && WriteRows(png, info, &file, image, row.data(), comment_text);
    png_destroy_write_struct(&png, &info);
    if (!written) return Error{"libpng ran out of memory"};
    return WithChecksum(std::move(file));
}

std::optional<RgbaImage> DecodePng(std::string_view png) {
    png_image header{};
    header.version = PNG_IMAGE_VERSION;
    if (png_image_begin_read_from_memory(&header, png.data(), png.size()) == 0) return std::nullopt;
    header.format = PNG_FORMAT_RGBA;
    RgbaImage image{{static_cast<int>(header.width), static_cast<int>(header.height)}};
    image.samples.resize(std::size_t{4} * header.width * header.height);
    if (png_image_finish_read(&header, nullptr, image.samples.data(), 0, nullptr) == 0)
        return std::nullopt;
    return image;
}

Result<Done> WritePng(const Image& image, const std::string& path) {
    const auto file = EncodePng(image);
    return file.ok() ? WriteFileAtomically(path, file.value()) : Error{file.error()};
}

}  // namespace app::exports
