package io.baton.agent.metrics;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.AgentMeters;
import io.baton.metrics.MeterGroup;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Puts an agent's meters into a registry of the service's own: roles, leases, renewals, callbacks.
 * Their names begin with {@code baton.}. Gauges and counters leave the registry when the agent is
 * closed, so that its successor can have the same names.
 *
 * <pre>{@code
 * new AgentMetrics(agent).bindTo(registry);
 * }</pre>
 */
public final class AgentMetrics implements MeterBinder {
  private final Agent agent;

  /** Of an agent that {@link io.baton.agent.AgentBuilder#start} made; a mock has no meters. */
  public AgentMetrics(Agent agent) {
    this.agent = agent;
  }

  /**
   * Registers the meters; a second call with the same registry does nothing. The agent's threads
   * record times there, so its timers must not block.
   */
  @Override
  public void bindTo(MeterRegistry registry) {
    AgentMeters.of(agent).ifPresent(meters -> meters.showIn(registry, new MeterGroup(registry)));
  }
}
