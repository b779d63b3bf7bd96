package io.baton.coordinator.state.search;

import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.search.AcknowledgedWrites.Move;

/**
 * Models a database with one copy per member. {@link HolderSteps} and {@link CopySteps} play the
 * members, and {@link AcknowledgedWrites} checks each grant.
 */
final class ReplicationModel extends Model<DataCopy> {
  enum Phase {
    FREE,
    GRANTED,
    /** The holder has stopped receiving, and has reported its offset. */
    DETACHED,
    /** The service accepts writes, but the holder has not reported its start. */
    PROMOTED,
    ACTIVE
  }

  final transient ReplicationSetup setup;
  AcknowledgedWrites writes = new AcknowledgedWrites();
  Phase phase = Phase.FREE;

  /** The current or the last holder, and its epoch. */
  private String holder = "";

  long epoch;
  boolean failsBack;

  /** Whether the last holder has stopped cleanly, so that replicas can still get its writes. */
  boolean flushing;

  /** The number of primaries that may still start, including the first. */
  int startsLeft;

  ReplicationModel(ReplicationSetup setup, Bounds bounds) {
    super(setup.options(), bounds, MEMBERS.stream().map(DataCopy::new).toList());
    this.setup = setup;
    this.startsLeft = setup.successors() + 1;
  }

  @Override
  ReplicationModel copy() {
    ReplicationModel copy = (ReplicationModel) super.copy();
    copy.writes = (AcknowledgedWrites) writes.copy();
    return copy;
  }

  @Override
  String name() {
    return "replication [" + setup + "]";
  }

  @Override
  String joinReadiness() {
    return "SYNCING";
  }

  DataCopy holder() {
    return node(holder);
  }

  boolean isPromoted() {
    return phase == Phase.PROMOTED || phase == Phase.ACTIVE;
  }

  @Override
  void setUp() {
    require("create g set.GATHER=0 cool-down=0 " + options);
    join(node("a"));
    HolderSteps first = new HolderSteps(this);
    if (setup.detaches()) {
      first.detach();
    }
    first.promote();
    first.start();
    for (DataCopy replica : nodes.subList(1, nodes.size())) {
      replica.sourceEpoch = epoch;
      join(replica);
      if (setup.isSynchronous()) {
        first.setInSync(replica, true);
      }
    }
    if (setup.afterFailover()) {
      first.write();
      expire(node("a"));
      report(node("b"), "");
      report(node("c"), "");
      join(node("a"));
    }
  }

  @Override
  void offerSteps() {
    if (startsLeft == 0 || isSettled()) {
      return;
    }
    if (phase != Phase.FREE) {
      new HolderSteps(this).offer();
    }
    nodes.forEach(copy -> new CopySteps(this, copy).offer());
    state().pendingDelays().forEach(this::offerTimer);
  }

  /** Returns whether a primary has been chosen that nothing within the bounds can move again. */
  private boolean isSettled() {
    return phase != Phase.FREE
        && hasSpentBounds()
        && !group().lease(0).isLeaving()
        && !holder().drained
        && (!failsBack || holder.equals("b"));
  }

  private void offerTimer(PendingDelay delay) {
    if (delay.kind() == PendingDelay.Kind.POSITIONS) {
      offer(
          "position-wait",
          "has passed",
          () -> {
            nodes.forEach(copy -> copy.late = copy.owesPosition);
            require("over g POSITIONS");
          });
    } else if (delay.kind() == PendingDelay.Kind.CATCH_UP) {
      offer("catch-up-deadline", "has passed", () -> require("over g CATCH_UP"));
    }
  }

  void vacate() {
    holder().detachedEpoch = 0;
    phase = Phase.FREE;
    nodes.forEach(copy -> copy.owesPosition = copy.joined);
  }

  @Override
  void endWork(String agent) {
    DataCopy copy = nodeOf(agent);
    copy.owesPosition = false;
    copy.late = false;
    writes.onFailed(copy, copy.id.equals(holder));
    if (copy.id.equals(holder)) {
      flushing = false;
      if (phase != Phase.FREE) {
        vacate();
      }
    }
  }

  @Override
  void join(DataCopy copy) {
    open(copy);
    require(joinLine(copy));
    copy.joined = true;
    copy.readiness = MemberReadiness.READY;
    boolean held = phase != Phase.FREE;
    report(copy, " READY");
    if (held) {
      require("ready " + copy.agent + " g READY");
    }
  }

  void report(DataCopy copy, String extra) {
    copy.owesPosition = false;
    copy.late = false;
    require(copy.report(extra, phase == Phase.FREE ? 0 : epoch, setup.detaches()));
  }

  @Override
  void observe(RoundResult round) {
    Lease lease = group().lease(0);
    if (phase != Phase.FREE) {
      expectStillHeld(lease, holder, epoch);
    } else if (lease != null) {
      onGranted(node(lease.member()), lease.epoch());
    }
    if (lease != null && lease.release() != null && writes.move() == Move.NONE) {
      writes.begin(holder().drained ? Move.DRAIN : Move.FAILBACK);
    }
  }

  private void onGranted(DataCopy chosen, long grantedEpoch) {
    observeEpoch(grantedEpoch);
    writes.checkGrant(
        chosen, nodes, setup.isSynchronous(), group().info().spec().preference().maxLag());
    phase = Phase.GRANTED;
    holder = chosen.id;
    epoch = grantedEpoch;
    flushing = false;
    chosen.attempts++;
    for (DataCopy copy : nodes) {
      copy.owesPosition = false;
      copy.late = false;
    }
  }

  /**
   * Once nothing is left to wait for, a copy with every write is good enough if it is the last
   * holder's, or if the primary has waited for it.
   */
  @Override
  void check() {
    boolean waiting =
        nodes.stream().anyMatch(copy -> copy.owesPosition)
            || state().pendingDelay(PendingDelay.keyOf("g", PendingDelay.Kind.CATCH_UP, 0)) != null;
    if (phase != Phase.FREE || waiting) {
      return;
    }
    for (DataCopy copy : nodes) {
      boolean expected = copy == holder() || (copy.inSync && setup.minInSync() > 1);
      boolean intact = copy.sourceEpoch != 0 && !copy.rolledBack && writes.areAllIn(copy);
      expect(!(expected && copy.isAvailable() && intact), Violation.SLOT_STAYS_FREE);
    }
  }
}
