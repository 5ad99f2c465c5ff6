package dev.regente.support;

import java.util.stream.Stream;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Makes each jqwik property that has a fixed seed a {@link Sweep}. With new seeds it starts from the first of them, and in the long
 * run it has ten times as many tries. The importer's rules are frozen, so its properties get a third of that. jqwik finds this hook on
 * the class path.
 *
 * <p>The fixed seed proves that a property reaches its subject. From new seeds, jqwik's checks of coverage would fail by chance, so
 * they are not judged.
 */
public final class PropertySweeps implements AroundPropertyHook {
    private static final int FACTOR = 10;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    /** Lies outside jqwik's hook for statistics, whose verdict it must see. */
    @Override
    public int aroundPropertyProximity() {
        return -90;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (attributes.seed().isEmpty()) {
            return property.execute();
        }
        Round round = Round.begin(context.targetMethod(), 0);
        if (round.hasNewSeeds()) {
            int tries = attributes.tries().orElseThrow();
            attributes.setSeed(Integer.toString(round.first()));
            boolean isFrozen = context.containerClass().getPackageName().startsWith("dev.regente.sales.file");
            attributes.setTries(Seeds.count(tries, FACTOR * tries / (isFrozen ? 3 : 1)));
        }
        PropertyExecutionResult result = property.execute();
        if (round.hasNewSeeds() && lacksOnlyCoverage(result)) {
            result = result.mapToSuccessful();
        }
        try {
            round.close();
            return result;
        } catch (AssertionError e) {
            return result.throwable().isPresent() ? result : result.mapToFailed(e);
        }
    }

    /** jqwik checks the coverage only after all tries have passed. */
    private static boolean lacksOnlyCoverage(PropertyExecutionResult result) {
        return result.throwable().stream()
                .filter(AssertionError.class::isInstance)
                .flatMap(failure -> Stream.of(failure.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().startsWith("net.jqwik.engine.hooks.statistics.")
                        && frame.getMethodName().equals("checkCoverage"));
    }
}
