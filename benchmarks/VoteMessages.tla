---------------------------- MODULE VoteMessages ----------------------------
(* The kernel docs/spec/example/Voter.java with its timers and messages: one state here for each state of the explorer. *)
EXTENDS Naturals, FiniteSets
CONSTANT N
VARIABLES waiting, votedFor, votes, asks, grants      \* a message is <<from, to>>

Nodes == 1..N
Leads(n) == 2 * (Cardinality(votes[n]) + 1) > N

Init == /\ waiting = Nodes /\ votedFor = [n \in Nodes |-> 0] /\ votes = [n \in Nodes |-> {}]
        /\ asks = {} /\ grants = {}

Timer(n) == /\ waiting' = waiting \ {n}
            /\ IF votedFor[n] = 0
               THEN votedFor' = [votedFor EXCEPT ![n] = n] /\ asks' = asks \cup {<<n, m>> : m \in Nodes \ {n}}
               ELSE UNCHANGED <<votedFor, asks>>
            /\ UNCHANGED <<votes, grants>>

Ask(m) == /\ asks' = asks \ {m}
          /\ IF votedFor[m[2]] = 0
             THEN votedFor' = [votedFor EXCEPT ![m[2]] = m[1]] /\ grants' = grants \cup {<<m[2], m[1]>>}
             ELSE UNCHANGED <<votedFor, grants>>
          /\ UNCHANGED <<waiting, votes>>

Grant(m) == /\ grants' = grants \ {m}
            /\ votes' = [votes EXCEPT ![m[2]] = @ \cup {m[1]}]
            /\ UNCHANGED <<waiting, votedFor, asks>>

Next == (\E n \in waiting : Timer(n)) \/ (\E m \in asks : Ask(m)) \/ (\E m \in grants : Grant(m))
OneLeader == Cardinality({n \in Nodes : Leads(n)}) <= 1
=============================================================================
