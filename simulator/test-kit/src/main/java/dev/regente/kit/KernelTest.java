package dev.regente.kit;

import dev.regente.election.kernel.Kernel;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test of your own {@linkplain Kernel kernel}. The test runs a scenario many times in virtual time, each time
 * with a different seed.
 *
 * <pre>
 * &#64;KernelTest(kernel = MyRing.class, scenario = "scenarios/ring-of-five.yaml", runs = 500)
 * void electsTheLargest(KernelRuns runs) {
 *     runs.check();
 * }
 * </pre>
 *
 * <p>The result does not depend on real time, so it is the same on every machine. A run that fails is saved, and the
 * error says how to replay it. With {@code -Dregente.replay=FILE} only that run is repeated, and its trace is printed.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(KernelTestExtension.class)
public @interface KernelTest {

    /**
     * The kernel class under test. It must be public, and have a public constructor whose only parameter is a {@code
     * Setting}.
     */
    @SuppressWarnings("rawtypes")
    Class<? extends Kernel> kernel();

    /** A scenario file, relative to the project's directory, or the name of a bundled scenario. */
    String scenario();

    /** The number of seeds to run. */
    int runs() default 100;

    /** The seed of the first run; each further run uses the next number. */
    long firstSeed() default 0;

    /** Settings that replace those of the scenario, as for {@code --set} on the command line. */
    String[] set() default {};
}
