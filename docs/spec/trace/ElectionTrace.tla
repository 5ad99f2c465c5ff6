--------------------------- MODULE ElectionTrace ---------------------------
(* Maps the events of the election kernel to the steps of Election.tla at the level tokens; see Validation.tla.
   ElectionTraceRecorder.java names the steps of each event. Every step here is an action of the model, or changes nothing. *)
EXTENDS Election, Sequences

Node(n) == IF n = 0 THEN None ELSE n
Asked(c, b, t) == t \in snt[c][b]

(* A leader may ask for votes for a boot of its successor that has ended. The model asks for the present one, which allows more. *)
GrantFor(v, c, t, b) == \E any \in 0..dur[c].boot : (any = b \/ ~Asked(c, b, t)) /\ Grant(v, c, any, t)

Action(n, s) ==
  CASE s[1] = "Campaign"      -> Campaign(n, s[2])
    [] s[1] = "SendVote"      -> Asked(n, dur[n].boot, s[2]) /\ UNCHANGED vars
    [] s[1] = "Grant"         -> GrantFor(n, s[2], s[3], s[4])
    [] s[1] = "Win"           -> Win(n, s[2])
    [] s[1] = "SendHeartbeat" -> vol[n].lt = s[2] /\ UNCHANGED vars
    [] s[1] = "Ack"           -> Ack(n, s[2], s[3])
    [] s[1] = "Activate"      -> Activate(n) /\ vol'[n].hold = s[2]
    [] s[1] = "Bequeath"      -> IF Asked(s[2], dur[s[2]].boot, s[3]) THEN UNCHANGED vars ELSE Bequeath(n, s[2], s[3])
    [] s[1] = "Restart"       -> Restart(n)
    \* the record is durable, but its answer was never sent
    [] s[1] = "GrantOrAck"    -> (\E b \in 0..dur[s[2]].boot : Grant(n, s[2], b, s[3])) \/ Ack(n, s[2], s[3])

Steps(e) == IF "steps" \in DOMAIN e THEN e.steps ELSE <<>>
Step(e, k) == k <= Len(Steps(e)) /\ Action(e.node, e.steps[k])

Matches(e, k) ==
  LET d == dur[e.node]
      s == e.state
  IN /\ k = Len(Steps(e))
     /\ d.pT = s.pT /\ d.pTo = Node(s.pTo) /\ d.aT = s.aT /\ d.aL = Node(s.aL)
     /\ vol[e.node].lt = s.lt
     /\ s.token \in {0, vol[e.node].hold}      \* a kernel may give up its token; in the model it stays until the next one

Show(e) ==
  LET n == e.node
  IN [pT |-> dur[n].pT, pTo |-> dur[n].pTo, aT |-> dur[n].aT, aL |-> dur[n].aL, lt |-> vol[n].lt, hold |-> vol[n].hold,
      voters |-> IF dur[n].pT = 0 THEN {} ELSE vt[n][dur[n].pT],
      acks |-> IF vol[n].lt = 0 THEN {} ELSE {v \in Nodes : ak[n][vol[n].lt][v] # NoAck}]
=============================================================================
