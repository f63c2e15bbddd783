# Installs the desktop entry, the icon, the MIME type and shell completion.
set(data ${CMAKE_INSTALL_DATADIR})
install(FILES raftarium.desktop DESTINATION ${data}/applications)
install(FILES raftarium.svg DESTINATION ${data}/icons/hicolor/scalable/apps)
install(FILES raftarium.xml DESTINATION ${data}/mime/packages)
install(FILES completion.bash DESTINATION ${data}/bash-completion/completions RENAME raftarium)
install(FILES completion.zsh DESTINATION ${data}/zsh/vendor-completions RENAME _raftarium)
install(FILES completion.fish DESTINATION ${data}/fish/vendor_completions.d RENAME raftarium.fish)
