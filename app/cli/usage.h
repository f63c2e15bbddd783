// The --help texts. {flags}, {figure} and {film} are replaced with lists built from the flag table.
#pragma once

#include "app/os/result.h"

namespace app {

inline constexpr MsgId kWindowHelp = _(
    R"(Raftarium is an interactive visualizer and simulator for the Raft consensus algorithm.

  raftarium                        open the window and resume the last session
  raftarium --new                  open the window with a new session
  raftarium FILE                   open a script, or a scenario by name
  raftarium 'LINK'                 open a link, such as '#figure-8&at=80ms'
  raftarium list                   list the built-in lessons and scenarios
  raftarium run FILE               run a script without a window and print its events
  raftarium drive                  read commands from standard input and answer in JSON
  raftarium render FILE -o A.png   export a screenshot, figure or video
  raftarium export FILE -o B.raft  convert a saved session to a plain script
  raftarium link FILE              print a link that contains the script
  raftarium experiment figure-16   measure failover time, latency or throughput over many runs
  raftarium explore                model-check a small cluster
  raftarium fuzz                   check safety and liveness in random runs with faults
  raftarium test ./my-raft         test your own Raft implementation with injected faults
  raftarium explain LOG...         explain the leader changes in the logs of a real cluster
  raftarium grade FILE...          grade lessons that students have handed in

Each subcommand has its own help: raftarium run --help

Window options:
{flags}

In the window, Space plays and pauses, and F1 lists all keys. Right-click a server, message or
link for its actions. Drag a line across links to cut them.

Examples:
  raftarium run leader-crash
  echo "crash S1" | raftarium drive
)");

inline constexpr MsgId kRunHelp = _(
    R"(Plays a script from beginning to end, as fast as it goes, and prints its story.

  raftarium run FILE        a file of commands, or the name of a scenario (raftarium list)

{flags}

Ends with 0 when all that the script expects holds, with 1 when something does not, and with 2
when the script cannot be read or understood; then nothing was started.

The commands of scripts:

)");

inline constexpr MsgId kDriveHelp = _(
    R"(Reads one command a line from standard input and answers each with one line of JSON.

  raftarium drive

It starts with five servers, S1 to S5, and seed 1. Beside the commands of scripts it knows:
  state           the whole cluster: servers, logs, messages in flight, requests;
                  state S3 log 100..200: one server, and this much of its log
  events          which events come with the answers: events role commit last 100; events none
  help            every command; help crash: one of them

An answer has the events that its command brought. Whoever goes to another moment, as by goto, back,
switch, undo or redo, passes none; run and step let the known future happen again, event by event.

A program in any language can drive a cluster so:
  $ printf 'run until leader\nput x 1\nrun 100ms\nstate\n' | raftarium drive
)");

inline constexpr MsgId kListHelp = _(
    R"(The scenarios that come with Raftarium, and what each of them shows.

  raftarium list

{flags}
)");

inline constexpr MsgId kRenderHelp = _(
    R"(Plays a script up to a moment and draws a picture of it, or records a film. Needs no display.

  raftarium render FILE -o OUT.png
  raftarium render FILE -o OUT.svg --figure ring,logs           or OUT.pdf: a figure for a paper
  raftarium render FILE -o OUT.gif --from 100ms --to 600ms      or OUT.webp, OUT.mp4, OUT.webm
  raftarium render FILE --into FOLDER     all that lines like this one in the script ask for:
                                          render "logs.pdf --figure logs --width 88.9mm"
                                          (its other commands: raftarium run --help)

{flags}

A moment is a time, or what happens: election:2 (from its first candidate to its end), term:3,
crash:1, bookmark:NAME; a little before or after it: election:2-10ms.

Figures are views alone, without controls; .png files, too, where --figure is given:
{figure}
Notes and arrows of your own stand in the script: note, arrow.

Films are for slides: the stage, the dock's view, a caption, and nothing to press.
{film}

With --panel timeline=on, story=on or inspector=on a film shows the whole window. Its last picture
goes to OUT.png. MP4 and WebM need the program ffmpeg.

The same call gives the same picture, pixel by pixel.
)");

inline constexpr MsgId kExplainHelp = _(
    R"(Reads the logs of a real cluster, and says of each change of leader why it happened.

  raftarium explain s1.log s2.log s3.log      also .gz, a folder, or standard input

It knows etcd, Vault, Nomad, Consul, OVSDB, MongoDB and RabbitMQ, also through syslog, and finds out
who wrote what and how their clocks differ. Where the lines prove no reason, it says so. Nothing
leaves this machine.

{flags}

Your own Raft can print one such line at each change, and has the five properties judged:
  {"at": 1.203, "server": "S1", "term": 4, "role": "leader", "vote": "S1",
   "log": [[1, "x=1"], [4, "x=2"]], "commit": 1}
Roles are follower, precandidate, candidate, leader and down. What is left out stays as it was.

Ends with 0, with 1 when a property is violated, and with 2 when nothing could be read.
)");

inline constexpr MsgId kExperimentHelp = _(
    R"(Measures many runs: how long there is no leader, what a commit takes, which timeout to set.

  raftarium experiment figure-16 -o figure-16.pdf
  raftarium experiment failover loss 0%,10%,30% vs prevote on
  raftarium experiment advice like etcd servers 3 latency 20ms..60ms loss 1%

{flags}

The same call gives the same numbers. Its words can be typed in the window, too:

)");

inline constexpr MsgId kLinkHelp = _(
    R"(Prints a link of less than 8,000 letters that carries a script with its title and texts.

  raftarium link FILE

{flags}

The window, run and render take a link in place of a file: raftarium run '#story=...'
)");

inline constexpr MsgId kExportHelp = _(
    R"(Plays a session that was kept, or any script, and writes it down as a plain script.

  raftarium export FILE -o OUT.raft

{flags}

The window keeps the last session in ~/.local/state/raftarium/last.raft (XDG_STATE_HOME).
)");

inline constexpr MsgId kExploreHelp = _(
    R"(Tries every run of a small cluster, the shortest first, on the protocol's own code.

  raftarium explore                        can Raft come to harm, within these bounds?
  raftarium explore --break G2             the shortest run in which this broken rule does harm
  raftarium explore FILE --for 'S5 leads'  can this happen, from where a script ends?

A step is one message that arrives, or one of the things below. Any message may be late, overtaken
or lost. Each answer names its bounds. For a rule that guards progress, harm is a cycle.

{flags}

Ends with 0 when every run was tried in vain, with 1 when one was found, with 2 for a wrong call,
and with 3 when it is undecided: stopped, out of memory, or the cluster has something that the
search leaves out, which the answer names.
)");

inline constexpr MsgId kFuzzHelp = _(
    R"(Simulates random clusters with random faults, and checks safety and liveness.

  raftarium fuzz

Each seed determines a cluster, its options, faults, membership changes, clients and clocks. For
three simulated seconds faults are injected; the safety properties must hold, and the answers to
clients must be linearizable. In a recovery phase without faults, a leader must then be elected
and commit an entry.

{flags}

A failure is shrunk and printed as a script, which raftarium FILE opens.
Exit status: 0 no failure, 1 failure found, 2 usage error.
)");

inline constexpr MsgId kTestHelp = _(
    R"(Tests your own Raft implementation. Raftarium simulates its network, disks and clock.

  raftarium test ./my-raft
  raftarium test --stage elections -- java -cp . Server

Your server reads one line of JSON per input and answers with one line. docs/your-raft describes
the protocol and has templates in Go, Python, C++, Rust and Java. There are four stages, by default
of 500 runs each: elections, log, disk and snapshots.

{flags}

A failure is shrunk to the necessary steps, explained, and saved as a file for the window.
Exit status: 0 all runs passed, 1 a run failed, 2 usage error.
)");

inline constexpr MsgId kGradeHelp = _(
    R"(Reads lessons that were handed in, and says who answered and did what.

  raftarium grade FOLDER    all that "Hand in" wrote, also in folders of their own, as course
                            systems pack them; or single files. Your own lesson may be among them:
                            whoever had another version of it gets a remark

{flags}

A question counts as it was answered first. A task counts where its condition holds once all that
was done is done again; what the program was asked to show is "shown".

It notices a file that was changed by hand, files from one session, the same acts at the same
moments, and another version of the lesson. It cannot notice who sat there, who did a friend's
steps once more, or who began anew with the answers known. Whoever writes programs can also make a
file that looks right: this one is open. When it was handed in is by the student's clock.

Ends with 0 when there is no remark, with 1 when there is one, and with 2 for a wrong call.
)");

}  // namespace app
