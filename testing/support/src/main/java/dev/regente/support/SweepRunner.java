package dev.regente.support;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * One JVM of {@code .ci/sweeps}. It always runs a round of the sweep that has had the least time for its weight, until the time is over
 * or a round fails, here or in another JVM.
 */
public final class SweepRunner {
    /** Only ends a round that hangs. */
    private static final Duration ROUND_LIMIT = Duration.ofMinutes(10);

    private final Launcher launcher = LauncherFactory.create();
    private final List<TimedSweep> sweeps;
    private final long seed;

    SweepRunner(List<TimedSweep> sweeps, long seed) {
        this.sweeps = sweeps;
        this.seed = seed;
    }

    /** The arguments are the directory for the results, the seed, seconds, a pattern, rounds to repeat, the JVM's index, their number, and classes. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        Path directory = Path.of(arguments[0]);
        long seed = Long.parseLong(arguments[1]);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[2]));
        Pattern only = Pattern.compile(arguments[3]);
        String repeat = arguments[4];
        int index = Integer.parseInt(arguments[5]);
        List<TimedSweep> all = new ArrayList<>();
        for (String name : List.of(arguments).subList(7, arguments.length)) {
            all.addAll(TimedSweep.findIn(Class.forName(name, false, SweepRunner.class.getClassLoader())));
        }
        all.removeIf(sweep -> !only.matcher(sweep.name()).find());
        SweepRunner runner = new SweepRunner(
                divide(all, Integer.parseInt(arguments[6]), seed).get(index), seed);

        PrintStream console = System.out;
        PrintStream log = new PrintStream(directory.resolve(index + ".log").toFile(), StandardCharsets.UTF_8);
        System.setOut(log);
        System.setErr(log);
        Path stop = directory.resolve("failed");
        Optional<String> failure = repeat.isEmpty()
                ? runner.runWhile(() -> System.nanoTime() - deadline < 0 && !Files.exists(stop))
                : runner.repeat(repeat);
        if (failure.isPresent()) {
            Files.writeString(stop, failure.get());
            console.println(failure.get());
        }
        Files.write(directory.resolve(index + ".tsv"), runner.listResults());
        log.flush();
        // A failed test may have left threads behind.
        System.exit(failure.isPresent() ? 1 : 0);
    }

    /** Divides the sweeps into parts of about the same weight, each in an order that depends on the seed. */
    static List<List<TimedSweep>> divide(List<TimedSweep> all, int count, long seed) {
        List<TimedSweep> sorted = all.stream()
                .sorted(Comparator.comparing((TimedSweep sweep) -> sweep.type().getName())
                        .thenComparing(TimedSweep::name))
                .toList();
        int total = sorted.stream().mapToInt(TimedSweep::weight).sum();
        List<List<TimedSweep>> parts = new ArrayList<>();
        for (int part = 0; part < count; part++) {
            parts.add(new ArrayList<>());
        }
        // Neighbours run the same code, which only one JVM then needs to compile.
        int before = 0;
        for (TimedSweep sweep : sorted) {
            parts.get(before * count / total).add(sweep);
            before += sweep.weight();
        }
        parts.forEach(part -> Collections.shuffle(part, new Random(seed)));
        return parts;
    }

    /** Returns the first failure, with the command that repeats it. */
    Optional<String> runWhile(BooleanSupplier goesOn) {
        Optional<String> failure = Optional.empty();
        while (failure.isEmpty() && !sweeps.isEmpty() && goesOn.getAsBoolean()) {
            failure = runRound(Collections.min(sweeps, Comparator.comparingLong(each -> each.nanos() / each.weight())));
        }
        return failure;
    }

    /** Runs the first rounds of some sweeps, which are given as {@code NAME:ROUNDS,...}. */
    Optional<String> repeat(String rounds) {
        Map<TimedSweep, Integer> wanted = new LinkedHashMap<>();
        for (String each : rounds.split(",", -1)) {
            Optional<TimedSweep> named = sweeps.stream()
                    .filter(sweep -> each.matches(Pattern.quote(sweep.name()) + ":[1-9]\\d{0,8}"))
                    .findFirst();
            if (named.isEmpty()) {
                return Optional.of("\"" + each + "\" is not a sweep with its rounds, such as Class#method:3");
            }
            wanted.put(named.get(), Integer.parseInt(each.substring(each.indexOf(':') + 1)));
        }
        sweeps.retainAll(wanted.keySet());
        Optional<String> failure = Optional.empty();
        for (Map.Entry<TimedSweep, Integer> each : wanted.entrySet()) {
            while (failure.isEmpty() && each.getKey().rounds() < each.getValue()) {
                failure = runRound(each.getKey());
            }
        }
        return failure;
    }

    private Optional<String> runRound(TimedSweep sweep) {
        FutureTask<Optional<String>> round = new FutureTask<>(() -> sweep.runRound(launcher, seed));
        Thread thread = Thread.ofPlatform().name("main-of-round").start(round);
        Optional<String> failure;
        try {
            failure = round.get(ROUND_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            failure = Optional.of(sweep.name() + " hangs at " + List.of(thread.getStackTrace()) + "\n");
        } catch (ExecutionException | InterruptedException e) {
            failure = Optional.of(sweep.name() + " could not be run: " + e + "\n");
        }
        return failure.map(
                text -> text + "To repeat it: .ci/sweeps --seed " + seed + " --repeat '" + listCauses(sweep) + "'");
    }

    /** Returns the rounds that lead to the failure. Those of other sweeps matter only if the rate of all together is too high. */
    private String listCauses(TimedSweep failed) {
        Tally tally = Tally.OF_THIS_JVM;
        boolean needsAll = tally.misses().isClearlyAboveLimit()
                && !tally.misses(failed.name()).isClearlyAboveLimit();
        return sweeps.stream()
                .filter(each -> each.equals(failed)
                        || (needsAll && tally.misses(each.name()).hits() > 0))
                .map(each -> each.name() + ":" + each.rounds())
                .collect(Collectors.joining(","));
    }

    /** Returns a line for each sweep: its name, rounds, seconds, runs with bounds, and misses. */
    private List<String> listResults() {
        return sweeps.stream()
                .map(each -> {
                    Rate misses = Tally.OF_THIS_JVM.misses(each.name());
                    long seconds = Math.round(each.nanos() / 1e9);
                    return each.name() + "\t" + each.rounds() + "\t" + seconds + "\t" + misses.runs() + "\t"
                            + misses.hits();
                })
                .toList();
    }
}
