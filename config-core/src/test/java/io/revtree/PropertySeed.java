package io.revtree;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each jqwik property the seed {@code revtree.seed}, or 1, so that a build tries the same cases every time. The
 * tries of a property are those of a long run, which {@link Rounds} shortens.
 */
public final class PropertySeed implements AroundPropertyHook {

    private static final int DEFAULT_TRIES = 1_000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        context.attributes().setSeed(System.getProperty("revtree.seed", "1"));
        context.attributes().setTries(Rounds.of(context.attributes().tries().orElse(DEFAULT_TRIES)));
        return property.execute();
    }
}
