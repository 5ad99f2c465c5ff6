------------------------------- MODULE Combined -------------------------------
(* Changes of members (Members.tla) together with one more feature of docs/internals/protocol/confirmation.md.
   - Leased: each node has a lease of one or of two ticks. An acknowledgement starts a barrier (R2, R3), and a leader may
     extend its lease as far as the barriers of a majority reach (R4). Clocks do not drift, and a barrier survives a restart (R5).
   - Otherwise the level is tokens, and one node returns once to a copy of its disk, and notices that (R13). The terms after
     its jump are a second band, above Leap.
   Mut: as in Members.tla. *)
EXTENDS Members
CONSTANT Leased

VARIABLES
  len,    \* the length of each node's lease
  bar,    \* each node's barrier: the leader that it protects (as a set), and the ticks that are left
  rem,    \* the ticks that are left of each node's lease as a leader
  disk    \* the phase of the restore, its node (as a set), the copy, the voters that have answered, and their highest term
leases == <<len, bar, rem>>
all == <<vars, leases, disk>>

Max(a, b) == IF a > b THEN a ELSE b
Less(ticks) == IF ticks = 0 THEN 0 ELSE ticks - 1

(* Leases *)

NoBarrier == [for |-> {}, left |-> 0]
Free(v, c) == bar[v].for \subseteq {c}
Granted(l, ticks) == Majority({v \in Nodes : bar[v].for = {l} /\ bar[v].left >= ticks}, cf[l].m)
Bar(v, l) == Free(v, l) /\ bar' = IF Leased THEN [bar EXCEPT ![v] = [for |-> {l}, left |-> len[v]]] ELSE bar

AckOwn(l) == Leased /\ lt[l] > 0 /\ pT[l] = lt[l] /\ Bar(l, l) /\ UNCHANGED <<vars, len, rem>>
Extend(l, ticks) ==
  /\ Leased /\ lt[l] > 0 /\ rem[l] < ticks /\ ticks <= len[l] /\ Granted(l, ticks)
  /\ rem' = [rem EXCEPT ![l] = ticks] /\ UNCHANGED <<vars, len, bar>>
Tick ==
  /\ bar' = [n \in Nodes |-> IF bar[n].left <= 1 THEN NoBarrier ELSE [bar[n] EXCEPT !.left = @ - 1]]
  /\ rem' = [n \in Nodes |-> Less(rem[n])] /\ UNCHANGED <<vars, len>>
MayChange(l) == Leased => rem[l] > 0 /\ (Granted(l, rem[l]) \/ M("LEASE_GRANTED_BEFORE_CHANGE"))
EndLease(n) == rem' = [rem EXCEPT ![n] = 0]

(* The restore *)

Leap == 10
Phase(name) == [phase |-> name, of |-> {}, copy |-> <<>>, heard |-> {}, top |-> 0]
Votes(n) == ~(disk.phase = "asks" /\ n \in disk.of)
TermsOf(c) == IF \E o \in cf[c].m : pT[o] >= Leap THEN Terms \cup {Leap + 1} ELSE Terms

BackUp(n) ==           \* not of a single voter, whose stale disk Members.tla has
  /\ ~Leased /\ disk.phase = "intact" /\ cf[n].m # {n}
  /\ disk' = [Phase("copied") EXCEPT !.of = {n}, !.copy = <<pT[n], cf[n]>>]
  /\ UNCHANGED vars
Restore(n) ==
  /\ disk.phase = "copied" /\ n \in disk.of
  /\ pT' = [pT EXCEPT ![n] = disk.copy[1]] /\ cf' = [cf EXCEPT ![n] = disk.copy[2]]
  /\ by' = [by EXCEPT ![n] = {}] /\ lt' = [lt EXCEPT ![n] = 0] /\ st' = [st EXCEPT ![n] = {}]
  /\ disk' = [Phase("asks") EXCEPT !.of = {n}]
  /\ UNCHANGED <<off, lost, won, err>>
Answer(o, n) ==
  /\ ~Votes(n) /\ o \in cf[n].m \ (disk.heard \cup {n})
  /\ ~Older(cf[n], cf[o]) \/ M("ABOVE_TERMS_OF_OTHER_LISTS")
  /\ disk' = [disk EXCEPT !.heard = @ \cup {o}, !.top = Max(@, pT[o])]
  /\ UNCHANGED vars
Admit(n) ==
  /\ ~Votes(n) /\ n \in cf[n].m /\ cf[n].m \ {n} \subseteq disk.heard
  /\ LET jumps == disk.heard = {} \/ (cf[n].t > 0 /\ ~Majority(disk.heard, cf[n].m) /\ ~M("ABOVE_TERMS_OF_OTHER_LISTS"))
     IN pT' = [pT EXCEPT ![n] = IF jumps THEN Leap ELSE Max(@, disk.top)]
  /\ disk' = Phase("admitted")
  /\ UNCHANGED <<cf, by, lt, st, off, lost, won, err>>

CombinedInit ==
  /\ Init
  /\ len \in [Nodes -> IF Leased THEN {1, 2} ELSE {0}]
  /\ bar = [n \in Nodes |-> NoBarrier] /\ rem = [n \in Nodes |-> 0]
  /\ disk = Phase("intact")

Elect ==               \* the steps of Members.tla, with what the two features add to them
  \/ /\ \/ \E n \in Nodes : Win(n) \/ FirstChange(n)
        \/ \E n \in Nodes : Votes(n) /\ Free(n, n) /\ \E t \in TermsOf(n) : Campaign(n, t)
        \/ \E n, o \in Nodes : (Votes(n) /\ Free(n, o) /\ Grant(n, o)) \/ Adopt(n, o)
        \/ \E n \in Nodes : MayChange(n) /\ \E next \in SUBSET Nodes : Change(n, next)
     /\ UNCHANGED leases
  \/ \E n, o \in Nodes : Votes(n) /\ Ack(n, o) /\ Bar(n, o) /\ EndLease(n) /\ UNCHANGED len
  \/ \E n \in Nodes : Restart(n) /\ EndLease(n) /\ UNCHANGED <<len, bar>>

CombinedNext ==
  \/ Elect /\ UNCHANGED <<off, lost, disk>>
  \/ (Tick \/ \E n \in Nodes : AckOwn(n) \/ \E ticks \in {1, 2} : Extend(n, ticks)) /\ UNCHANGED disk
  \/ (\E n \in Nodes : BackUp(n) \/ Restore(n) \/ Admit(n) \/ \E o \in Nodes : Answer(o, n)) /\ UNCHANGED leases

CombinedSpec == CombinedInit /\ [][CombinedNext]_all

S2 == Cardinality({n \in Nodes : rem[n] > 0}) <= 1
(* A reachability probe: it must be violated, otherwise the model does nothing. *)
NeverWonAfterJump == Leap + 1 \notin won
=============================================================================
