package dev.regente.support;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * In a long sweep, runs each jqwik property that has a fixed seed from the sweep's {@linkplain Seeds seed} instead, with ten times as
 * many tries. jqwik finds this hook on the class path.
 */
public final class PropertySweeps implements AroundPropertyHook {
    private static final int FACTOR = 10;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (Seeds.LONG && attributes.seed().isPresent()) {
            int tries = attributes.tries().orElseThrow();
            attributes.setSeed(Integer.toString(Seeds.first()));
            attributes.setTries(Seeds.count(tries, FACTOR * tries));
        }
        return property.execute();
    }
}
