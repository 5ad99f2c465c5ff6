package dev.regente.election.picocli;

import dev.regente.election.ElectionBuilder;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts a command-line value to a node priority: a whole number, or {@code never} for {@link ElectionBuilder#NEVER}.
 */
public final class PriorityConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
        try {
            return text.equals("never") ? ElectionBuilder.NEVER : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a priority: use a whole number, or never");
        }
    }
}
