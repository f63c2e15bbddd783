#!/bin/bash
# Mesa 22.3.6, llvmpipe: copying a texture to the window with glBlitFramebuffer takes over ten times
# the CPU time if the texture was created as GL_RGBA8 instead of GL_RGBA, although both have eight
# bits per channel and receive the same BGRA pixels.
#
# Seen with Debian 12's libgl1-mesa-dri 22.3.6-1+deb12u2 and GLFW 3.3.8 under Xvfb, at 1440x810:
#   GL_RGBA8: 7.63 ms, GL_RGBA: 0.30 ms
#
# Needs apt-get's lists, a C compiler, Xvfb and the libraries that Mesa depends on.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq libgl1-mesa-dri=22.3.6-1+deb12u2 libglfw3=3.3.8-1 libglfw3-dev=3.3.8-1 libgl-dev=1.6.0-1 2>/dev/null
for package in *.deb; do dpkg-deb -x "$package" root; done
libraries=$(echo "$folder"/root/usr/lib/*-linux-gnu)
cat >blit.c <<'END'
#define GL_GLEXT_PROTOTYPES
#include <GLFW/glfw3.h>
#include <stdio.h>
#include <time.h>

enum { kWidth = 1440, kHeight = 810, kFrames = 200 };
static unsigned pixels[kWidth * kHeight];

// Returns the CPU time of one frame, in milliseconds.
static double TimeFrame(GLFWwindow* window, GLint internal_format) {
    GLuint texture, framebuffer;
    glGenTextures(1, &texture);
    glBindTexture(GL_TEXTURE_2D, texture);
    glTexImage2D(GL_TEXTURE_2D, 0, internal_format, kWidth, kHeight, 0, GL_BGRA,
                 GL_UNSIGNED_INT_8_8_8_8_REV, pixels);
    glGenFramebuffers(1, &framebuffer);
    glBindFramebuffer(GL_READ_FRAMEBUFFER, framebuffer);
    glFramebufferTexture2D(GL_READ_FRAMEBUFFER, GL_COLOR_ATTACHMENT0, GL_TEXTURE_2D, texture, 0);
    const clock_t start = clock();
    for (int frame = 0; frame < kFrames; ++frame) {
        glBlitFramebuffer(0, 0, kWidth, kHeight, 0, kHeight, kWidth, 0, GL_COLOR_BUFFER_BIT, GL_NEAREST);
        glfwSwapBuffers(window);
    }
    return (clock() - start) * 1000.0 / CLOCKS_PER_SEC / kFrames;
}

int main(void) {
    glfwInit();
    GLFWwindow* window = glfwCreateWindow(kWidth, kHeight, "blit", NULL, NULL);
    glfwMakeContextCurrent(window);
    const double sized = TimeFrame(window, GL_RGBA8);
    const double unsized = TimeFrame(window, GL_RGBA);
    printf("%s\nGL_RGBA8: %.2f ms, GL_RGBA: %.2f ms\n", glGetString(GL_VERSION), sized, unsized);
    return sized > 10 * unsized && glGetError() == GL_NO_ERROR ? 0 : 1;
}
END
cc -O2 -Iroot/usr/include blit.c -L"$libraries" -lglfw -l:libGL.so.1 -o blit
LD_LIBRARY_PATH=$libraries LIBGL_DRIVERS_PATH=$libraries/dri xvfb-run -a -s '-screen 0 1920x1080x24' ./blit
