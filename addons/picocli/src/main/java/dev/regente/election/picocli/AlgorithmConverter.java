package dev.regente.election.picocli;

import dev.regente.election.Algorithm;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the command-line value {@code bully} or {@code ring} to an {@link Algorithm}. */
public final class AlgorithmConverter implements ITypeConverter<Algorithm> {
    @Override
    public Algorithm convert(String text) {
        for (Algorithm algorithm : Algorithm.values()) {
            if (word(algorithm).equals(text.toLowerCase(Locale.ROOT))) {
                return algorithm;
            }
        }
        throw new TypeConversionException("'" + text + "' is not an algorithm: use "
                + Arrays.stream(Algorithm.values())
                        .map(AlgorithmConverter::word)
                        .collect(Collectors.joining(" or ")));
    }

    /** Returns the text that selects {@code algorithm} on the command line: {@code bully} or {@code ring}. */
    public static String word(Algorithm algorithm) {
        return algorithm.name().toLowerCase(Locale.ROOT);
    }
}
