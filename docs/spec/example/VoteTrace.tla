----------------------------- MODULE VoteTrace -----------------------------
EXTENDS Vote

Step(e, k) == k = 1 /\ (Lead(e.node) \/ \E c \in Nodes : Vote(e.node, c))

Matches(e, k) == /\ voted[e.node] = e.state.votedFor
                 /\ (e.node \in leaders) = (e.state.leading = 1)

Show(e) == [voted |-> voted, leaders |-> leaders]
=============================================================================
