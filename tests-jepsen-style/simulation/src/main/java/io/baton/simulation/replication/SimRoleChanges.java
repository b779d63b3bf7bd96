package io.baton.simulation.replication;

import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.replication.ReplicaPhase;
import io.baton.agent.internal.replication.ReplicaTracker;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.CallbackSteps;
import io.baton.simulation.platform.Alarm;
import org.jspecify.annotations.Nullable;

/**
 * Promotes and demotes the model database, and makes each callback wait for the tracker's phases,
 * as {@code ReplicaRoleListener} does. A callback that fails may still have changed the role.
 */
final class SimRoleChanges implements CallbackSteps {
  /** A callback that continues once the tracker has left a phase. */
  private record Wait(LeaseLifecycle lease, ReplicaPhase phase, Continuation next) {}

  private final SimulatedCluster cluster;
  private final SimDatabase database;
  private final ReplicaTracker tracker;
  private final Alarm driverAlarm;
  private @Nullable Wait waiting;
  private String initialDataId = "";
  private boolean interrupted;
  private boolean listenerCalled;
  private boolean promoted;

  SimRoleChanges(
      SimulatedCluster cluster, SimDatabase database, ReplicaTracker tracker, Alarm driverAlarm) {
    this.cluster = cluster;
    this.database = database;
    this.tracker = tracker;
    this.driverAlarm = driverAlarm;
  }

  @Override
  public void before(LeaseLifecycle lease, CallbackType type, Continuation next) {
    interrupted = false;
    if (type == CallbackType.ON_ACTIVE) {
      listenerCalled = false;
      initialDataId = database.dataId();
      tracker.beginPromotion(lease.epoch(), now());
      await(lease, ReplicaPhase.PREPARING, next);
    } else {
      promoted = false;
      tracker.beginDemotion(now());
      next.resume(null);
    }
  }

  @Override
  public void after(LeaseLifecycle lease, CallbackType type, boolean succeeded, Continuation next) {
    boolean takesEffect = listenerCalled && (succeeded || cluster.random().nextBoolean());
    if (type == CallbackType.ON_ACTIVE) {
      endPromotion(lease, takesEffect && database.isRunning(), succeeded, next);
      return;
    }
    if (takesEffect) {
      database.demote();
    }
    tracker.onDemoted(listenerCalled && succeeded, now());
    await(lease, ReplicaPhase.FINISHING, next);
  }

  private void endPromotion(
      LeaseLifecycle lease, boolean takesEffect, boolean succeeded, Continuation next) {
    if (takesEffect) {
      database.promote(lease.epoch());
      cluster.replication().tracker().onPromoted(database, initialDataId);
    }
    if (takesEffect && succeeded) {
      tracker.onPromoted(now());
      await(lease, ReplicaPhase.CONFIRMING, next);
    } else {
      waiting = null;
      next.resume("the promotion failed");
    }
  }

  @Override
  public void interrupt() {
    interrupted = true;
    driverAlarm.set(0);
  }

  private void await(LeaseLifecycle lease, ReplicaPhase phase, Continuation next) {
    waiting = new Wait(lease, phase, next);
    driverAlarm.set(0);
  }

  /** Continues the waiting callback if it can. The agent must have the tracker's latest update. */
  void advance() {
    Wait wait = waiting;
    if (wait == null) {
      return;
    }
    if (wait.phase != ReplicaPhase.FINISHING) {
      advancePromotion(wait);
    } else if (tracker.phase() != wait.phase) {
      resume(wait, null);
    } else if (interrupted) {
      tracker.onDemoted(false, now());
      driverAlarm.set(0);
    }
  }

  private void advancePromotion(Wait wait) {
    if (interrupted || !wait.lease.isHeldAt(now())) {
      resume(wait, "interrupted");
    } else if (tracker.phase() == ReplicaPhase.FAILED) {
      resume(wait, tracker.failure());
    } else if (tracker.phase() != wait.phase) {
      listenerCalled = true;
      promoted = wait.phase == ReplicaPhase.CONFIRMING;
      resume(wait, null);
    }
  }

  private void resume(Wait wait, @Nullable String error) {
    waiting = null;
    database.agent().runStep(() -> wait.next.resume(error));
  }

  /** Returns whether the lease must be given up, although its promotion had succeeded. */
  boolean hasPrimaryFailed() {
    return promoted && tracker.phase() == ReplicaPhase.FAILED;
  }

  private long now() {
    return database.agent().nanos();
  }
}
