package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.Deadlines;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives from a holder's {@link ReplicaActivity} whether its service is serving, which its lease
 * alone does not say. Pure.
 *
 * <p>A release that waits for the holder's preparation is hidden from the holder and from watchers,
 * so nothing stops meanwhile. It has begun in every other respect: it has its deadline, and can be
 * forced or aborted.
 */
public final class HolderActivity {
  private HolderActivity() {}

  /** Returns the revision of the release for which the holder has yet to prepare, or 0. */
  public static long awaitedPreparation(Group group, Lease lease) {
    GracefulRelease release = lease.pendingRelease();
    ReplicatedData data = group.replication();
    if (release == null
        || data == null
        || group.holder(lease) == null
        || !followsProgress(group, lease)
        || !lease.started()
        || release.cause() == ChangeCause.UNHEALTHY) {
      return 0;
    }
    // A resumed lease has a new membership but the same service, so an earlier report counts.
    ReplicaActivity activity =
        data.replica(lease.member()).lastReport().details().reportedActivity();
    return activity != null && activity.preparedRevision() < release.revision()
        ? release.revision()
        : 0;
  }

  /** Returns the lease as its holder sees it. */
  public static Lease forHolder(Group group, Lease lease) {
    return awaitedPreparation(group, lease) == 0 ? lease : lease.withdrawRelease();
  }

  /**
   * Returns the lease as routers see it. Hiding a restart needs the group's setting, because
   * programs for earlier releases expect a lease to stay started.
   */
  public static Lease forWatchers(Group group, Lease lease) {
    Lease visible = forHolder(group, lease);
    return limitsProgress(group) && isRestarting(group, lease) ? visible.asNotStarted() : visible;
  }

  /** Returns whether the holder's service is stopped, or is starting again. */
  public static boolean isRestarting(Group group, Lease lease) {
    return details(group, lease).activity().restarting();
  }

  /** Returns the events that follow from the holder's next report. */
  static List<Event> events(ClusterInfo cluster, Group group, Lease lease, ReplicaActivity next) {
    ReplicaActivity last = details(group, lease).activity();
    List<Event> events = new ArrayList<>();
    if (lease.started() && last.restarting() != next.restarting()) {
      events.add(
          new ReplicationEvent.ServingChanged(
              lease, next.restarting() ? "restarting" : "serving again"));
    }
    boolean prepares =
        cluster.has(ReplayRule.RESUMED_HOLDERS_PREPARE)
            || details(group, lease).reportedActivity() != null;
    long awaited = prepares ? awaitedPreparation(group, lease) : 0;
    if (awaited != 0 && next.preparedRevision() >= awaited) {
      events.add(new ReplicationEvent.ServingChanged(lease, "prepared for the handover"));
      events.add(new ReplicationEvent.ReleaseProgressed(lease, "the preparation has ended"));
    } else if (followsProgress(group, lease)
        && !next.progress().isEmpty()
        && !next.progress().equals(last.progress())) {
      events.add(new ReplicationEvent.ReleaseProgressed(lease, next.progress()));
    }
    return events;
  }

  /** Returns whether the lease has a requested release whose deadline progress extends. */
  private static boolean followsProgress(Group group, Lease lease) {
    GracefulRelease release = lease.pendingRelease();
    return release != null && release.isRequest() && !release.isOverdue() && limitsProgress(group);
  }

  private static boolean limitsProgress(Group group) {
    return Deadlines.of(group.info().spec()) == Deadlines.PROGRESS;
  }

  private static ReplicaDetails details(Group group, Lease lease) {
    ReplicatedData data = group.replication();
    Member holder = data == null ? null : group.holder(lease);
    return data == null || holder == null
        ? ReplicaDetails.NONE
        : data.replica(holder.id()).reportOf(holder).details();
  }
}
