package io.baton.agent.metrics;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.AgentMeters;
import io.baton.metrics.MeterGroup;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Registers an agent's metrics in the service's own Micrometer registry: roles, leases, renewals
 * and callbacks. The names begin with {@code baton.}. Gauges and counters are removed from the
 * registry when the agent is closed, so that a new agent can use the same names. Thread-safe.
 *
 * <pre>{@code
 * new AgentMetrics(agent).bindTo(registry);
 * }</pre>
 */
public final class AgentMetrics implements MeterBinder {
  private final Agent agent;

  /**
   * Creates a binder for the agent's metrics.
   *
   * @param agent an agent that {@link io.baton.agent.AgentBuilder#start} returned. Other
   *     implementations, such as mocks, have no metrics
   */
  public AgentMetrics(Agent agent) {
    this.agent = agent;
  }

  /**
   * Registers the meters. A second call with the same registry has no effect. The agent's threads
   * record durations in the registry, so its timers must not block.
   */
  @Override
  public void bindTo(MeterRegistry registry) {
    AgentMeters.of(agent)
        .ifPresent(meters -> meters.registerIn(registry, new MeterGroup(registry)));
  }
}
