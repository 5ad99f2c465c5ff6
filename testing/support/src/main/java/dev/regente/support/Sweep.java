package dev.regente.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test method that takes its seeds from {@link Seeds}. A build runs it from fixed seeds; {@code .ci/sweeps} and the long run
 * give it new ones. A jqwik property with a fixed seed {@linkplain PropertySweeps is a sweep} even without this annotation.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sweep.Rounds.class)
public @interface Sweep {
    /** How many shares of the time of {@code .ci/sweeps} this sweep gets. */
    int weight() default 1;

    /** Makes each call of the method a {@link Round}. */
    final class Rounds implements BeforeEachCallback, AfterEachCallback {
        private static final Pattern ROW = Pattern.compile("test-template-invocation:#(\\d+)");

        @Override
        public void beforeEach(ExtensionContext context) {
            Matcher row = ROW.matcher(context.getUniqueId());
            Round.begin(context.getRequiredTestMethod(), row.find() ? Integer.parseInt(row.group(1)) - 1 : 0);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            Round.current().ifPresent(Round::close);
        }
    }
}
