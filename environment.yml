# The dependencies of Raftarium, as a conda-forge environment for Linux and macOS.
#
# On systems without apt-get, app/run and tests/run create it in build/third_party/conda. CMake
# downloads the rest: the sources of Dear ImGui, GLFW, glad and the QR Code generator.
name: raftarium
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Tools.
  - c-compiler
  - cxx-compiler
  - cmake >=3.25
  - ninja
  - pkg-config
  # Code generation: translations, the OpenGL loader and font subsets.
  - gettext-tools
  - python
  - jinja2
  - fonttools
  - harfbuzz
  # Fonts. open-fonts has the monospaced and serif ones.
  - font-inter
  - font-ttf-noto-cjk
  - open-fonts
  # C++ libraries.
  - cli11 >=2.1
  - doctest
  - fmt
  - nlohmann_json >=3.9
  - spdlog >=1.13  # Older builds accept releases of fmt that they cannot be compiled with.
  - utfcpp
  # C libraries.
  - cairo
  - expat  # Cairo's pkg-config file requires that of Expat.
  - freetype
  - giflib
  - minizip
  - libpng
  - libuv >=1.41
  - zlib
  # Headers for GLFW on Linux. On macOS they are not used.
  - xorg-libx11
  - xorg-libxcursor
  - xorg-libxext
  - xorg-libxfixes
  - xorg-libxi
  - xorg-libxinerama
  - xorg-libxrandr
  - xorg-libxrender
  - xorg-xorgproto
