package io.baton.simulation.invariant;

import static io.baton.testing.checks.RecordsIncidents.TOLERANCE_MILLIS;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.supervised.SimCommand;
import io.baton.simulation.supervised.SimSupervisor;
import io.baton.testing.checks.RecordsIncidents;
import io.baton.testing.checks.RecordsIncidents.Fault;
import io.baton.testing.checks.RecordsIncidents.Recorded;
import io.baton.testing.checks.WorkHistory;
import io.baton.testing.checks.WorkHistory.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the recorded incidents against the simulated work, at the end of a run: see {@link
 * RecordsIncidents}. It does not apply if the coordinators' wall clocks are skewed, because the
 * record has no other clock.
 *
 * <p>Mixed faults can delay a report, which shifts its times, or hide a stop behind a later one.
 * Such runs are therefore checked only with {@code -Dbaton.incidents=true}.
 */
public final class IncidentsMatchTheWork extends Invariant {
  /** Stands for all slots together, which is how an all-active group is recorded. */
  private static final int ANY_SLOT = -1;

  private static final Comparator<Sample> ORDER =
      Comparator.comparing(Sample::state).thenComparingLong(Sample::epoch);

  private record Run(LeaseWork work, SimProcess process, Set<Fault> faults) {}

  private record Sample(State state, long epoch) {}

  private final SimulatedCluster cluster;
  private final boolean enabled;
  private final Map<SimSlot, WorkHistory> histories = new LinkedHashMap<>();
  private final Map<Long, Run> runs = new HashMap<>();

  /** The slot of each lease whose start the cluster has recorded. */
  private final Map<Long, Integer> startedSlots = new HashMap<>();

  /** The latest form of each incident that has ended, also after the cluster has dropped it. */
  private final Map<Object, Incident> incidents = new LinkedHashMap<>();

  private boolean restored;

  public IncidentsMatchTheWork(SimulatedCluster cluster, boolean singleFault) {
    this.cluster = cluster;
    this.enabled = singleFault || Boolean.getBoolean("baton.incidents");
  }

  public void onRestored() {
    restored = true;
  }

  /** Collects the incidents, given the state after an event. */
  public void onEvent(HistoryEvent event, ClusterState state) {
    if (!enabled) {
      return;
    }
    Group group = state.group(event.group());
    Run run = runs.get(event.epoch());
    if (group != null && event.type() == HistoryEvent.Type.LEASE_STARTED) {
      boolean allActive = group.info().spec().mode().hasSlotPerMember();
      startedSlots.put(event.epoch(), allActive ? ANY_SLOT : event.slot());
    }
    if ((event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED
            || event.type() == HistoryEvent.Type.LEASE_REVOKED)
        && !Objects.requireNonNull(event.cause()).isFailure()
        && run != null) {
      run.faults().add(Fault.MOVED); // The holder may never learn of it. See CausesAreTrue.
    }
    if (event.cause() == ChangeCause.SESSION_EXPIRED && run != null) {
      add(run.faults(), Fault.CUT_OFF, run.process().alive()); // See NoEarlyExpiry.
    }
    histories.forEach((slot, history) -> {
      if (slot.group().equals(event.group()) && isGone(group, slot.slot())) {
        history.excuseGap();
      }
    });
    collect(state, event.group());
  }

  private static boolean isGone(@Nullable Group group, int slot) {
    return group == null
        || group.info().deleting()
        || (slot > 0 && slot >= group.info().spec().slots());
  }

  private void collect(ClusterState state, String group) {
    for (Incident each : state.incidents().of(group)) {
      if (!each.gap().isOpen()) {
        incidents.put(each.key(), each);
      }
    }
  }

  /** Notes what has happened to an agent's work. */
  public void onAgentStep(SimAgent agent) {
    if (!enabled) {
      return;
    }
    for (SimMembership member : agent.memberships()) {
      for (LeaseWork work : member.work().unfinished()) {
        Set<Fault> faults =
            runs.compute(
                    work.epoch(),
                    (_, run) ->
                        run != null && run.work() == work
                            ? run
                            : new Run(
                                work,
                                agent.process(),
                                run == null ? EnumSet.noneOf(Fault.class) : run.faults()))
                .faults();
        Optional<SimCommand> command = member.supervisor().flatMap(SimSupervisor::command);
        add(faults, Fault.CRASHED, command.isPresent() && !command.get().isRunning());
        Cause lapse = work.lifecycle.lapse();
        add(faults, Fault.CUT_OFF, lapse == Cause.DEADLINE || lapse == Cause.LOST);
        add(faults, Fault.HUNG, member.failures().hangs());
        add(faults, Fault.FAILING, member.failures().failsCheck());
        add(faults, Fault.ILL, member.isUnhealthy());
      }
    }
  }

  private static void add(Set<Fault> faults, Fault fault, boolean present) {
    if (present) {
      faults.add(fault);
    }
  }

  /** Samples the work of all slots. */
  public void sample() {
    if (!enabled) {
      return;
    }
    Map<SimSlot, Sample> best = new HashMap<>();
    for (SimAgent agent : cluster.agents()) {
      for (SimMembership member : agent.memberships()) {
        for (LeaseWork work : member.work().running()) {
          Sample sample = new Sample(stateOf(member, work), work.epoch());
          for (int slot : List.of(work.lifecycle.slot(), ANY_SLOT)) {
            best.merge(new SimSlot(member.group(), slot), sample, BinaryOperator.maxBy(ORDER));
          }
        }
      }
    }
    best.keySet().forEach(slot -> histories.computeIfAbsent(slot, _ -> new WorkHistory()));
    long now = cluster.wallClocks().millis(0);
    histories.forEach((slot, history) -> {
      Sample sample = best.getOrDefault(slot, new Sample(State.DOWN, 0));
      history.observe(now, sample.state(), sample.epoch());
    });
  }

  /** A hang that nobody has noticed yet is in doubt, because it may never be noticed. */
  private State stateOf(SimMembership member, LeaseWork work) {
    SimProcess process = member.agent().process();
    boolean runs = member.failures().running().contains(work);
    boolean down =
        member.supervisor().isPresent()
            ? member
                .supervisor()
                .flatMap(SimSupervisor::command)
                .filter(SimCommand::isRunning)
                .isEmpty()
            : !process.isRunning();
    if (down || !process.alive()) {
      return State.DOWN;
    }
    LeaseLifecycle lease = work.lifecycle;
    return runs
            && process.isRunning()
            && lease.isValidAt(member.agent().nanos())
            && !lease.isReleaseRequested()
            && !member.isUnhealthy()
            && !cluster.isReplicated(member.group())
        ? State.WORKING
        : State.UNSURE;
  }

  public void checkAtEnd(ClusterState state) {
    if (!enabled
        || (cluster.has(Feature.JOBS) && !cluster.has(Feature.RESTORES))
        || !cluster.isWithinDriftBound()) {
      return;
    }
    cluster.groups().forEach(group -> collect(state, group));
    Map<SimSlot, List<Recorded>> bySlot = new HashMap<>();
    for (Incident incident : incidents.values()) {
      Recorded recorded = recorded(incident);
      boolean allActive = startedSlots.getOrDefault(incident.origin().epoch(), 0) == ANY_SLOT;
      List<SimSlot> slots =
          IntStream.range(0, incident.slots().bitLength())
              .filter(incident.slots()::testBit)
              .mapToObj(slot -> new SimSlot(incident.group(), allActive ? ANY_SLOT : slot))
              .toList();
      slots.forEach(slot -> bySlot.computeIfAbsent(slot, _ -> new ArrayList<>()).add(recorded));
      List<WorkHistory> work =
          slots.stream().map(slot -> histories.getOrDefault(slot, new WorkHistory())).toList();
      recordIfPresent(RecordsIncidents.checkDowntime(recorded, work, TOLERANCE_MILLIS));
      recordIfPresent(RecordsIncidents.checkCause(recorded, faultsOf(incident)));
    }
    histories.forEach((slot, history) -> {
      for (WorkHistory.Gap gap : history.gaps()) {
        if (gap.epochBefore() < gap.epochAfter()
            && gap.untilMillis() > gap.fromMillis()
            && Objects.equals(startedSlots.get(gap.epochBefore()), slot.slot())) {
          List<Recorded> own = bySlot.getOrDefault(slot, List.of());
          recordIfPresent(RecordsIncidents.checkRecorded(slot, gap, own, TOLERANCE_MILLIS));
        }
      }
    });
  }

  private Set<Fault> faultsOf(Incident incident) {
    Run run = runs.get(incident.origin().epoch());
    if (run == null) {
      return Set.of();
    }
    LeaseWork work = run.work();
    Cause end = work.lifecycle.cause();
    Cause lapse = work.lifecycle.lapse();
    boolean died = !run.process().alive() && work.lifecycle.phase() != LeaseLifecycle.Phase.STOPPED;
    Set<Fault> faults = EnumSet.copyOf(run.faults());
    add(faults, Fault.CRASHED, work.serviceFailed || work.taskFailed);
    add(faults, Fault.DIED, died);
    add(faults, Fault.OUTAGE, faults.contains(Fault.CUT_OFF) || died);
    add(faults, Fault.MOVED, work.lifecycle.isReleaseRequested() || (end != null && lapse == null));
    add(faults, Fault.RESTORED, restored);
    add(faults, Fault.SERVICE_RESTARTED, cluster.isReplicated(incident.group()));
    return faults;
  }

  private static Recorded recorded(Incident incident) {
    long end = incident.gap().resumedMillis();
    OptionalLong max = incident.maxDowntimeMillis(end);
    return new Recorded(
        "%s %s".formatted(incident.group(), incident),
        incident.origin().cause().name(),
        incident.lastWorkedMillis(),
        incident.stoppedMillis(),
        incident.origin().detectedMillis(),
        end,
        Math.min(incident.minDowntimeMillis(end), max.orElse(Long.MAX_VALUE)),
        max);
  }
}
