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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What an agent shows: on its own page, and in the service's registries. No class of Micrometer is
 * named here, so it is loaded where there is none. Guarded by itself, which no thread of the
 * agent's waits for before the end.
 */
public final class AgentMeters implements MetricsPage.Source {
  private final AgentEngine engine;
  private final AgentCounters tally;
  private final Credentials credentials;
  private final IdentityHashMap<Object, MeterGroup> byRegistry = new IdentityHashMap<>();
  private final List<Consumer<MeterGroup>> additions = new ArrayList<>();
  private Optional<MeterGroup> page = Optional.empty();
  private boolean closed;

  AgentMeters(AgentEngine engine, AgentCounters tally, Credentials credentials) {
    this.engine = engine;
    this.tally = tally;
    this.credentials = credentials;
  }

  /** Empty where it is somebody else's implementation. */
  public static Optional<AgentMeters> of(Agent agent) {
    return agent instanceof RunningAgent running
        ? Optional.of(running.engine().meters())
        : Optional.empty();
  }

  /** Registers the meters in a registry of the service's, unless they are there. */
  public synchronized void showIn(Object registry, MeterGroup meters) {
    if (!closed && byRegistry.putIfAbsent(registry, meters) == null) {
      describeAgent(meters);
    }
  }

  /** Has the agent's own page show these too: those of a supervisor. */
  public synchronized void addToPage(Consumer<MeterGroup> more) {
    additions.add(more);
    page.ifPresent(more);
  }

  @Override
  public synchronized void describe(MeterGroup meters) {
    describeAgent(meters);
    additions.forEach(more -> more.accept(meters));
    page = Optional.of(meters);
  }

  /** Leaves the service's registries. */
  synchronized void close() {
    closed = true;
    for (MeterGroup meters : byRegistry.values()) { // a method reference would link Meters
      meters.remove();
    }
    byRegistry.clear();
  }

  private void describeAgent(MeterGroup meters) {
    meters.histogram(
        "baton_agent_renewal_seconds",
        "From sending a renewal until it is confirmed.",
        HistogramBuckets.QUICK,
        tally.renewals);
    for (GroupRuntime seat : engine.seats().all()) {
      String group = seat.settings().group();
      MeterGroup member = meters.part("group", group, "member", seat.settings().member());
      describeRole(member, seat, () -> engine.look(group));
      describeChanges(member, tally.of(group));
      CertificateExpiryGauge.describe(credentials, member);
      describeCalls(meters.part("group", group), tally.of(group));
    }
  }

  private static void describeRole(
      MeterGroup meters, GroupRuntime seat, Supplier<RoleSnapshot> look) {
    meters.flag("baton_agent_active", "Whether the member is active.", () -> look.get().isActive());
    meters.gauge(
        "baton_agent_leases", "Leases that it holds, and are valid.", () -> seat.holding().size());
    meters.gauge(
        "baton_agent_epoch",
        "The epoch under which it is active; 0: it is not.",
        () -> look.get().epoch());
    meters.gauge(
        "baton_agent_lease_remaining_seconds",
        "For how long its lease is sure to last; 0: it has none.",
        () -> look.get().remainingMillis() / 1000.0);
    meters.flag(
        "baton_agent_connected",
        "Whether its session is in touch with the coordinators.",
        () -> look.get().connected());
    meters.flag(
        "baton_agent_stuck",
        "Whether a callback has outlived its interrupt, and still runs.",
        () -> look.get().stuck());
    for (Readiness readiness : Readiness.values()) {
      meters.flag(
          "baton_agent_readiness",
          "Whether that is what the member says of itself.",
          () -> look.get().readiness() == readiness,
          "readiness",
          MeterGroup.word(readiness));
    }
  }

  private static void describeChanges(MeterGroup meters, AgentCounters.OfGroup group) {
    meters.counter(
        "baton_agent_promotions_total",
        "Leases under which it has become active.",
        group.promotions::get);
    String stops = "Completed stops. Forced: the work was interrupted, or onPassive threw.";
    meters.counter("baton_agent_stops_total", stops, group.cleanStops::get, "kind", "clean");
    meters.counter("baton_agent_stops_total", stops, group.forcedStops::get, "kind", "forced");
    group.demotions.forEach(
        (cause, count) ->
            meters.counter(
                "baton_agent_demotions_total",
                "Leases that have ended after it began to start under them.",
                count::get,
                "cause",
                MeterGroup.word(cause)));
  }

  private static void describeCalls(MeterGroup meters, AgentCounters.OfGroup group) {
    for (CallbackType callback : CallbackType.values()) {
      meters.histogram(
          "baton_agent_callback_seconds",
          "From when a callback was due until it has returned.",
          HistogramBuckets.SLOW,
          group.calls(callback),
          "callback",
          MeterGroup.word(callback));
    }
  }
}
