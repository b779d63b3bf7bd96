package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedCollection;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the bounds of a group's incidents by a member's own times. A member repeats its latest
 * stop and start in every report, so each counts once, and only for the gap that it fits. Pure.
 */
public final class ReportedTimes {
  /** Two reports of one stop differ by their time in the network. */
  private static final long SAME_STOP_MILLIS = 1_000;

  private static final long NEGLIGIBLE_MILLIS = 250;

  private final ClusterState state;
  private final Group group;
  private final String member;
  private final WorkTimes times;
  private final SequencedCollection<Incident> incidents;

  private ReportedTimes(ClusterState state, Group group, String member, WorkTimes times) {
    this.state = state;
    this.group = group;
    this.member = member;
    this.times = times;
    this.incidents = state.incidents().of(group.info().name());
  }

  /** Returns whether a report is worth a command. That of a quick handover is not. */
  public static boolean areNews(ClusterState state, AgentCommand.ReportWorkTimes report) {
    return changes(state, report).stream()
        .anyMatch(next -> differ(state.incidents().get(next.key()), next));
  }

  private static boolean differ(@Nullable Incident known, Incident next) {
    return known == null
        || !known.origin().equals(next.origin())
        || !known.earlier().equals(next.earlier())
        || known.gap().maxDistanceMillis(next.gap()) > NEGLIGIBLE_MILLIS;
  }

  /** Returns the incidents that the report changes or reveals. */
  public static List<Incident> changes(ClusterState state, AgentCommand.ReportWorkTimes report) {
    Group group = state.group(report.group());
    return group == null || !state.cluster().recordsIncidents()
        ? List.of()
        : new ReportedTimes(state, group, report.member(), report.times()).changes();
  }

  private List<Incident> changes() {
    List<Incident> changed = new ArrayList<>();
    boolean stopSeen = false;
    boolean startSeen = false;
    for (Incident incident : incidents) {
      Incident next = incident;
      if (!stopSeen && isAfterBackup(incident)) {
        stopSeen = true;
        next = withWorkAfterBackup(incident);
      } else if (!stopSeen && isRunWithin(incident)) {
        stopSeen = true;
        next = incident.withRunBetween(member, times);
      } else if (!stopSeen && incident.gap().covers(member, times.stopEpoch())) {
        stopSeen = true;
        next = fitsStop(incident) || cameLate(incident.gap()) ? withStop(incident) : incident;
      }
      if (!startSeen && incident.recovery().successorEpoch() == times.startEpoch()) {
        startSeen = true;
        next = fitsStart(next) ? next.withGap(gap -> gap.withReportedStart(times)) : next;
      }
      if (!next.equals(incident)) {
        changed.add(next);
      }
      if (stopSeen && startSeen) {
        break; // A report is usually about the newest incident, which comes first.
      }
    }
    Lease lease = group.lease(0);
    if (changed.isEmpty() && lease != null && isUnseenGap(lease)) {
      changed.add(unseenGap(lease));
    }
    return changed;
  }

  /**
   * Returns whether the work has started and stopped again within a gap. The coordinators have not
   * seen that start succeed, because it failed within its settle time, or rested on peers'
   * promises.
   */
  private boolean isRunWithin(Incident incident) {
    Gap gap = incident.gap();
    long epoch = times.stopEpoch();
    GroupSpec spec = group.info().spec();
    boolean restarted =
        gap.covers(member, epoch) && incident.recovery().restarts() > incident.earlier().count();
    boolean successor = epoch > gap.maxEpoch() && spec.slots() == 1;
    boolean afterKnownStop =
        gap.stoppedMillis() != 0
            && times.startedMillis() > gap.stoppedMillis() - SAME_STOP_MILLIS
            && times.stoppedMillis() > gap.stoppedMillis() + SAME_STOP_MILLIS;
    boolean onPromises =
        gap.covers(member, epoch)
            && gap.stoppedMillis() == 0
            && gap.lastWorkedMillis() != 0
            && times.startedMillis() > gap.lastWorkedMillis() + spec.ttlMillis() / 2;
    return (((restarted || successor) && afterKnownStop) || onPromises)
        && !spec.mode().hasSlotPerMember()
        && (gap.isOpen() || epoch < incident.recovery().successorEpoch())
        && times.startEpoch() == epoch
        && !times.isRestart();
  }

  /**
   * Returns whether the report shows work that ran after the backup of a restore. That does not
   * show when the downtime began, because a later holder may have been lost with the cluster.
   */
  private boolean isAfterBackup(Incident incident) {
    Gap gap = incident.gap();
    return incident.origin().cause() == IncidentCause.RESTORE
        && incident.earlier().count() == 0
        && times.stopEpoch() < state.cluster().firstRevision()
        && (gap.covers(member, times.stopEpoch())
            || (group.slots().size() == 1 && times.stopEpoch() > gap.maxEpoch()))
        && (gap.isOpen() || times.stoppedMillis() <= gap.resumedMillis());
  }

  private Incident withWorkAfterBackup(Incident incident) {
    return times.lastWorkedMillis() > incident.gap().lastWorkedMillis() + SAME_STOP_MILLIS
        ? incident.withGap(gap -> gap.workedUntil(times.lastWorkedMillis()))
        : incident;
  }

  private boolean fitsStop(Incident incident) {
    Gap gap = incident.gap();
    // The slots of a planned move stop one by one, and the report has only the last.
    boolean staggered =
        incident.origin().cause() == IncidentCause.HANDOVER && incident.slots().bitCount() > 1;
    // While the work is down, a stop that it has recovered from is an earlier one.
    return !gap.stopReported()
        && !staggered
        && !(gap.isOpen() && times.isRestart())
        && !isBetweenTries(incident)
        && incidents.stream().map(Incident::gap).noneMatch(this::hasThisStop);
  }

  /**
   * Returns whether the known report of this stop was delayed, which makes its times too late. Once
   * the start is reported, the member's ages may have drifted instead.
   */
  private boolean cameLate(Gap gap) {
    return gap.stopReported()
        && !gap.startReported()
        && times.stoppedMillis() < gap.stoppedMillis() - NEGLIGIBLE_MILLIS;
  }

  /** Returns whether the member has since stopped again, within a gap that never ended. */
  private boolean isBetweenTries(Incident incident) {
    long known = incident.gap().stoppedMillis();
    return known != 0
        && incident.recovery().restarts() > 0
        && times.stoppedMillis() > known + SAME_STOP_MILLIS;
  }

  private boolean hasThisStop(Gap gap) {
    return gap.stopReported()
        && gap.covers(member, times.stopEpoch())
        && times.stoppedMillis() <= gap.stoppedMillis() + SAME_STOP_MILLIS;
  }

  /** A member that reports its stop was not lost, so the cause is now known better. */
  private Incident withStop(Incident incident) {
    Incident next = incident.withGap(gap -> gap.withReportedStop(times));
    IncidentCause cause = incident.origin().cause();
    return incident.earlier().count() == 0
            && (cause == IncidentCause.MEMBER_LOST || cause == IncidentCause.LEASE_LAPSED)
        ? next.withCause(causeOfLapse())
        : next;
  }

  private IncidentCause causeOfLapse() {
    long at = times.lastWorkedMillis() == 0 ? times.stoppedMillis() : times.lastWorkedMillis();
    return state.incidents().availability().explains(at, group.info().spec().ttlMillis())
        ? IncidentCause.OUTAGE
        : IncidentCause.LEASE_LAPSED;
  }

  /** A start under the lease of the stop counts only together with that stop. */
  private boolean fitsStart(Incident incident) {
    Gap gap = incident.gap();
    return !gap.isOpen()
        && !gap.startReported()
        && incident.recovery().successor().equals(member)
        && (!gap.covers(member, times.startEpoch()) || (times.isRestart() && gap.stopReported()));
  }

  /** A holder can stop and start again on its peers' promises, which no coordinator sees. */
  private boolean isUnseenGap(Lease lease) {
    return group.info().spec().failover().onCoordinatorLoss()
            == FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE
        && times.isRestart()
        && lease.epoch() == times.stopEpoch()
        && lease.member().equals(member)
        && incidents.stream()
            .map(Incident::gap)
            .noneMatch(gap ->
                gap.isOpen() || gap.resumedMillis() + SAME_STOP_MILLIS >= times.stoppedMillis());
  }

  private Incident unseenGap(Lease lease) {
    Incident.Origin origin =
        new Incident.Origin(
            causeOfLapse(),
            member,
            lease.epoch(),
            "",
            times.startedMillis(),
            group.info().specRevision());
    long id = state.incidents().nextId(lease.group(), state.revision());
    return Incident.begin(lease.group(), id, origin, 0)
        .withSlot(0, false)
        .withGap(gap -> gap.withReportedStop(times).withReportedStart(times))
        .withRecovery(done -> done.givenTo(lease));
  }
}
