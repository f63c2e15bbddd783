---- MODULE Grouped ----
\* An independent count of the abstract states of three servers in two terms, by TLC on Ongaro's
\* specification (raft.tla of github.com/ongardie/raft.tla, which must be in this folder).
\*
\* Every step is an action of that specification. Its actions are finer than our moves, so those of
\* one Node step run without interleaving, and only the states between such groups are counted.
\*     java tlc2.TLC -deadlock Grouped | grep -c look
\* tests/raft/verify/model_check/explore_test.cpp checks that the model checker finds the same number.
EXTENDS raft
CONSTANT Terms
VARIABLES taken,  \* The message being processed, as a set.
          sent    \* raft.tla may resend at any time; here each request is sent once, immediately.

Request(i, j) == <<i, j, currentTerm[i], IF state[i] = Leader THEN <<nextIndex[i][j], matchIndex[i][j]>> ELSE <<>>>>
Unsent == {link \in Server \X Server : LET i == link[1]  j == link[2] IN
              /\ state[i] = Candidate \/ (state[i] = Leader /\ i # j /\ nextIndex[i][j] <= Len(log[i]))
              /\ Request(i, j) \notin sent}
\* Replies that can no longer have an effect are consumed immediately, which saves states.
Stale(m) == \/ /\ m.mtype = RequestVoteResponse /\ m.mterm = currentTerm[m.mdest]
               /\ ~m.mvoteGranted \/ state[m.mdest] # Candidate
            \/ m.mtype \in {RequestVoteResponse, AppendEntriesResponse} /\ m.mterm < currentTerm[m.mdest]
Own == {m \in DOMAIN messages : m.msource = m.mdest \/ Stale(m)} \cup taken
Winners == {i \in Server : state[i] = Candidate /\ votesGranted[i] \in Quorum}
WithoutNoop == {i \in Server : state[i] = Leader /\ LastTerm(log[i]) # currentTerm[i]}
Commit == \E i \in Server : AdvanceCommitIndex(i) /\ commitIndex' # commitIndex
Rests == Own = {} /\ Unsent = {} /\ Winners \cup WithoutNoop = {} /\ ~ENABLED Commit

Take(m) == Receive(m) /\ taken' = {m} \cap DOMAIN messages' /\ UNCHANGED sent
Ask(i, j) == (RequestVote(i, j) \/ AppendEntries(i, j)) /\ sent' = sent \cup {Request(i, j)} /\ UNCHANGED taken
Lead == (\E i \in Winners : BecomeLeader(i)) \/ (\E i \in WithoutNoop : ClientRequest(i, "noop")) \/ Commit
Finish == IF taken # {} THEN \E m \in taken : Take(m)
          ELSE IF Own # {} THEN \E m \in Own : Take(m)
          ELSE IF Unsent # {} THEN \E link \in Unsent : Ask(link[1], link[2])
          ELSE Lead /\ UNCHANGED <<taken, sent>>
Begin == \/ \E m \in DOMAIN messages : Take(m)
         \/ \E i \in Server : currentTerm[i] <= Terms /\ Timeout(i) /\ UNCHANGED <<taken, sent>>

First == Init /\ taken = {} /\ sent = {} /\ TLCSet(1, {})
Step == (IF Rests THEN Begin ELSE Finish) /\ UNCHANGED allLogs

\* Omits the history variables of the proof, and variables that a role does not use.
Essence == <<messages, serverVars, logVars, taken, Unsent,
             [i \in Server |-> IF state[i] = Candidate THEN <<votesGranted[i]>> ELSE <<>>],
             [i \in Server |-> IF state[i] = Leader THEN <<nextIndex[i], matchIndex[i]>> ELSE <<>>]>>
Renamings == Permutations(Server)

\* For each server: term (raft.tla starts at 1), role, vote, the terms of its log, and a leader's commitIndex.
Look(p) == {<<p[i], currentTerm[i] - 1, state[i], IF votedFor[i] = Nil THEN Nil ELSE p[votedFor[i]],
              [k \in DOMAIN log[i] |-> log[i][k].term - 1],
              IF state[i] = Leader THEN commitIndex[i] ELSE 0>> : i \in Server}
Tell == Rests => \A p \in Renamings :
            Look(p) \in TLCGet(1) \/ (TLCSet(1, TLCGet(1) \cup {Look(p)}) /\ PrintT("look " \o ToString(Look(p))))
====
