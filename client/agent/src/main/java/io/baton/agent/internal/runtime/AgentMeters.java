package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.metrics.CertificateExpiryGauge;
import io.baton.metrics.HistogramBuckets;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import io.baton.tls.Credentials;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Registers an agent's metrics, both on its own metrics page and in the service's registries. This
 * class references no Micrometer class, so it can be loaded without Micrometer. Guarded by its own
 * monitor, which is never acquired under the agent's lock.
 *
 * <p>Micrometer is not shaded, because a shaded copy could not write to the service's registry.
 */
public final class AgentMeters implements MetricsPage.Source {

  /** The meters of each group, in all registries. */
  private final Map<GroupEngine, List<MeterGroup>> groups = new LinkedHashMap<>();

  private final AgentCounters counters;
  private final Credentials credentials;
  private final IdentityHashMap<Object, MeterGroup> byRegistry = new IdentityHashMap<>();
  private final List<Consumer<MeterGroup>> additions = new ArrayList<>();
  private Optional<MeterGroup> page = Optional.empty();
  private boolean closed;

  AgentMeters(List<GroupEngine> configured, AgentCounters counters, Credentials credentials) {
    configured.forEach(group -> groups.put(group, new ArrayList<>()));
    this.counters = counters;
    this.credentials = credentials;
  }

  /** Returns the agent's metrics, or empty if the agent is a third-party implementation. */
  public static Optional<AgentMeters> of(Agent agent) {
    return agent instanceof RunningAgent running ? Optional.of(running.meters()) : Optional.empty();
  }

  /**
   * Registers the meters in one of the service's registries, unless they are already registered
   * there.
   */
  public synchronized void registerIn(Object registry, MeterGroup meters) {
    if (!closed && byRegistry.putIfAbsent(registry, meters) == null) {
      describeAgent(meters);
    }
  }

  /** Adds further meters, such as a supervisor's, to the agent's own metrics page. */
  public synchronized void addToPage(Consumer<MeterGroup> registration) {
    additions.add(registration);
    page.ifPresent(registration);
  }

  @Override
  public synchronized void register(MeterGroup meters) {
    describeAgent(meters);
    additions.forEach(registration -> registration.accept(meters));
    page = Optional.of(meters);
  }

  /** Removes the meters from the service's registries. */
  synchronized void close() {
    closed = true;
    for (MeterGroup meters : byRegistry.values()) { // a method reference would link MeterGroup
      meters.remove();
    }
    byRegistry.clear();
  }

  /** Registers the meters of a group that the running agent has joined. */
  synchronized void add(GroupEngine group) {
    groups.put(group, new ArrayList<>());
    for (MeterGroup meters : byRegistry.values()) {
      describeGroup(meters, group);
    }
    if (page.isPresent()) {
      describeGroup(page.get(), group);
    }
  }

  /** Removes all meters of a group that the agent has left. */
  synchronized void remove(GroupEngine group) {
    for (MeterGroup meters : Objects.requireNonNull(groups.remove(group))) {
      meters.discard();
    }
  }

  private void describeAgent(MeterGroup meters) {
    meters.histogram(
        "baton_agent_renewal_seconds",
        "Time from sending a renewal until it is acknowledged.",
        HistogramBuckets.QUICK,
        counters.renewals);
    groups.keySet().forEach(group -> describeGroup(meters, group));
  }

  private void describeGroup(MeterGroup meters, GroupEngine group) {
    MeterGroup all = meters.child("group", group.name());
    Objects.requireNonNull(groups.get(group)).add(all);
    MeterGroup member = all.child("member", group.runtime().settings().member());
    describeRole(member, group.runtime(), group::snapshot);
    describeChanges(member, group.counters());
    CertificateExpiryGauge.register(credentials, member);
    describeCalls(all, group.counters());
  }

  private static void describeRole(
      MeterGroup meters, GroupRuntime groupRuntime, Supplier<RoleSnapshot> snapshot) {
    meters.flag(
        "baton_agent_active", "Whether the member is active.", () -> snapshot.get().isActive());
    meters.gauge(
        "baton_agent_leases",
        "Number of valid leases that the member holds.",
        () -> groupRuntime.heldLeases().size());
    meters.gauge(
        "baton_agent_epoch",
        "Epoch of the member's lease, or 0 if it is not active.",
        () -> snapshot.get().epoch());
    meters.gauge(
        "baton_agent_lease_remaining_seconds",
        "Time for which the member's lease is guaranteed to stay valid, or 0 if it has none.",
        () -> snapshot.get().remainingMillis() / 1000.0);
    meters.flag(
        "baton_agent_connected",
        "Whether the agent's session is connected to the coordinators.",
        () -> snapshot.get().contact().connected());
    meters.flag(
        "baton_agent_on_promises",
        "Whether the member's lease rests on its peers' promises, and not on the coordinators.",
        () -> snapshot.get().contact().onPromises());
    meters.flag(
        "baton_agent_stuck",
        "Whether a callback is still running after it was interrupted.",
        () -> snapshot.get().stuck());
    for (Readiness readiness : Readiness.values()) {
      meters.flag(
          "baton_agent_readiness",
          "Whether the member reports this readiness.",
          () -> snapshot.get().readiness() == readiness,
          "readiness",
          MeterGroup.labelValue(readiness));
    }
  }

  private static void describeChanges(MeterGroup meters, AgentCounters.GroupCounters group) {
    meters.counter(
        "baton_agent_promotions_total",
        "Number of leases under which the member has become active.",
        group.promotions::get);
    String stops = "Completed stops. Forced: the work was interrupted, or onPassive threw.";
    meters.counter("baton_agent_stops_total", stops, group.cleanStops::get, "kind", "clean");
    meters.counter("baton_agent_stops_total", stops, group.forcedStops::get, "kind", "forced");
    group.demotions.forEach((cause, count) ->
        meters.counter(
            "baton_agent_demotions_total",
            "Number of leases that ended after their activation had begun.",
            count::get,
            "cause",
            MeterGroup.labelValue(cause)));
  }

  private static void describeCalls(MeterGroup meters, AgentCounters.GroupCounters group) {
    for (CallbackType callback : CallbackType.values()) {
      meters.histogram(
          "baton_agent_callback_seconds",
          "Time from when a callback was due until it returned.",
          HistogramBuckets.SLOW,
          group.callbackDurations(callback),
          "callback",
          MeterGroup.labelValue(callback));
    }
  }
}
