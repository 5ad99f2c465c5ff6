------------------------------ MODULE Founding ------------------------------
(* Edits of the peers, and force-alone: rules F3 to F5 of founding.md.        *)
(* The election is left out: voters can elect whenever a majority of them    *)
(* may vote. No step has to happen, which covers partitions and pauses.      *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS Nodes,
          MaxActs,   \* how many restarts and commands the operator may make
          ByLeader,  \* TRUE if a leader changes the members; FALSE for named elections
          Mut        \* the rules that are switched off

M(rule) == rule \in Mut
Sym == Permutations(Nodes)

VARIABLES list,      \* the voters in a node's settings
          lineage,   \* stored: the lists with which it has run, the present one last
          givenUp,   \* stored: the list for which it has given up its voters, or {}
          backs,     \* stored: the ids whose addition or removal it backs
          stopped,   \* stored: the nodes that know that they were dropped
          heard,     \* in memory: the peers whose answers this process counts, however old they are
          acts,
          told,      \* history: the nodes that have ever reached the forced one
          commanded, \* history: the ids that a command has changed, and no edit since
          broken     \* history: the promises that an automatic change has broken
vars == <<list, lineage, givenUp, backs, stopped, heard, acts, told, commanded, broken>>

Step(voters, forced) == [voters |-> voters, forced |-> forced]
VotersOf(line) == line[Len(line)].voters
Voters(n) == VotersOf(lineage[n])
IsMajority(some, all) == 2 * Cardinality(some \cap all) > Cardinality(all)
Differing(one, other) == (one \ other) \cup (other \ one)
Continues(later, line) == Len(later) > Len(line) /\ SubSeq(later, 1, Len(line)) = line
IsForced(line) == \E i \in DOMAIN line : line[i].forced
Lineages == {lineage[n] : n \in Nodes}

Init == /\ list = [n \in Nodes |-> Nodes]
        /\ lineage = [n \in Nodes |-> <<Step(Nodes, FALSE)>>]
        /\ givenUp = [n \in Nodes |-> {}] /\ backs = givenUp /\ heard = givenUp
        /\ stopped = {} /\ told = {} /\ commanded = {} /\ broken = {} /\ acts = 0

Act == acts < MaxActs /\ acts' = acts + 1

Restart(n, edited) ==
    /\ Act /\ n \in edited
    /\ list' = [list EXCEPT ![n] = edited]
    /\ backs' = [backs EXCEPT ![n] = IF ByLeader THEN (@ \cup Differing(list[n], edited)) \cap Differing(edited, Voters(n)) ELSE {}]
    /\ commanded' = commanded \ Differing(list[n], edited)
    /\ heard' = [heard EXCEPT ![n] = {}]
    /\ givenUp' = [givenUp EXCEPT ![n] = IF M("GIVING_UP_IS_STORED") THEN {} ELSE @]
    /\ stopped' = IF M("DROPPED_FOR_GOOD") THEN stopped \ {n} ELSE stopped
    /\ UNCHANGED <<lineage, told, broken>>

-----------------------------------------------------------------------------
(* A leader changes one voter. Members.tla shows that this is safe, so here it is one step for all nodes. *)

Members == VotersOf(CHOOSE line \in Lineages : TRUE)

Toggle(id) ==
    LET next == Differing(Members, {id}) IN
    /\ next # {}
    /\ lineage' = [n \in Nodes |-> <<Step(next, FALSE)>>]
    /\ backs' = [n \in Nodes |-> backs[n] \cap Differing(list[n], next)]
    /\ UNCHANGED <<list, givenUp, stopped, heard, told>>

Command(id) == Act /\ Toggle(id) /\ commanded' = commanded \cup {id} /\ UNCHANGED broken

ApplyEdit(id, edited) ==
    LET having == {n \in Members : list[n] = edited}
        backers == {n \in having : id \in backs[n] \/ M("ONLY_EDITED_IDS")} IN
    /\ id \in Differing(edited, Members)
    /\ IF M("SILENCE_IS_NO_CONSENT") THEN backers # {} ELSE IsMajority(backers, Members)
    /\ Toggle(id)
    /\ broken' = broken \cup (IF IsMajority(having, Members) THEN {} ELSE {"consent"})
                        \cup (IF id \in commanded THEN {"command"} ELSE {})
    /\ UNCHANGED <<acts, commanded>>

-----------------------------------------------------------------------------
(* The whole list is replaced. The kernel gives up only at a full stop; safety does not depend on that. *)

RunWith(n, line) ==
    /\ lineage' = [lineage EXCEPT ![n] = line]
    /\ givenUp' = [givenUp EXCEPT ![n] = {}]
    /\ heard' = [heard EXCEPT ![n] = {}]

GiveUp(n) ==
    /\ givenUp[n] = {} /\ list[n] # Voters(n) /\ n \in Voters(n) /\ Len(lineage[n]) < 3
    /\ givenUp' = [givenUp EXCEPT ![n] = list[n]]
    /\ UNCHANGED <<lineage, heard>>

Ask(n, peer) ==
    /\ peer \in (Voters(n) \cap givenUp[n]) \ {n} /\ lineage[peer] = lineage[n]
    /\ IF givenUp[n] = list[n]
       THEN givenUp[peer] = list[n] /\ list[peer] = list[n]
       ELSE list[peer] # givenUp[n] \/ M("WITHDRAW_TOGETHER")
    /\ heard' = [heard EXCEPT ![n] = @ \cup {peer}]
    /\ UNCHANGED <<lineage, givenUp>>

Replace(n) ==
    /\ givenUp[n] = list[n]
    /\ IsMajority(heard[n] \cup {n}, Voters(n)) \/ M("SILENCE_IS_NO_CONSENT")
    /\ RunWith(n, Append(lineage[n], Step(list[n], FALSE)))

Withdraw(n) ==
    /\ givenUp[n] \notin {{}, list[n]}
    /\ (Voters(n) \cap givenUp[n]) \ {n} \subseteq heard[n]
    /\ RunWith(n, lineage[n])

Follow(n, peer) ==
    /\ Continues(lineage[peer], lineage[n]) /\ IsForced(lineage[peer]) = IsForced(lineage[n])
    /\ RunWith(n, lineage[peer])

Force(n) ==
    /\ Act /\ \A line \in Lineages : ~IsForced(line)
    /\ RunWith(n, Append(lineage[n], Step({n}, TRUE)))
    /\ UNCHANGED <<stopped, told>>

ReachForced(n, peer) ==
    /\ Continues(lineage[peer], lineage[n]) /\ IsForced(lineage[peer]) /\ ~IsForced(lineage[n])
    /\ stopped' = stopped \cup {n} /\ told' = told \cup {n}
    /\ UNCHANGED <<lineage, givenUp, heard, acts>>

Next == \E n \in Nodes :
    \/ \E edited \in SUBSET Nodes : Restart(n, edited)
    \/ ByLeader /\ (Command(n) \/ \E edited \in SUBSET Nodes : ApplyEdit(n, edited))
    \/ /\ ~ByLeader /\ n \notin stopped /\ UNCHANGED <<list, backs, commanded, broken>>
       /\ \/ Force(n) \/ \E peer \in Nodes : ReachForced(n, peer)
          \/ /\ GiveUp(n) \/ Replace(n) \/ Withdraw(n) \/ \E peer \in Nodes : Ask(n, peer) \/ Follow(n, peer)
             /\ UNCHANGED <<stopped, told, acts>>

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
Voting(line) == {n \in Nodes \ stopped : lineage[n] = line /\ givenUp[n] = {}}
CanElect(line) == IsMajority(Voting(line), VotersOf(line))

\* Without the command, one list can elect, and a replaced one never can again.
OneList == \A line, other \in {each \in Lineages : ~IsForced(each)} :
    CanElect(line) /\ line # other => ~CanElect(other) /\ ~Continues(other, line)
DroppedStayOut == \A line \in Lineages : Voting(line) \cap told = {}
Consent == "consent" \notin broken
CommandsStay == "command" \notin broken
NeverReplaced == \A line \in Lineages : CanElect(line) /\ ~IsForced(line) => Len(line) = 1
=============================================================================
