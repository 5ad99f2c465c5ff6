package dev.regente.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The sums of all {@linkplain Round rounds} from new seeds, for each sweep and for all of them together. Thread-safe. */
public final class Tally {
    static final Tally OF_THIS_JVM = new Tally(Path.of(System.getProperty("regente.misses", "target/missed-bounds")));

    private final Path directory;
    private final Map<String, Long> runs = new HashMap<>();
    private final Map<String, Set<Long>> missedSeeds = new HashMap<>();
    private final Map<String, Rate> shares = new HashMap<>();
    private int saved;

    /** Creates a tally that saves the runs which miss a bound in this directory. */
    public Tally(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    synchronized void saveMiss(String sweep, int first, long seed, String what, Map<String, String> files) {
        String name = sweep.replace('#', '.') + "-" + first + "-" + ++saved;
        String repeat = "repeat its round: mvn test -Dtest=%s -Dregente.first=%d -Dregente.long=%b"
                .formatted(sweep, Seeds.readFirst(), Seeds.LONG);
        try {
            Files.createDirectories(directory);
            Path note = Files.writeString(
                    directory.resolve(name + ".txt"), "seed " + seed + ": " + what + "\n" + repeat + "\n");
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(directory.resolve(name + "." + file.getKey()), file.getValue());
            }
            System.out.println(
                    "Missed a bound: " + what.strip().lines().findFirst().orElse("") + "; see " + note);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save a missed bound in " + directory, e);
        }
    }

    synchronized void addAndJudge(String sweep, long moreRuns, Set<Long> moreSeeds, Map<String, Rate> moreShares) {
        runs.merge(sweep, moreRuns, Long::sum);
        missedSeeds.computeIfAbsent(sweep, _ -> new HashSet<>()).addAll(moreSeeds);
        moreShares.forEach((name, more) -> {
            String key = sweep + ": " + name;
            judge(shares.merge(key, more, Rate::plus), key + ": ", "");
        });
        judge(misses(sweep), sweep + " has missed a bound in ", "; they are saved in " + directory);
        if (!moreSeeds.isEmpty()) {
            judge(misses(), "all sweeps together have missed a bound in ", "; they are saved in " + directory);
        }
    }

    private static void judge(Rate rate, String before, String after) {
        if (rate.isClearlyAboveLimit()) {
            throw new AssertionError(before + rate + ", which chance does not explain" + after);
        }
    }

    synchronized Rate misses(String sweep) {
        return new Rate(
                Bounds.STATED_RATE, missedSeeds.getOrDefault(sweep, Set.of()).size(), runs.getOrDefault(sweep, 0L));
    }

    synchronized Rate misses() {
        return new Rate(
                Bounds.STATED_RATE,
                missedSeeds.values().stream().flatMap(Set::stream).distinct().count(),
                runs.values().stream().mapToLong(Long::longValue).sum());
    }
}
