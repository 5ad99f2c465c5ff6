package dev.regente.bench.tool;

import java.util.List;
import java.util.stream.Stream;

/** Builds command lines. */
public final class CommandLineArguments {
    private CommandLineArguments() {}

    /** Converts the parts to strings. A part that is a list is replaced by its elements. */
    public static List<String> of(Object... parts) {
        return Stream.of(parts)
                .flatMap(part -> part instanceof List<?> words ? words.stream() : Stream.of(part))
                .map(String::valueOf)
                .toList();
    }
}
