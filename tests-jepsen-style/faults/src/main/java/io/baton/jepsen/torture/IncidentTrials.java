package io.baton.jepsen.torture;

import static io.baton.testing.checks.RecordsIncidents.TOLERANCE_MILLIS;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.HolderFailure;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListIncidentsRequest;
import io.baton.proto.v1.Mode;
import io.baton.testing.checks.RecordsIncidents;
import io.baton.testing.checks.RecordsIncidents.Fault;
import io.baton.testing.checks.RecordsIncidents.Recorded;
import io.baton.testing.checks.WorkHistory;
import io.baton.testing.checks.WorkHistory.State;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Judges the incidents of a fault that was injected alone, by the members' writes. In a storm,
 * nearly any first cause would fit. Not thread-safe.
 */
final class IncidentTrials {
  /** Longer than every TTL, and than the checks need to notice a failure. */
  static final long FAULT_MILLIS = 10_000;

  /** These faults remove slots, whose work nobody misses. */
  private static final Set<String> REMOVED_SLOTS = Set.of("recreate-group", "edit-policy");

  private final TestEnvironment env;
  private final ActiveIntervals work;
  private final PrintStream out;
  private long beganMillis;
  private long beganNanos;

  IncidentTrials(TestEnvironment env, ActiveIntervals work, PrintStream out) {
    this.env = env;
    this.work = work;
    this.out = out;
  }

  /** Call this before each fault, once the cluster has recovered from the previous one. */
  void begin() {
    beganMillis = System.currentTimeMillis();
    beganNanos = System.nanoTime();
  }

  /** Prints the incidents since {@link #begin}, and returns the violations. */
  List<String> judge(String nemesis) {
    List<String> violations = new ArrayList<>();
    env.groupPlans().forEach(group -> judge(nemesis, group, violations));
    return violations.stream().map(text -> "after " + nemesis + ", " + text).toList();
  }

  private void judge(String nemesis, GroupPlan group, List<String> violations) {
    ListIncidentsRequest request =
        ListIncidentsRequest.newBuilder()
            .setGroup(group.name())
            .setIncludePlanned(true)
            .setLimit(1_000)
            .build();
    List<Incident> all = env.admin().read(stub -> stub.listIncidents(request)).getIncidentsList();
    for (Incident incident : all.reversed()) {
      if (incident.getDetectedAtMillis() >= beganMillis && incident.getResumedAtMillis() != 0) {
        Recorded recorded = recorded(incident);
        List<WorkHistory> slots =
            incident.getSlotsList().stream().map(slot -> history(group, slot)).toList();
        out.println("           " + recorded.name());
        RecordsIncidents.checkCause(recorded, faults(nemesis, incident)).ifPresent(violations::add);
        RecordsIncidents.checkDowntime(recorded, slots, TOLERANCE_MILLIS)
            .ifPresent(violations::add);
      }
    }
    for (SlotName slot : work.slots()) {
      if (slot.group().equals(group.name())
          && (slot.slot() == 0 || group.mode() != Mode.MODE_ALL_ACTIVE)
          && !REMOVED_SLOTS.contains(nemesis)) {
        List<Recorded> own =
            all.stream()
                .filter(each -> each.getSlotsList().contains(slot.slot()))
                .map(IncidentTrials::recorded)
                .toList();
        history(group, slot.slot()).gaps().stream()
            .filter(gap -> gap.untilMillis() >= beganMillis)
            .filter(gap -> gap.epochBefore() != gap.epochAfter())
            .filter(gap -> gap.untilMillis() > gap.fromMillis())
            .flatMap(
                gap -> RecordsIncidents.checkRecorded(slot, gap, own, TOLERANCE_MILLIS).stream())
            .forEach(violations::add);
      }
    }
  }

  /** Returns what the nemesis can do to the work. */
  private Set<Fault> faults(String nemesis, Incident incident) {
    if (incident.getLeaseCause() == Cause.CAUSE_FAILBACK
        || incident.getLeaseCause() == Cause.CAUSE_REBALANCED) {
      return Set.of(Fault.MOVED); // The policy has moved a role to a member that has recovered.
    }
    return switch (nemesis) {
      case "kill-active", "kill-member", "twin" -> Set.of(Fault.DIED);
      case "pause-active", "pause-member", "suspend-active" -> Set.of(Fault.CUT_OFF);
      case "cut-active", "cut-active-one-way", "cut-member-from-leader" -> Set.of(Fault.CUT_OFF);
      case "ill-member", "hung-member" -> Set.of(Fault.ILL); // The stalled loop fails a check.
      case "fail-member" -> Set.of(Fault.CRASHED);
      case "kill-all", "kill-majority" -> Set.of(Fault.OUTAGE);
      case "fail-holder", "kill-without-api" -> injected();
      case "strand-holder", "strand-holder-by-port" -> {
        Set<Fault> faults = injected();
        faults.add(Fault.CUT_OFF);
        yield faults;
      }
      case "switchover", "revoke", "failover", "drain-member", "drain-host", "edit-policy" ->
          Set.of(Fault.MOVED);
      case "resign", "close-member", "slow-resign", "slow-close", "recreate-group" ->
          Set.of(Fault.MOVED);
      case "slow-handover", "force-handover", "abort-handover", "stubborn-stop", "failing-stop" ->
          Set.of(Fault.MOVED);
      // The others disturb the coordinators or the network, and no member's work.
      default -> Set.of(Fault.OUTAGE, Fault.CUT_OFF);
    };
  }

  private Set<Fault> injected() {
    Set<Fault> faults = EnumSet.noneOf(Fault.class);
    for (HolderFailure each : env.failures().all()) {
      if (each.nanos() - beganNanos >= 0) {
        faults.add(
            switch (each.kind()) {
              case DEAD -> Fault.DIED;
              case FROZEN -> Fault.CUT_OFF;
              case REVOKED -> Fault.MOVED;
              case FAILED -> Fault.CRASHED;
              case ILL, HUNG -> Fault.ILL;
            });
      }
    }
    return faults;
  }

  /** An all-active group counts as one slot, which works while any member does. */
  private WorkHistory history(GroupPlan group, int index) {
    List<ActiveIntervals.Interval> spells =
        work.slots().stream()
            .filter(slot -> slot.group().equals(group.name()))
            .filter(slot -> slot.slot() == index || group.mode() == Mode.MODE_ALL_ACTIVE)
            .flatMap(slot -> work.spells(slot).stream())
            .sorted(Comparator.comparingLong(ActiveIntervals.Interval::fromNanos))
            .toList();
    WorkHistory history = new WorkHistory();
    long until = 0;
    for (ActiveIntervals.Interval spell : spells) {
      long from = millisOf(spell.fromNanos());
      if (from > until) {
        history.observe(until, State.DOWN, 0);
      }
      history.observe(from, State.WORKING, spell.epoch());
      until = Math.max(until, millisOf(spell.untilNanos()));
    }
    return history;
  }

  private long millisOf(long nanos) {
    return beganMillis + TimeUnit.NANOSECONDS.toMillis(nanos - beganNanos);
  }

  private static Recorded recorded(Incident incident) {
    return new Recorded(
        "%s %s: %s, %s"
            .formatted(
                incident.getGroup(),
                incident.getSlotsList(),
                incident.getCauseText(),
                incident.getDowntimeText()),
        incident.getCause().name().substring("INCIDENT_CAUSE_".length()),
        incident.getLastWorkedAtMillis(),
        incident.getStoppedAtMillis(),
        incident.getDetectedAtMillis(),
        incident.getResumedAtMillis() == 0 ? Long.MAX_VALUE : incident.getResumedAtMillis(),
        incident.getMinDowntimeMillis(),
        incident.hasMaxDowntimeMillis()
            ? OptionalLong.of(incident.getMaxDowntimeMillis())
            : OptionalLong.empty());
  }
}
