------------------------------- MODULE Members -------------------------------
(* The election's members, rules R14 and R15 of docs/internals/protocol/confirmation.md; R14 after Schultz, Zhou, Dardik and Tripakis (OPODIS 2021).
   - A node reads what another one has stored in one step; it may do that at any time, or never.
   - A crash and the restart are one step, and so is the end of a lead: everything else is durable.
   - A leader may campaign for a higher term while it leads (R12), and may promise one to another node.
   - There is no time, so no barriers and leases: the property is that of the level tokens.
   - Joiners: how many nodes have no vote at first. Hist: whether configurations have the history that R15 compares.
   - Loss (needs Hist): whether a node that once was the only voter may return to its disk of that time, once.
   Mut: the rules taken out, by the names of dev.regente.election.protocol.Rule. "ownTerm" is a part of
   MEMBERS_STORED_BEFORE_CHANGE: a leader counts itself only while it stands in its own term. *)
EXTENDS Naturals, FiniteSets, Sequences, TLC
CONSTANTS Nodes, MaxT, MaxChanges, Joiners, Hist, Loss, Mut

Terms == 1..MaxT
Sym == Permutations(Nodes)
M(x) == x \in Mut
Majority(some, voters) == 2 * Cardinality(some \cap voters) > Cardinality(voters)

VARIABLES
  pT,     \* durable: the highest promised term
  cf,     \* durable: the newest configuration: t term, v version, m voters, h the voters of each version so far,
          \* b whether a stale disk has made it. Term 0: that of the settings
  by,     \* who has granted the campaign for the term pT; {} without a campaign
  lt,     \* the term that the node leads; 0 = none
  st,     \* who has acknowledged this term with the present configuration
  off,    \* durable: the nodes that have found their disk stale
  lost,   \* the node whose disk went back, and the number of versions that it kept; {} before that
  won, err
vars == <<pT, cf, by, lt, st, off, lost, won, err>>

Older(a, b) == a.t < b.t \/ (a.t = b.t /\ a.v < b.v)

(* R15. The history of a configuration includes its own version. *)
Lower(a, b) == IF Len(a.h) < Len(b.h) THEN Len(a.h) ELSE Len(b.h)
Shared(a, b) == CHOOSE k \in 0..Lower(a, b) : /\ SubSeq(a.h, 1, k) = SubSeq(b.h, 1, k)
                                              /\ k = Lower(a, b) \/ a.h[k + 1] # b.h[k + 1]
Fork(a, b) ==          \* not if only the last change of the older one is lost, which takes two voters
  /\ Shared(a, b) < Lower(a, b)
  /\ ~ /\ Shared(a, b) = Len((IF Older(a, b) THEN a ELSE b).h) - 1
       /\ a.t # b.t /\ Cardinality(a.h[Shared(a, b)]) > 1
WentBack(a, b) ==      \* a has the later term, and has forgotten changes that b has
  /\ a.t > b.t
  /\ Len(a.h) + 1 < Len(b.h) \/ (Len(a.h) < Len(b.h) /\ Cardinality(a.m) = 1)
Conflict(a, b) == ~M("MEMBERS_DESCEND") /\ (Fork(a, b) \/ WentBack(a, b) \/ WentBack(b, a))
ProvesStale(n, o) ==
  /\ ~M("MEMBERS_DESCEND")
  /\ IF Fork(cf[n], cf[o]) THEN cf[n].h[Shared(cf[n], cf[o])] = {n}
     ELSE cf[n].m = {n} /\ Len(cf[o].h) > Len(cf[n].h)
(* Nodes compare their members before anything else. *)
Talk(n, o) == {n, o} \cap off = {} /\ ~Conflict(cf[n], cf[o]) /\ ~ProvesStale(n, o) /\ ~ProvesStale(o, n)
IsLost(n) == \E each \in lost : each.n = n
Then(h, voters) == IF Hist THEN Append(h, voters) ELSE h

Init ==
  /\ pT = [n \in Nodes |-> 0]
  /\ \E first \in SUBSET Nodes :
       /\ Cardinality(Nodes \ first) = Joiners
       /\ cf = [n \in Nodes |-> [t |-> 0, v |-> 0, m |-> first, h |-> <<>>, b |-> FALSE]]
  /\ by = [n \in Nodes |-> {}]
  /\ lt = [n \in Nodes |-> 0]
  /\ st = [n \in Nodes |-> {}]
  /\ off = {} /\ lost = {} /\ won = {} /\ err = {}

Campaign(c, t) ==
  /\ t > pT[c] /\ c \in cf[c].m /\ c \notin off
  /\ pT' = [pT EXCEPT ![c] = t] /\ by' = [by EXCEPT ![c] = {c}]
  /\ UNCHANGED <<cf, lt, st, won, err>>

Grant(v, c) ==
  /\ by[c] # {} /\ v \in cf[c].m /\ pT[v] < pT[c] /\ Talk(v, c)
  /\ ~Older(cf[c], cf[v]) \/ M("NO_VOTE_FOR_OLDER_MEMBERS")
  /\ pT' = [pT EXCEPT ![v] = pT[c]] /\ by' = [by EXCEPT ![v] = {}, ![c] = @ \cup {v}]
  /\ UNCHANGED <<cf, lt, st, won, err>>

Win(c) ==
  /\ by[c] # {} /\ Majority(by[c], cf[c].m)
  /\ by' = [by EXCEPT ![c] = {}] /\ lt' = [lt EXCEPT ![c] = pT[c]] /\ st' = [st EXCEPT ![c] = {c}]
  /\ cf' = IF cf[c].t = 0 \/ M("MEMBERS_TAKE_TERM") THEN cf ELSE [cf EXCEPT ![c].t = pT[c], ![c].b = IsLost(c)]
  /\ won' = won \cup {pT[c]} /\ err' = IF pT[c] \in won /\ lost = {} THEN {"S1"} ELSE err
  /\ UNCHANGED pT

Ack(v, l) ==           \* it ends the campaign and the lead of v
  /\ v # l /\ lt[l] > 0 /\ pT[v] <= lt[l] /\ v \in cf[l].m /\ Talk(v, l)
  /\ pT' = [pT EXCEPT ![v] = lt[l]] /\ by' = [by EXCEPT ![v] = {}] /\ lt' = [lt EXCEPT ![v] = 0]
  /\ st' = [st EXCEPT ![v] = {}, ![l] = IF cf[v].t = cf[l].t /\ cf[v].v = cf[l].v THEN @ \cup {v} ELSE @]
  /\ UNCHANGED <<cf, won, err>>

Install(l, next) == /\ cf' = [cf EXCEPT ![l] = next] /\ st' = [st EXCEPT ![l] = {l}]
                    /\ UNCHANGED <<pT, by, lt, won, err>>
FirstChange(l) ==      \* it keeps the voters; a leader that has missed the first change makes it again
  /\ lt[l] > 0 /\ cf[l].t = 0
  /\ Install(l, [cf[l] EXCEPT !.t = lt[l], !.h = Then(@, cf[l].m), !.b = IsLost(l)])
Change(l, next) ==
  /\ lt[l] > 0 /\ cf[l].t > 0 /\ cf[l].v < MaxChanges
  /\ l \in next /\ next # cf[l].m
  /\ \A joins \in next \ cf[l].m : Talk(l, joins)
  /\ Cardinality((next \ cf[l].m) \cup (cf[l].m \ next)) = 1 \/ M("ONE_VOTER_AT_A_TIME")
  /\ \/ Majority(IF pT[l] = lt[l] \/ M("ownTerm") THEN st[l] ELSE st[l] \ {l}, cf[l].m)
     \/ M("MEMBERS_STORED_BEFORE_CHANGE")
  /\ Install(l, [t |-> lt[l], v |-> cf[l].v + 1, m |-> next, h |-> Then(cf[l].h, next), b |-> IsLost(l)])

Forgets(n, next) ==    \* n would lose the change that the stale disk has forgotten
  /\ next.b /\ ~cf[n].b /\ ~IsLost(n)
  /\ \E each \in lost : LET k == each.kept + 1 IN
       Len(cf[n].h) >= k /\ (Len(next.h) < k \/ next.h[k] # cf[n].h[k])
Adopt(n, o) ==         \* not while it leads; the votes for its campaign were of the older members
  /\ lt[n] = 0 /\ Older(cf[n], cf[o]) /\ Talk(n, o)
  /\ cf' = [cf EXCEPT ![n] = cf[o]] /\ by' = [by EXCEPT ![n] = {}]
  /\ err' = IF Forgets(n, cf[o]) THEN {"Keeps"} ELSE err
  /\ UNCHANGED <<pT, lt, st, won>>

Restart(n) ==
  /\ by' = [by EXCEPT ![n] = {}] /\ lt' = [lt EXCEPT ![n] = 0] /\ st' = [st EXCEPT ![n] = {}]
  /\ UNCHANGED <<pT, cf, won, err>>

GoBack(n, k) ==        \* to the disk of version k, on which it was the only voter; for k = 1 also to an earlier or empty one
  /\ Loss /\ lost = {} /\ k < Len(cf[n].h) /\ cf[n].h[k] = {n}
  /\ \E t \in (IF k = 1 THEN 0 ELSE 1)..cf[n].t :
       /\ pT' = [pT EXCEPT ![n] = t]
       /\ cf' = [cf EXCEPT ![n] = [t |-> t, v |-> k - 1, m |-> {n}, b |-> FALSE,
                                   h |-> IF t = 0 THEN <<>> ELSE SubSeq(@.h, 1, k)]]
  /\ by' = [by EXCEPT ![n] = {}] /\ lt' = [lt EXCEPT ![n] = 0] /\ st' = [st EXCEPT ![n] = {}]
  /\ lost' = {[n |-> n, kept |-> k]}
  /\ UNCHANGED <<off, won, err>>

Stop(n, o) ==
  /\ {n, o} \cap off = {} /\ ProvesStale(n, o)
  /\ off' = off \cup {n}
  /\ by' = [by EXCEPT ![n] = {}] /\ lt' = [lt EXCEPT ![n] = 0] /\ st' = [st EXCEPT ![n] = {}]
  /\ UNCHANGED <<pT, cf, lost, won, err>>

Next ==
  \/ /\ \/ \E n \in Nodes : Win(n) \/ FirstChange(n) \/ Restart(n)
        \/ \E n \in Nodes, t \in Terms : Campaign(n, t)
        \/ \E n, o \in Nodes : Grant(n, o) \/ Ack(n, o) \/ Adopt(n, o)
        \/ \E n \in Nodes, next \in SUBSET Nodes : Change(n, next)
     /\ UNCHANGED <<off, lost>>
  \/ \E n \in Nodes, k \in 1..MaxChanges : GoBack(n, k)
  \/ \E n, o \in Nodes : Stop(n, o)

Spec == Init /\ [][Next]_vars

S1 == "S1" \notin err             \* one winner per term, until a disk goes back
Keeps == "Keeps" \notin err       \* no node gives up its members for those of a stale disk
OnlyStaleStops == \A n \in off : IsLost(n)
IntactTalk == lost = {} => \A n, o \in Nodes : Talk(n, o)
(* A stale disk that leads beside the leader of the others stops when they meet. *)
StopsOnMeeting ==
  \A n, o \in Nodes : (IsLost(n) /\ n # o /\ lt[n] > 0 /\ lt[o] > 0 /\ cf[n].m = {n} /\ Forgets(o, [cf[n] EXCEPT !.b = TRUE]))
                        => ProvesStale(n, o)
(* Reachability probes: each must be violated, otherwise the model does nothing. *)
NeverChangedTwice == \A n \in Nodes : cf[n].v < 2
NeverMissed == \A l, o \in Nodes : ~(cf[l].t = 0 /\ 0 < cf[o].t /\ cf[o].t < lt[l])
NeverStopped == off = {}
=============================================================================
