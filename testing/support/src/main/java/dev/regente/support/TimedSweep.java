package dev.regente.support;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** A {@link Sweep} that the {@link SweepRunner} calls again and again. The seeds of a round depend only on its number, not on time. */
final class TimedSweep {
    private final Method method;
    private int rounds;
    private long nanos;

    private TimedSweep(Method method) {
        this.method = method;
    }

    static List<TimedSweep> findIn(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Sweep.class) || hasFixedSeed(method))
                .map(TimedSweep::new)
                .toList();
    }

    private static boolean hasFixedSeed(Method method) {
        Property property = method.getAnnotation(Property.class);
        return property != null && !property.seed().equals(Property.SEED_NOT_SET);
    }

    String name() {
        return Round.nameOf(method);
    }

    Class<?> type() {
        return method.getDeclaringClass();
    }

    int weight() {
        Sweep sweep = method.getAnnotation(Sweep.class);
        return sweep == null ? 1 : sweep.weight();
    }

    int rounds() {
        return rounds;
    }

    long nanos() {
        return nanos;
    }

    /** Runs the next round, and returns its failure. */
    Optional<String> runRound(Launcher launcher, long seed) {
        long own = new SplittableRandom(seed).nextLong() + ((long) name().hashCode() << 32) + rounds++;
        int first = new SplittableRandom(own).nextInt(Seeds.FIXED + 1, 1 << 30);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        long begun = System.nanoTime();
        System.setProperty(Seeds.FIRST_PROPERTY, Integer.toString(first));
        try {
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectMethod(type(), method))
                            .build(),
                    listener);
        } finally {
            System.clearProperty(Seeds.FIRST_PROPERTY);
        }
        nanos += System.nanoTime() - begun;
        return describeFailure(listener.getSummary())
                .map(failure -> "%s has failed in round %d, with -Dregente.first=%d: %s"
                        .formatted(name(), rounds, first, failure));
    }

    private static Optional<String> describeFailure(TestExecutionSummary summary) {
        if (summary.getFailures().isEmpty()) {
            return summary.getTestsSucceededCount() > 0 ? Optional.empty() : Optional.of("it has run no test");
        }
        TestExecutionSummary.Failure failure = summary.getFailures().getFirst();
        StringWriter trace = new StringWriter();
        failure.getException().printStackTrace(new PrintWriter(trace));
        String ownFrames = trace.toString().replaceAll("(?m)^\\s+at (?!dev\\.regente).*\\R", "");
        return Optional.of(failure.getTestIdentifier().getDisplayName() + "\n" + ownFrames);
    }
}
