package dev.regente.models;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of TLC: a row of a table in {@code docs/spec/README.md}, so that the page can only show what TLC says.
 *
 * @param model the heading above the table
 * @param removed the names in the constant {@code Mut}
 * @param constants what differs from the model's {@code .cfg} file, each as {@code NAME=VALUE}
 * @param result {@code holds in 1,234 states}, or {@code S1 fails in 12 steps}
 * @param isLong whether only {@code -Dregente.long=true} runs it
 */
record Check(String model, List<String> removed, List<String> constants, String result, boolean isLong) {
    static final Path SPEC = Path.of(System.getProperty("regente.home", "../.."), "docs", "spec");
    private static final String HEADER = "| removed | constants | result | build |";

    static List<Check> all() throws IOException {
        List<Check> checks = new ArrayList<>();
        String model = "";
        boolean inTable = false;
        for (String line : Files.readAllLines(SPEC.resolve("README.md"))) {
            if (line.startsWith("## ")) {
                model = line.substring(3);
            } else if (inTable && line.startsWith("| ")) {
                checks.add(parse(model, line));
            }
            inTable = line.startsWith(HEADER) || (inTable && line.startsWith("|"));
        }
        return checks;
    }

    private static Check parse(String model, String row) {
        String[] cells = row.replace("`", "").split("\\|");
        String build = cells[4].strip();
        if (!build.equals("thorough") && !build.equals("long")) {
            throw new IllegalArgumentException("the build must be thorough or long: " + row);
        }
        return new Check(model, words(cells[1], ","), words(cells[2], " "), cells[3].strip(), build.equals("long"));
    }

    private static List<String> words(String cell, String separator) {
        return Arrays.stream(cell.split(separator))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Returns the property that this run must violate, if any. */
    Optional<String> violated() {
        return result.startsWith("holds ") ? Optional.empty() : Optional.of(result.split(" ")[0]);
    }

    /** Returns the model's configuration with the constants of this run. */
    String configuration() throws IOException {
        String text = Files.readString(SPEC.resolve(model + ".cfg"));
        String mut = removed.stream().map(name -> '"' + name + '"').collect(Collectors.joining(", ", "Mut={", "}"));
        for (String constant : Stream.concat(constants.stream(), Stream.of(mut)).toList()) {
            String[] nameAndValue = constant.split("=", 2);
            String line = "\n  " + nameAndValue[0] + " = ";
            if (!text.contains(line)) {
                throw new IllegalArgumentException(model + ".cfg has no constant " + nameAndValue[0]);
            }
            text = text.replaceFirst(line + ".*", line + nameAndValue[1]);
        }
        // a reachability probe is no invariant of the model
        return text
                + violated()
                        .filter(name -> name.startsWith("Never"))
                        .map(name -> "INVARIANT " + name + "\n")
                        .orElse("");
    }

    @Override
    public String toString() {
        return model + " " + constants + (removed.isEmpty() ? "" : " without " + removed) + ": " + result;
    }
}
