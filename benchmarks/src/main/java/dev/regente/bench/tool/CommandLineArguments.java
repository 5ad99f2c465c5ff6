package dev.regente.bench.tool;

import java.util.List;
import java.util.stream.Stream;

/** Builds command lines. */
public final class CommandLineArguments {
    private CommandLineArguments() {}

    /**
     * Builds a list of command-line arguments by converting each part to a string. A part that is itself a list
     * contributes one argument for each of its elements.
     */
    public static List<String> of(Object... parts) {
        return Stream.of(parts)
                .flatMap(part -> part instanceof List<?> words ? words.stream() : Stream.of(part))
                .map(String::valueOf)
                .toList();
    }
}
