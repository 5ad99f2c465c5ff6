package dev.regente.support;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * In a long sweep, runs each jqwik property that has a fixed seed from the sweep's {@linkplain Seeds seed} instead, with ten times as
 * many tries. The importer's rules are frozen, so its properties get a third of that. jqwik finds this hook on the class path.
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
            boolean isFrozen = context.containerClass().getPackageName().startsWith("dev.regente.sales.file");
            attributes.setTries(Seeds.count(tries, FACTOR * tries / (isFrozen ? 3 : 1)));
        }
        return property.execute();
    }
}
