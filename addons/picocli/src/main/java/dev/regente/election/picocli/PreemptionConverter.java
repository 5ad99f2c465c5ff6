package dev.regente.election.picocli;

import dev.regente.election.Preemption;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts the command-line value {@code sticky}, {@code manual} or {@code after-stable:3s} to a {@link Preemption}
 * policy, which decides whether a preferred node takes over from a healthy leader.
 */
public final class PreemptionConverter implements ITypeConverter<Preemption> {
    private static final String AFTER_STABLE = "after-stable:";

    @Override
    public Preemption convert(String text) {
        if (text.startsWith(AFTER_STABLE)) {
            Duration holdDown = new DurationConverter().convert(text.substring(AFTER_STABLE.length()));
            try {
                return Preemption.afterStable(holdDown);
            } catch (IllegalArgumentException e) {
                // picocli shows the message to the user only if the exception is a TypeConversionException.
                throw new TypeConversionException(e.getMessage());
            }
        }
        return switch (text) {
            case "sticky" -> Preemption.sticky();
            case "manual" -> Preemption.manual();
            default ->
                throw new TypeConversionException(
                        "'" + text + "' is not a preemption policy: use sticky, manual or after-stable:3s");
        };
    }
}
