package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;

/**
 * A message sent by a {@linkplain Kernel kernel} that runs in an external process.
 *
 * @param content any JSON value. If it is an object with a {@code $type} field, the traffic statistics use that field
 *     as the message's type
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
