------------------------------ MODULE Register ------------------------------
(* The rules of docs/internals/protocol/register.md.
   - A write that was sent stays: it may change the row at any later time, or never, in any order.
   - So does a heartbeat: it may arrive when its sender has stopped leading.
   - A node may end its leadership at any time, and may notice late that its lease has run out.
   - Nominators are not trusted: a node writes whenever the rules allow it.
   - A crash and the restart are one step.
   - Time is relative: a lease and a wait are ticks that remain, age counts the ticks since the last write was sent.
   Leased: the level leased. At tokens a candidate may take the row at any time, because it may suspect the leader at any time.
   Deletes: the row may be deleted. That draws a new random number, as a restart does, and counts against MaxRestart.
   Strays: a restarted process may take an answer to its predecessor for its own, as in the simulator's network.
   MaxFloor: the highest term that a node may hear of without a row, from a greeting or from its application.
   Mut: the rules taken out, with the names of dev.regente.election.lease.kernel.LeaseRule. Clocks do not drift here. *)
EXTENDS Naturals, FiniteSets, TLC
CONSTANTS Nodes, None, MaxVer, D, MaxRestart, MaxFloor, Leased, Deletes, Strays, Mut

M(x) == x \in Mut
Max(a, b) == IF a > b THEN a ELSE b
First == [t |-> 0, h |-> None, p |-> 0, v |-> 0]          \* a row: term, holder, the holder's process, version
New(p) == [p |-> p, know |-> First, wait |-> 0, want |-> First, age |-> 0, top |-> 0, ver |-> 0, hold |-> 0, lease |-> 0, last |-> 0]

VARIABLES
  row,    \* the row in the register
  wr,     \* the writes that were sent: <<expected row, next row>>
  ans,    \* ans[n]: the answer that n will use, if it is under way: to its last write, or to any read since, however late
  st,     \* st[n]: p process, know the known row, wait until it may be taken, want and age the last write,
          \*        top and ver the highest term and version seen, hold the token, lease what is left of it, last the newest token
  over,   \* releases that were sent: <<node, process, the row without a holder>>
  shown,  \* the rows that leaders have shown in heartbeats
  past,   \* with Strays, the earlier rows of the register
  holder, \* the tokens that were held: <<token, node, process>>
  nres, err
vars == <<row, wr, ans, st, over, shown, past, holder, nres, err>>

Init ==
  /\ row = First /\ wr = {} /\ over = {} /\ shown = {} /\ past = {} /\ holder = {} /\ nres = 0 /\ err = {}
  /\ ans = [n \in Nodes |-> None]
  /\ st = [n \in Nodes |-> New(0)]

Own(n, r) == r.h = n /\ r.p = st[n].p
IsReleased(r) == \E o \in over : o[1] = r.h /\ o[2] = r.p /\ r.t <= o[3].t
IsOver(r) == IsReleased(r) \/ (M("EXACT_RELEASE") /\ \E o \in over : o[1] = r.h /\ o[2] = r.p)
IsFree(r) == r.h = None /\ (r.p = 0 \/ M("UNKNOWN_IS_HELD"))      \* with a number and no holder, the holder is unknown
MayTake(n) == LET r == st[n].know IN IsFree(r) \/ Own(n, r) \/ IsOver(r) \/ st[n].wait = 0 \/ ~Leased \/ M("WHOLE_WAIT")

Hold(n) ==           \* takes or renews the row: LeaseStoreAccess.writeSelfAsHolder
  LET s == st[n]
      t == IF s.hold > 0 /\ s.hold >= s.top THEN s.hold ELSE s.top + 1
      same == M("OWN_VERSION") /\ Own(n, s.know) /\ t = s.know.t
      next == [t |-> t, h |-> n, p |-> s.p, v |-> IF same THEN s.ver ELSE s.ver + 1]
  IN /\ MayTake(n) /\ next.v <= MaxVer
     /\ wr' = wr \cup {<<s.know, next>>}
     /\ st' = [st EXCEPT ![n].want = next, ![n].age = 0, ![n].ver = next.v]
     /\ ans' = [ans EXCEPT ![n] = None]
     /\ UNCHANGED <<row, over, shown, past, holder, nres, err>>

Replace(r) == row' = r /\ past' = IF Strays THEN past \cup {row} ELSE past

Write(w) ==          \* the register compares the whole row
  /\ w[1] = row /\ Replace(w[2])
  /\ UNCHANGED <<wr, ans, st, over, shown, holder, nres, err>>

Answer(n) ==         \* to a write or to a read
  /\ ans' = [ans EXCEPT ![n] = row]
  /\ UNCHANGED <<row, wr, st, over, shown, past, holder, nres, err>>

Stray(n, r) ==       \* an answer to an earlier process
  /\ st[n].p > 0
  /\ ans' = [ans EXCEPT ![n] = r]
  /\ UNCHANGED <<row, wr, st, over, shown, past, holder, nres, err>>

Learn(n) ==          \* the answer arrives: LeaseStateMachine.handleStoreAnswer
  /\ ans[n] # None
  /\ st[n].hold > 0 => st[n].lease > 0       \* an expired lease ends first
  /\ LET s == st[n]
         r == ans[n]
         age == IF M("LEASE_FROM_SEND") THEN 0 ELSE s.age
         leads == /\ r = s.want /\ Own(n, r) /\ age < D
                  /\ r.t = s.hold \/ r.t > s.last \/ M("ENDED_LEAD_STAYS_ENDED")
         keeps == Own(n, r) /\ ~leads
     IN /\ st' = [st EXCEPT ![n] = [@ EXCEPT
                    !.know = r, !.wait = IF r = s.know THEN @ ELSE D, !.want = First,
                    !.top = Max(@, r.t), !.ver = Max(@, r.v), !.last = IF leads THEN Max(@, r.t) ELSE @,
                    !.hold = IF leads THEN r.t ELSE IF keeps THEN @ ELSE 0,
                    !.lease = IF leads THEN D - age ELSE IF keeps THEN @ ELSE 0]]
        /\ shown' = IF leads \/ (keeps /\ s.hold > 0) THEN shown \cup {r} ELSE shown
        /\ IF leads /\ r.t # s.hold
           THEN /\ holder' = holder \cup {<<r.t, n, s.p>>}
                /\ err' = err \cup (IF \A h \in holder : h[1] = r.t => h = <<r.t, n, s.p>> THEN {} ELSE {"S1"})
                               \cup (IF r.t > s.last /\ ~IsReleased(r) THEN {} ELSE {"TOK"})
           ELSE UNCHANGED <<holder, err>>
  /\ ans' = [ans EXCEPT ![n] = None]
  /\ UNCHANGED <<row, wr, over, past, nres>>

Observe(s, r) ==     \* another candidate shows a row: LeaseStoreAccess.observeRow
  IF r.t > s.know.t \/ (r.t = s.know.t /\ r.v > s.know.v)
  THEN [s EXCEPT !.know = r, !.wait = D, !.top = Max(@, r.t), !.ver = Max(@, r.v)] ELSE s

Hear(n, r) ==        \* a heartbeat, to which a leader yields: LeaseStateMachine.handleHeartbeat
  /\ r.h # n /\ r.t >= st[n].know.t
  /\ st' = [st EXCEPT ![n] = Observe([@ EXCEPT !.hold = 0, !.lease = 0], r)]
  /\ UNCHANGED <<row, wr, ans, over, shown, past, holder, nres, err>>

Raise(n, t) ==       \* a term without a row: LeaseStateMachine.handleReportedTerm
  /\ t > st[n].top
  /\ st' = [st EXCEPT ![n].top = t]
  /\ UNCHANGED <<row, wr, ans, over, shown, past, holder, nres, err>>

End(n) ==            \* without a release: LeaseStateMachine.endLeadership
  /\ st[n].hold > 0
  /\ st' = [st EXCEPT ![n].hold = 0, ![n].lease = 0]
  /\ UNCHANGED <<row, wr, ans, over, shown, past, holder, nres, err>>

HearRelease(n, o) == \* it shows a row that may never have been written: LeaseStateMachine.handleRelease
  /\ o[1] # n
  /\ st' = [st EXCEPT ![n] = Observe(@, o[3])]
  /\ UNCHANGED <<row, wr, ans, over, shown, past, holder, nres, err>>

Release(n) ==        \* from the known row, and from the one that the last write may have left: LeaseStoreAccess.releaseRow
  LET s == st[n]
      from == {r \in {s.know, s.want} : Own(n, r)}
      next == [t |-> Max(s.know.t, s.want.t), h |-> None, p |-> 0, v |-> s.ver + 1]
  IN /\ from # {} /\ next.v <= MaxVer
     /\ wr' = wr \cup {<<r, next>> : r \in from}
     /\ over' = IF s.hold > 0 THEN over \cup {<<n, s.p, next>>} ELSE over
     /\ st' = [st EXCEPT ![n].want = next, ![n].ver = next.v,
                         ![n].top = IF s.hold > 0 /\ ~M("ABOVE_OWN_RELEASE") THEN Max(@, next.t) ELSE @,
                         ![n].hold = IF M("END_BEFORE_RELEASE") THEN @ ELSE 0, ![n].lease = IF M("END_BEFORE_RELEASE") THEN @ ELSE 0]
     /\ ans' = [ans EXCEPT ![n] = None]
     /\ UNCHANGED <<row, shown, past, holder, nres, err>>

Restart(n) ==        \* a new process, which knows nothing
  /\ nres < MaxRestart /\ nres' = nres + 1
  /\ st' = [st EXCEPT ![n] = New(nres + 1)]
  /\ ans' = [ans EXCEPT ![n] = None]
  /\ UNCHANGED <<row, wr, over, shown, past, holder, err>>

Delete ==            \* the store finds its row gone, and writes one with the highest term: LeaseRecord.unknown
  /\ Deletes /\ nres < MaxRestart /\ nres' = nres + 1
  /\ Replace([t |-> row.t, h |-> None, p |-> nres + 1, v |-> 0])
  /\ UNCHANGED <<wr, ans, st, over, shown, holder, err>>

Less(x, d) == IF x < d THEN 0 ELSE x - d
Advance(d) ==        \* d ticks at once
  /\ st' = [n \in Nodes |-> [st[n] EXCEPT !.lease = Less(@, d), !.wait = Less(@, d), !.age = D - Less(D - @, d)]]
  /\ UNCHANGED <<row, wr, ans, over, shown, past, holder, nres, err>>
Tick == Advance(1)

Next ==
  \/ \E n \in Nodes : Hold(n) \/ Answer(n) \/ Learn(n) \/ Release(n) \/ End(n) \/ Restart(n)
  \/ \E n \in Nodes, r \in shown : Hear(n, r)
  \/ \E n \in Nodes, r \in past : Stray(n, r)
  \/ \E n \in Nodes, t \in 1..MaxFloor : Raise(n, t)
  \/ \E n \in Nodes, o \in over : HearRelease(n, o)
  \/ \E w \in wr : Write(w)
  \/ Delete
  \/ Tick

Spec == Init /\ [][Next]_vars

S1 == "S1" \notin err                                        \* one process for each token
Tok == "TOK" \notin err                                      \* the tokens of a process grow, and exceed what it has released
S2 == Leased => Cardinality({n \in Nodes : st[n].lease > 0}) <= 1      \* one leader at an instant
(* Reachability probes: they must be violated, otherwise these steps never happen. *)
NeverYields == \A n \in Nodes, r \in shown : st[n].hold > 0 => ~ENABLED Hear(n, r)
NeverLearnsUnwritten == \A n \in Nodes : st[n].know.v <= row.v

(* Fewer states: what no later step can read is left out. Only a deletion lowers the version of the row. *)
Sym == Permutations(Nodes)
View == <<row, {w \in wr : w[1] = row \/ (Deletes /\ nres < MaxRestart) \/ w[1].v > row.v}, ans, over, shown, past, holder, nres, err,
          [n \in Nodes |-> [st[n] EXCEPT !.wait = IF ~Leased \/ IsFree(st[n].know) \/ Own(n, st[n].know) THEN 0 ELSE @,
                                         !.age = IF st[n].want.h = None THEN 0 ELSE @]]>>
=============================================================================
