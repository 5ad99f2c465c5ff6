-------------------------------- MODULE Vote --------------------------------
(* One round of votes: each node votes once, and a node with a majority leads. *)
EXTENDS Naturals, FiniteSets
CONSTANT Nodes
VARIABLES voted, leaders
vars == <<voted, leaders>>

Init == voted = [n \in Nodes |-> 0] /\ leaders = {}

Vote(n, c) == /\ voted[n] = 0
              /\ c = n \/ voted[c] = c
              /\ voted' = [voted EXCEPT ![n] = c]
              /\ UNCHANGED leaders

Lead(n) == /\ 2 * Cardinality({v \in Nodes : voted[v] = n}) > Cardinality(Nodes)
           /\ leaders' = leaders \cup {n}
           /\ UNCHANGED voted

Next == \E n \in Nodes : Lead(n) \/ \E c \in Nodes : Vote(n, c)
OneLeader == Cardinality(leaders) <= 1
=============================================================================
