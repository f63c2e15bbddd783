// The desktop entry point. `RunProgram` is in app/desktop/subcommands.cpp.

namespace app {
int RunProgram(int argc, char** argv);
}

int main(int argc, char** argv) {
    return app::RunProgram(argc, argv);
}
