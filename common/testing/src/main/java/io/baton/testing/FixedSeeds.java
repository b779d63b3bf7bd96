package io.baton.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property a fixed seed, so that the build is repeatable. jqwik loads this hook
 * as a service.
 *
 * <p>{@code -Dtest.seed=N} selects another seed. A property that declares its own seed keeps it.
 */
public final class FixedSeeds implements AroundPropertyHook {
  /** Called by jqwik. */
  public FixedSeeds() {}

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) {
    if (context.attributes().seed().isEmpty()) {
      context.attributes().setSeed(Long.toString(Seed.get()));
    }
    return property.execute();
  }
}
