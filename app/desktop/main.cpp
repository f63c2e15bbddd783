// The desktop entry point. `RunProgram` is in app/cli/subcommands.cpp.

namespace app {
int RunProgram(int argc, char** argv);
}

int main(int argc, char** argv) {
    return app::RunProgram(argc, argv);
}
