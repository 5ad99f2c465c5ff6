package dev.regente.kit;

import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The JUnit extension that creates the {@link KernelRuns} argument of a test method annotated with {@link KernelTest}.
 */
final class KernelTestExtension implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.getParameter().getType() == KernelRuns.class;
    }

    /**
     * Returns the name that selects the test in Maven Surefire, in the form {@code Class#method}. Returns an empty
     * string for a test in a nested class, because a shell would expand the $ in the class name.
     */
    private static String formatSurefireSelector(ExtensionContext test) {
        Class<?> type = test.getRequiredTestClass();
        return type.isMemberClass()
                ? ""
                : type.getSimpleName() + "#" + test.getRequiredTestMethod().getName();
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
        KernelTest wanted = test.getRequiredTestMethod().getAnnotation(KernelTest.class);
        if (wanted.runs() < 1) {
            throw new ParameterResolutionException("@KernelTest: runs must be at least 1, not " + wanted.runs());
        }
        try {
            return new KernelRuns(wanted, formatSurefireSelector(test));
        } catch (ScenarioException e) {
            throw new ParameterResolutionException(e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the scenario " + wanted.scenario(), e);
        }
    }
}
