import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the {@link RunResults} of two builds. Argument: the directory with before.tsv and after.tsv. */
final class Differences {
    private static final int SHOWN = 3;
    private static final String ROW = "%-65s %5s %11s %7s %6s %7s  %s%n";

    /** The result of one run. Its fingerprint is empty if the scenario was refused, or the simulator failed. */
    record Result(long seed, String fingerprint, boolean held, long leaderlessMillis, String verdict) {
        static Result parse(String line) {
            String[] fields = line.split("\t");
            return new Result(
                    Long.parseLong(fields[0]),
                    fields[1],
                    Boolean.parseBoolean(fields[2]),
                    Long.parseLong(fields[3]),
                    fields[4]);
        }

        String toLine() {
            return seed + "\t" + fingerprint + "\t" + held + "\t" + leaderlessMillis + "\t" + verdict;
        }

        String describe() {
            return (held ? "held, " : "failed, ") + leaderlessMillis + " ms without a leader, " + verdict;
        }
    }

    private record Pair(DrawnScenario scenario, Result before, Result after) {
        boolean differsIn(Function<Result, ?> part) {
            return !part.apply(before).equals(part.apply(after));
        }

        boolean failsAnew() {
            return before.held() && !after.held();
        }

        long lostMillis() {
            return after.leaderlessMillis() - before.leaderlessMillis();
        }

        String toFile() {
            return "# before: " + before.describe() + "\n# after:  " + after.describe() + "\n"
                    + scenario.toYaml();
        }
    }

    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        List<Result> before = read(directory.resolve("before.tsv"));
        List<Result> after = read(directory.resolve("after.tsv"));
        List<Pair> all = IntStream.range(0, before.size())
                .mapToObj(i -> new Pair(new DrawnScenario(before.get(i).seed()), before.get(i), after.get(i)))
                .toList();
        List<Pair> different = all.stream()
                .filter(pair -> pair.differsIn(Function.identity()))
                .sorted(Comparator.comparing(Pair::failsAnew)
                        .thenComparing(Pair::lostMillis)
                        .reversed())
                .toList();
        for (int i = 0; i < different.size(); i++) {
            Pair pair = different.get(i);
            Path file = Files.writeString(directory.resolve(pair.before().seed() + ".yaml"), pair.toFile());
            if (i < SHOWN) {
                System.out.println("# " + file + "\n" + pair.toFile());
            }
        }
        System.out.printf(
                ROW, "family", "runs", "fingerprint", "verdict", "longer", "shorter", "mean ms without a leader");
        all.stream()
                .collect(Collectors.groupingBy(pair -> pair.scenario().family(), TreeMap::new, Collectors.toList()))
                .forEach(Differences::printRow);
        printRow("all", all);
        System.out.println(different.size() + " of " + all.size() + " runs differ, and "
                + different.stream().filter(Pair::failsAnew).count()
                + " fail that held before.");
        // Two equal refusals would count as the same run.
        for (Result each : after) {
            if (each.fingerprint().isEmpty()) {
                System.err.println(
                        "same-runs: the checkout cannot run scenario " + each.seed() + ": " + each.verdict());
                System.exit(2);
            }
        }
    }

    private static List<Result> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(Result::parse).toList();
    }

    private static void printRow(String family, List<Pair> pairs) {
        System.out.printf(
                ROW,
                family,
                pairs.size(),
                pairs.stream()
                        .filter(pair -> pair.differsIn(Result::fingerprint))
                        .count(),
                pairs.stream().filter(pair -> pair.differsIn(Result::verdict)).count(),
                pairs.stream().filter(pair -> pair.lostMillis() > 0).count(),
                pairs.stream().filter(pair -> pair.lostMillis() < 0).count(),
                meanMillis(pairs, Pair::before) + " -> " + meanMillis(pairs, Pair::after));
    }

    private static long meanMillis(List<Pair> pairs, Function<Pair, Result> build) {
        return pairs.stream().map(build).mapToLong(Result::leaderlessMillis).sum() / pairs.size();
    }
}
