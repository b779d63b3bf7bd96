package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.LeaseEvent;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.ReleaseEvent;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.ReplicationEvent;
import io.baton.coordinator.state.spec.FailoverPolicy;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Translates the events of one round into what they mean for the work of a slot, and leaves the
 * record to {@link DowntimeChanges}. Below feature level 7, no method does anything.
 */
public final class IncidentChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final DowntimeChanges downtime;

  public IncidentChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
    this.downtime = new DowntimeChanges(state, changes);
  }

  private boolean isOff() {
    return !state.cluster().recordsIncidents();
  }

  /** Observes an event that is about to remove what its record needs. */
  public void before(Event event) {
    if (event instanceof LeaseEvent.LeaseEnded e && !isOff()) {
      Group group = state.requireGroup(e.group());
      onLeaseEnded(group, Objects.requireNonNull(group.lease(e.slot())), e.cause());
    }
  }

  /** Observes an event that has been applied. */
  public void after(Event event, Actor actor) {
    if (isOff()) {
      return;
    }
    long now = changes.atMillis();
    switch (event) {
      case LeaseEvent.LeaseGranted e -> onGranted(state.requireGroup(e.group()), e.slot());
      case LeaseEvent.LeaseStarted e -> downtime.recheck(e.group(), e.slot());
      case LeaseEvent.LeaseResumed e -> downtime.onResumed(e.lease());
      case LeaseEvent.LeaseRevoked e -> inspect(e.group(), e.slot());
      case LeaseEvent.FailoverWithheld e ->
          downtime.update(e.group(), e.slot(), each -> each.withRecovery(Recovery::withheld));
      case LeaseEvent.FailoverApproved e ->
          downtime.update(
              e.group(), e.slot(), each -> each.withRecovery(done -> done.because(null, actor)));
      case ReleaseEvent.DeadlineMissed e -> inspect(e.lease().group(), e.lease().slot());
      case ReleaseEvent.ReleaseAborted e -> inspect(e.lease().group(), e.lease().slot());
      case ReplicationEvent.ServingChanged e -> inspect(e.lease().group(), 0);
      case MemberEvent.ReadinessChanged e ->
          forEachLease(e.group(), e.member(), lease -> inspect(e.group(), lease.slot()));
      case MemberEvent.WorkRestarted e -> onRestarted(e.member(), e.detail(), now);
      case MemberEvent.TimesReported e -> e.incidents().forEach(downtime::put);
      case GroupEvent.GroupChanged e -> downtime.recheckAll(e.group());
      case GroupEvent.GroupRemoved e -> downtime.removeAll(e.group());
      default -> {}
    }
  }

  /** Ends the incidents whose slots work again, once all events of a command are applied. */
  public void settle() {
    downtime.settle();
  }

  private void onGranted(Group group, int slot) {
    Lease lease = group.lease(slot);
    downtime.update(
        group.info().name(),
        slot,
        each ->
            each.withGap(gap -> gap.starting(changes.atMillis()))
                .withRecovery(done -> done.givenTo(lease)));
  }

  /** Begins an incident if the work under a slot's lease has stopped. */
  private void inspect(String name, int slot) {
    Group group = state.requireGroup(name);
    Lease lease = group.lease(slot);
    Interruption found =
        lease == null || !lease.started()
            ? null
            : Interruption.under(state, group, lease, changes.atMillis());
    if (lease != null && found != null) {
      downtime.interrupt(group, lease, found);
    } else {
      downtime.recheck(name, slot);
    }
  }

  private void onRestarted(Member member, String detail, long now) {
    String name = member.group();
    Group group = state.requireGroup(name);
    Interruption crash = new Interruption(IncidentCause.WORK_CRASHED, detail, 0, true);
    forEachLease(
        name,
        member.id(),
        lease -> {
          if (lease.started()) {
            downtime.interrupt(group, lease, crash);
            downtime.recheck(name, lease.slot());
          }
        });
    // One restart counts once, however many slots it affects.
    state.requireSession(member.session()).slotsIn(name).stream()
        .limit(1)
        .forEach(slot ->
            downtime.update(
                name,
                slot,
                each -> each.withGap(gap -> gap.starting(now)).withRecovery(Recovery::restarted)));
  }

  private void onLeaseEnded(Group group, Lease lease, ChangeCause ended) {
    long now = changes.atMillis();
    ChangeCause failure = Interruption.failureOf(lease);
    Interruption loss =
        Interruption.ofLoss(state, group, lease, failure == null ? ended : failure, now);
    if (lease.started()) {
      downtime.interrupt(group, lease, loss);
    }
    Lease.Revocation revocation = lease.revocation();
    ChangeCause cause = revocation == null ? ended : revocation.cause();
    Actor operator = revocation == null ? null : revocation.orderedBy();
    boolean mayGoOn =
        (ended.mayBeOutage() || ended == ChangeCause.FORCED)
            && group.info().spec().failover().onCoordinatorLoss()
                != FailoverPolicy.CoordinatorLoss.STOP;
    boolean failedStart = !lease.works() && loss.cause() != IncidentCause.HANDOVER;
    downtime.update(
        group.info().name(),
        lease.slot(),
        each -> {
          boolean successor = lease.epoch() > each.origin().epoch() && failedStart;
          return each.withDetail(lease, loss.detail())
              .withGap(gap -> (mayGoOn ? gap : gap.stoppedBy(now)).starting(0))
              .withRecovery(done -> done.because(cause, operator).givenTo(null))
              .withRecovery(done -> successor ? done.startFailed() : done);
        });
    downtime.recheck(group.info().name(), lease.slot());
  }

  private void forEachLease(String name, String id, Consumer<Lease> action) {
    Group group = state.requireGroup(name);
    Member member = group.member(id);
    if (member != null) {
      for (int slot : state.requireSession(member.session()).slotsIn(name)) {
        action.accept(Objects.requireNonNull(group.lease(slot)));
      }
    }
  }
}
