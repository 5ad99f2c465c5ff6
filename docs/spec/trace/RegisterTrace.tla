--------------------------- MODULE RegisterTrace ---------------------------
(* Maps the events of the lease store and its candidates to the steps of Register.tla; see Validation.tla.
   LeaseStoreTraceRecorder.java names the steps of each event. Every step here is an action of the model, or changes nothing;
   Advance(d) is d times Tick. *)
EXTENDS Register, Sequences

Row(r) == [t |-> r[1], h |-> IF r[2] = 0 THEN None ELSE r[2], p |-> r[3], v |-> r[4]]

Action(n, s) ==
  CASE s[1] = "Tick"         -> Advance(s[2])
    [] s[1] = "Hold"         -> Hold(n)
    [] s[1] = "Release"      -> Release(n)
    [] s[1] = "SendWrite"    -> <<Row(s[2]), Row(s[3])>> \in wr /\ UNCHANGED vars
    [] s[1] = "Write"        -> <<row, Row(s[2])>> \in wr /\ Write(<<row, Row(s[2])>>)
    [] s[1] = "Delete"       -> Delete
    [] s[1] = "Answer"       -> Answer(s[2])
    [] s[1] = "Stray"        -> IF Row(s[2]) = row THEN Answer(n) ELSE Row(s[2]) \in past /\ Stray(n, Row(s[2]))
    [] s[1] = "Learn"        -> Learn(n)
    [] s[1] = "Hear"         -> Row(s[2]) \in shown /\ Hear(n, Row(s[2]))
    [] s[1] = "HearRelease"  -> <<s[2], s[3], Row(s[4])>> \in over /\ HearRelease(n, <<s[2], s[3], Row(s[4])>>)
    [] s[1] = "Raise"        -> Raise(n, s[2])
    [] s[1] = "Restart"      -> Restart(n)
    \* the kernel's lease is shorter, and it may decline one that the model has just begun
    [] s[1] = "EndIfLeading" -> IF st[n].hold > 0 THEN End(n) ELSE UNCHANGED vars

Steps(e) == IF "steps" \in DOMAIN e THEN e.steps ELSE <<>>
Step(e, k) == k <= Len(Steps(e)) /\ Action(e.node, e.steps[k])
ExtraSteps(e, k) == [Advance |-> e.steps[k][1] = "Tick" /\ Advance(e.steps[k][2])]

IsStore(e) == "row" \in DOMAIN e.state

Matches(e, k) ==
  /\ k = Len(Steps(e))
  /\ IF IsStore(e) THEN row = Row(e.state.row)
     ELSE LET m == st[e.node]
              s == e.state
          IN /\ m.know = Row(s.know) /\ m.want = Row(s.want) /\ m.top = s.top /\ m.ver = s.ver /\ m.hold = s.hold
             /\ e.lease <= m.lease

Show(e) == IF IsStore(e) THEN [row |-> row] ELSE st[e.node]
=============================================================================
