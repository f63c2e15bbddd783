# The last step of installing on macOS: copies the shared libraries that the executable `built` needs
# into Raftarium.app, and signs the bundle.
#
# The libraries must be linked by @rpath, as those of conda-forge are. The signature is ad hoc: Apple
# silicon runs no unsigned code, but Gatekeeper still asks the user before the first start.
set(bundle $ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/Raftarium.app)
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${built} RESOLVED_DEPENDENCIES_VAR libraries
    PRE_EXCLUDE_REGEXES "^/usr/lib/" "^/System/")
file(MAKE_DIRECTORY ${bundle}/Contents/Frameworks)
foreach(library ${libraries})
    get_filename_component(name ${library} NAME)
    set(copy ${bundle}/Contents/Frameworks/${name})
    file(COPY_FILE ${library} ${copy})
    execute_process(COMMAND /usr/bin/codesign --force --sign - ${copy} COMMAND_ERROR_IS_FATAL ANY)
endforeach()
execute_process(COMMAND /usr/bin/codesign --force --sign - ${bundle} COMMAND_ERROR_IS_FATAL ANY)
