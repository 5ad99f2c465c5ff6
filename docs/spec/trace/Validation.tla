----------------------------- MODULE Validation -----------------------------
(* Checks that runs of the simulator are behaviours of a model. "regente sim validate" fills in the name of the mapping
   and the runs, each a sequence of events. The model has Init and vars, and the mapping defines for an event e:
     Step(e, k)      the action that the model may take as the k-th step of e
     Matches(e, k)   whether the model, after k steps of e, is in the state of the kernel
     Show(e)         the part of the model's state that a rejection prints
   A run is accepted if some choice of steps matches all its events. *)
EXTENDS Mapping, Integers, Sequences, TLC

TraceRuns == <<>>

VARIABLES traceRun, traceAt, traceSteps       \* the run, its next event, and the steps taken for that event

TraceEvent == TraceRuns[traceRun][traceAt]
TraceGoesOn == traceRun > 0 /\ traceAt <= Len(TraceRuns[traceRun])

TraceStep ==
  /\ TraceGoesOn
  /\ \/ /\ traceSteps < 100
        /\ Step(TraceEvent, traceSteps + 1)
        /\ traceSteps' = traceSteps + 1 /\ UNCHANGED traceAt
     \/ /\ Matches(TraceEvent, traceSteps) = TRUE
        /\ traceAt' = traceAt + 1 /\ traceSteps' = 0 /\ UNCHANGED vars

(* Registers of TLC keep the furthest point of each run, and the number of states that all runs have generated. *)
TraceCounter == Len(TraceRuns) + 1
ASSUME \A traceR \in DOMAIN TraceRuns : TLCSet(traceR, [at |-> 0, steps |-> 0, before |-> <<>>, after |-> <<>>])
ASSUME TLCSet(TraceCounter, 2)

TraceProgress ==
  traceRun > 0 =>
    LET traceBest == TLCGet(traceRun)
        traceNow == IF TraceGoesOn THEN Show(TraceEvent) ELSE <<>>
    IN /\ TLCSet(TraceCounter, TLCGet(TraceCounter) + 1)
       /\ IF traceAt > traceBest.at
          THEN TLCSet(traceRun, [at |-> traceAt, steps |-> 0, before |-> traceNow, after |-> traceNow])
          ELSE IF traceAt = traceBest.at /\ traceSteps > traceBest.steps
          THEN TLCSet(traceRun, [traceBest EXCEPT !.steps = traceSteps, !.after = traceNow])
          ELSE TRUE

TraceReport ==
  \A traceR \in DOMAIN TraceRuns :
    LET traceBest == TLCGet(traceR)
    IN PrintT("run " \o ToString(traceR) \o " event " \o ToString(traceBest.at) \o " steps " \o ToString(traceBest.steps)
              \o " before " \o ToString(traceBest.before) \o " ### after " \o ToString(traceBest.after))

(* The TLC of Maven Central has no POSTCONDITION, so run 0 prints the report. It takes one step on each level of the
   breadth-first search; when no state was generated since its last one, all other runs have ended. *)
TraceWatch ==
  /\ traceRun = 0
  /\ IF traceAt = TLCGet(TraceCounter) THEN TraceReport = TRUE /\ UNCHANGED traceAt ELSE traceAt' = TLCGet(TraceCounter)
  /\ UNCHANGED <<vars, traceSteps>>

TraceInit == Init /\ traceRun \in 0..Len(TraceRuns) /\ traceAt = 1 /\ traceSteps = 0
TraceNext == (TraceStep \/ TraceWatch) /\ UNCHANGED traceRun
=============================================================================
