package dev.regente.models;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * One run of TLC: a line of {@code docs/spec/runs.txt}, so that the manual can only show what TLC says.
 *
 * @param model the name of the TLA+ module
 * @param removed the names in the constant {@code Mut}
 * @param constants what differs from the model's {@code .cfg} file, each as {@code NAME=VALUE}
 * @param result {@code holds in 1,234 states}, or {@code S1 fails in 12 steps}
 * @param isLong whether only {@code -Dregente.long=true} runs it
 */
record Check(String model, List<String> removed, List<String> constants, String result, boolean isLong) {
    static final Path SPEC = Path.of(System.getProperty("regente.home", "../.."), "docs", "spec");

    static List<Check> all() throws IOException {
        return Files.readAllLines(SPEC.resolve("runs.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Check::parse)
                .toList();
    }

    static List<Check> longRunsOf(String model) throws IOException {
        return all().stream()
                .filter(check -> check.isLong && check.model.equals(model))
                .toList();
    }

    /** Returns the file of a model, and those of the other models that it extends. */
    static List<Path> listModules(String model) throws IOException {
        Stream<String> extended = Files.readAllLines(SPEC.resolve(model + ".tla")).stream()
                .filter(line -> line.startsWith("EXTENDS "))
                .flatMap(line -> words(line.substring("EXTENDS ".length()), ",").stream());
        return Stream.concat(Stream.of(model), extended)
                .map(name -> SPEC.resolve(name + ".tla"))
                .filter(Files::exists)
                .toList();
    }

    /** Returns the line of {@code runs.txt} which says that the long runs of a model have passed as they are now. */
    static String formatPassedLine(String model) throws IOException {
        StringBuilder modules = new StringBuilder();
        for (Path module : listModules(model)) {
            modules.append(Files.readString(module));
        }
        String input = modules + Files.readString(SPEC.resolve(model + ".cfg")) + longRunsOf(model);
        CRC32 checksum = new CRC32();
        checksum.update(input.replace("\r", "").getBytes(StandardCharsets.UTF_8));
        return "# passed: " + model + " " + Long.toHexString(checksum.getValue());
    }

    private static Check parse(String row) {
        String[] cells = row.split("\\|");
        String build = cells[4].strip();
        if (!build.equals("thorough") && !build.equals("long")) {
            throw new IllegalArgumentException("the build must be thorough or long: " + row);
        }
        return new Check(
                cells[0].strip(), words(cells[1], ","), words(cells[2], " "), cells[3].strip(), build.equals("long"));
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
