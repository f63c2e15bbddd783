# Writes submissions for tests of `raftarium grade`. Source this file.

# hand_in FILE NAME LESSON ANSWER [DAY] : writes a submission as "Hand in" does. The question
# is "Who leads?", and its choices end with the sixth command of LESSON.
hand_in() {
    mkdir -p "$(dirname "$1")"
    python3 - "$@" <<'END'
import sys, zlib
path, name, lesson, answer, day = (sys.argv[1:] + ["1"])[:5]
text = (f"# raftarium session\n# scenario: hw.raft\ncluster 3\n"
        f"# homework: {zlib.crc32(path.encode()):016x} 3\n# name: {name}\n"
        f"# handed-in: 2026-12-0{day}T08:00:00Z\n# answered: 6 {answer} Who leads?\n")
text += "".join("# text: " + line for line in open(lesson))
checksum = 0xcbf29ce484222325
for byte in text.encode():
    checksum = (checksum ^ byte) * 0x100000001b3 % 2**64
open(path, "wb").write(f"{text}# sum: {checksum:016x}\n# end\n".encode())
END
}
