----------------------------- MODULE Validation -----------------------------
(* Checks that runs of the simulator are behaviours of a model. "regente sim validate" fills in the name of the mapping
   and the runs, each a sequence of events. The model has Init and vars, and the mapping defines for an event e:
     Step(e, k)      the action that the model may take as the k-th step of e
     Matches(e, k)   whether the model, after k steps of e, is in the state of the kernel
     Show(e)         the part of the model's state that a rejection prints
     ExtraSteps(e, k)  optional: a record of the actions, by their names, that a step may be besides Next
   A run is accepted if some choice of steps matches all its events. Each step must be one of Next or of ExtraSteps, or
   change nothing. *)
EXTENDS Mapping, Integers, Sequences, TLC

TraceRuns == <<>>
TraceModelNext == Next                        \* TRUE for a model without Next
TraceExtraSteps(traceE, traceK) == <<>>       \* those of the mapping, if it has any

VARIABLES traceRun, traceAt, traceSteps,      \* the run, its next event, and the steps taken for that event
          traceMoves                          \* the steps of the run that have changed the model

(* Paths that differ only in their number of moves are one, except that a path without any stays apart. *)
TraceView == <<vars, traceRun, traceAt, traceSteps, traceMoves = 0>>

(* Registers of TLC keep the furthest point of each run, the number of states that all runs have generated, and the
   names of the extra steps that were needed. *)
TraceCounter == Len(TraceRuns) + 1
TraceExtras == Len(TraceRuns) + 2
TraceRefused(traceR) == TraceExtras + traceR  \* the last event of the run at which a step was not allowed

TraceEvent == TraceRuns[traceRun][traceAt]
TraceGoesOn == traceRun > 0 /\ traceAt <= Len(TraceRuns[traceRun])

(* Evaluated when the step has given all variables their next values. *)
TraceAllowed ==
  IF vars' = vars THEN TRUE
  ELSE IF TraceModelNext THEN TRUE
  ELSE LET traceAll == TraceExtraSteps(TraceEvent, traceSteps + 1)
           traceTaken == {traceName \in DOMAIN traceAll : traceAll[traceName]}
       IN IF traceTaken # {} THEN TLCSet(TraceExtras, TLCGet(TraceExtras) \cup traceTaken)
          ELSE (IF traceAt > TLCGet(TraceRefused(traceRun)) THEN TLCSet(TraceRefused(traceRun), traceAt) ELSE TRUE) /\ FALSE

TraceStep ==
  /\ TraceGoesOn
  /\ \/ /\ traceSteps < 100
        /\ Step(TraceEvent, traceSteps + 1)
        /\ TraceAllowed = TRUE
        /\ traceSteps' = traceSteps + 1 /\ UNCHANGED traceAt
        /\ traceMoves' = IF vars' = vars THEN traceMoves ELSE traceMoves + 1
     \/ /\ Matches(TraceEvent, traceSteps) = TRUE
        /\ traceAt' = traceAt + 1 /\ traceSteps' = 0 /\ UNCHANGED <<vars, traceMoves>>

ASSUME \A traceR \in DOMAIN TraceRuns : /\ TLCSet(traceR, [at |-> 0, steps |-> 0, moves |-> 0, before |-> <<>>, after |-> <<>>])
                                        /\ TLCSet(TraceRefused(traceR), 0)
ASSUME TLCSet(TraceCounter, 2) /\ TLCSet(TraceExtras, {})

TraceProgress ==
  traceRun > 0 =>
    LET traceBest == TLCGet(traceRun)
        traceNow == IF TraceGoesOn THEN Show(TraceEvent) ELSE <<>>
    IN /\ TLCSet(TraceCounter, TLCGet(TraceCounter) + 1)
       /\ (TLCGet(TraceCounter) % 5000 = 0 => PrintT("states " \o ToString(TLCGet(TraceCounter)) \o " at " \o ToString(traceAt)))
       /\ IF traceAt > traceBest.at \/ (~TraceGoesOn /\ traceMoves < traceBest.moves)
          THEN TLCSet(traceRun, [at |-> traceAt, steps |-> 0, moves |-> traceMoves, before |-> traceNow, after |-> traceNow])
          ELSE IF traceAt = traceBest.at /\ traceSteps > traceBest.steps
          THEN TLCSet(traceRun, [traceBest EXCEPT !.steps = traceSteps, !.after = traceNow])
          ELSE TRUE

TraceReport ==
  \A traceR \in DOMAIN TraceRuns :
    LET traceBest == TLCGet(traceR)
    IN PrintT("run " \o ToString(traceR) \o " event " \o ToString(traceBest.at) \o " steps " \o ToString(traceBest.steps)
              \o " moves " \o ToString(traceBest.moves) \o " refused " \o ToString(TLCGet(TraceRefused(traceR)))
              \o " extra " \o ToString(TLCGet(TraceExtras))
              \o " before " \o ToString(traceBest.before) \o " ### after " \o ToString(traceBest.after))

(* The TLC of Maven Central has no POSTCONDITION, so run 0 prints the report. It takes one step on each level of the
   breadth-first search; when no state was generated since its last one, all other runs have ended. *)
TraceWatch ==
  /\ traceRun = 0
  /\ IF traceAt = TLCGet(TraceCounter) THEN TraceReport = TRUE /\ UNCHANGED traceAt ELSE traceAt' = TLCGet(TraceCounter)
  /\ UNCHANGED <<vars, traceSteps, traceMoves>>

TraceInit == Init /\ traceRun \in 0..Len(TraceRuns) /\ traceAt = 1 /\ traceSteps = 0 /\ traceMoves = 0
TraceNext == (TraceStep \/ TraceWatch) /\ UNCHANGED traceRun
=============================================================================
