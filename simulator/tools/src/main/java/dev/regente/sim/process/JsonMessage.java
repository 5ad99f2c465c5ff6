package dev.regente.sim.process;

import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;

/**
 * A message sent by a kernel (a node's state machine) that runs in an external process. Its content is any JSON value,
 * and traffic statistics count it under its {@code $type} field.
 */
public record JsonMessage(Value content) implements CountedMessage {
    @Override
    public String type() {
        return content instanceof Value.Rec rec
                        && !rec.name().isEmpty()
                        && !rec.name().startsWith("$")
                ? KernelFailure.abbreviate(rec.name())
                : "message";
    }

    @Override
    public String toString() {
        return KernelFailure.abbreviate(content.toString());
    }
}
