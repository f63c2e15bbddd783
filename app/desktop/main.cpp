// The desktop entry point.

#include "app/cli/subcommands.h"
#include "app/desktop/window.h"

int main(int argc, char** argv) {
    return app::cli::RunProgram({argv + 1, argv + argc}, app::desktop::RunWindow);
}
