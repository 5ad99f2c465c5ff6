package dev.regente.sim.process;

import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;

/** A message of a kernel in a process: any value of the protocol. It is counted under its {@code $type}. */
public record JsonMessage(Value content) implements CountedMessage {
    @Override
    public String type() {
        return content instanceof Value.Rec rec
                        && !rec.name().isEmpty()
                        && !rec.name().startsWith("$")
                ? KernelFailure.brief(rec.name())
                : "message";
    }

    @Override
    public String toString() {
        return KernelFailure.brief(content.toString());
    }
}
