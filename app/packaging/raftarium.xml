<?xml version="1.0" encoding="UTF-8"?>
<!-- Scripts of Raftarium, for desktops that open files by their type. -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="text/x-raftarium">
    <comment>Raftarium script</comment>
    <comment xml:lang="zh_CN">Raftarium 脚本</comment>
    <sub-class-of type="text/plain"/>
    <icon name="raftarium"/>
    <glob pattern="*.raft"/>
  </mime-type>
</mime-info>
