package io.baton.simulation.replication;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.replication.FollowCall;
import io.baton.agent.internal.replication.ReplicaStep;
import io.baton.agent.internal.replication.ReplicaTracker;
import io.baton.agent.internal.replication.StopPreparation;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.CallbackSteps;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.DriftingClock;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the decisions of one process's production {@link ReplicaTracker} on the model
 * database, in place of the agent's threads. A call takes effect some time after it begins, and
 * returns some time after that. It can fail, with or without having taken effect.
 */
public final class SimReplicaDriver {
  private static final String FAILURE = "simulated";

  // The longest delays of calls. Most are much shorter.
  private static final int CALL_MILLIS = 600;
  private static final int FOLLOW_MILLIS = 9_000;
  private static final long RESTART_NANOS = 1_500 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final SimProcess process;
  private final DriftingClock clock;
  private final SimDatabase database;
  private final ReplicaTracker tracker;
  private final SimRoleChanges roleChanges;
  private final Alarm alarm;
  private Readiness serviceReadiness = Readiness.READY;
  private long endedFollows;
  private long preparationSteps;
  private boolean followInterrupted;
  private boolean closed;

  /** Whether the agent can detach the database. */
  private boolean detaches;

  public SimReplicaDriver(SimulatedCluster cluster, SimAgent agent, DriftingClock clock) {
    this.cluster = cluster;
    this.agent = agent;
    this.process = agent.process();
    this.clock = clock;
    this.database = cluster.replication().database(agent.member());
    this.tracker =
        new ReplicaTracker(
            agent.member(),
            true,
            cluster.replication().operations(agent.member()),
            SimScheduler.SECOND,
            30 * SimScheduler.SECOND);
    this.alarm = new Alarm(cluster.scheduler(), () -> run(() -> {}));
    this.roleChanges = new SimRoleChanges(cluster, database, tracker, alarm);
    alarm.set(0);
  }

  public CallbackSteps callbackSteps() {
    return roleChanges;
  }

  public void onView(@Nullable ReplicationView view) {
    detaches =
        view != null
            && view.details().accepted()
            && cluster
                .replication()
                .operations(agent.member())
                .contains(ReplicaOperations.Kind.DETACH);
    tracker.onView(view, clock.nanos());
    alarm.set(0);
  }

  /** Sets the readiness that the member would have if its data did not matter. */
  public void setServiceReadiness(Readiness readiness) {
    run(() -> serviceReadiness = readiness);
  }

  /** Handles the end of the agent. The database either dies with it, or keeps its role. */
  public void close() {
    closed = true;
    if (cluster.random().nextInt(3) != 0) {
      database.crash(cluster.random().nextLong(3 * SimScheduler.SECOND), false);
    }
  }

  private void run(Runnable action) {
    process.run(() -> {
      if (!closed) {
        action.run();
        advance();
      }
    });
  }

  private void later(int longestMillis, Runnable action) {
    boolean slow = cluster.faults().allowsSlowWork() && cluster.random().nextInt(15) == 0;
    long millis = 1L + cluster.random().nextInt(slow ? longestMillis : longestMillis / 30);
    cluster.scheduler().after(millis * SimScheduler.MILLI, () -> run(action));
  }

  private void advance() {
    ReplicaStep step = tracker.takeStep(clock.nanos());
    if (step != null) {
      later(CALL_MILLIS, () -> perform(step));
    }
    advanceFollow();
    advancePreparation();
    long next = Math.min(tracker.nextStepAt(), tracker.nextFollowAt());
    alarm.set(next == Long.MAX_VALUE ? next : clock.trueTimeOf(Math.max(next, clock.nanos())));
    if (roleChanges.hasPrimaryFailed()) {
      database.membership().fail();
    }
    database.membership().report(tracker.update(), serviceReadiness, tracker.verdict());
    roleChanges.advance();
  }

  private boolean fails() {
    return cluster.faults().allowsSlowWork() && cluster.faults().shouldFailCallback();
  }

  private void perform(ReplicaStep step) {
    boolean fails = fails();
    boolean takesEffect = !fails || cluster.random().nextBoolean();
    if (step instanceof ReplicaStep.Probe) {
      probe(fails);
      return;
    } else if (step instanceof ReplicaStep.Detach detach) {
      boolean detached = takesEffect && database.detach(detach.epoch()) && !fails;
      endStep(!detached);
      return;
    } else if (step instanceof ReplicaStep.Restart && takesEffect) {
      long nanos = cluster.random().nextLong(RESTART_NANOS);
      database.crash(nanos, true);
      cluster.scheduler().after(nanos, () -> endStep(fails));
      return;
    } else if (step instanceof ReplicaStep.SetStandbys change && takesEffect) {
      database.setSynchronousStandbys(change.synchronous());
    } else if (step instanceof ReplicaStep.Demote && takesEffect) {
      cluster.recordCase(CoverageCase.UNEXPECTED_PRIMARY);
      database.demote();
    }
    endStep(fails);
  }

  private void probe(boolean fails) {
    ReplicaCondition condition = database.probe();
    later(
        CALL_MILLIS,
        () -> {
          if (fails) {
            tracker.onStepEnded(FAILURE, clock.nanos());
          } else {
            tracker.onProbed(condition, clock.nanos());
          }
        });
  }

  private void endStep(boolean failed) {
    later(CALL_MILLIS, () -> tracker.onStepEnded(failed ? FAILURE : null, clock.nanos()));
  }

  private void advancePreparation() {
    StopPreparation preparation = tracker.preparation();
    if (preparation.isPending() && !preparation.isRunning()) {
      preparation.begin();
      prepare(preparation);
    }
  }

  /** A preparation takes a few steps. Each reports progress, but may outlast the deadline. */
  private void prepare(StopPreparation preparation) {
    later(
        FOLLOW_MILLIS,
        () -> {
          if (preparation.isObsolete() || cluster.random().nextInt(3) == 0 || !mayGoOn()) {
            preparation.end();
          } else {
            tracker.onProgress("step " + ++preparationSteps, clock.nanos());
            prepare(preparation);
          }
        });
  }

  /** Only slow work needs more than three steps. */
  private boolean mayGoOn() {
    return cluster.faults().allowsSlowWork() || preparationSteps < 3;
  }

  private void advanceFollow() {
    long call = endedFollows;
    FollowCall next = tracker.takeFollow(clock.nanos());
    if (next != null) {
      long epoch = next.primary().epoch();
      cluster.replication().tracker().onFollow(database, epoch, detaches);
      later(FOLLOW_MILLIS, () -> follow(call, next));
    } else if (tracker.isFollowObsolete() && !followInterrupted) {
      followInterrupted = true;
      cluster.recordCase(CoverageCase.FOLLOW_INTERRUPTED);
      later(CALL_MILLIS, () -> endFollow(call, "interrupted"));
    }
  }

  private void follow(long call, FollowCall target) {
    if (call == endedFollows) {
      SimDatabase primary = cluster.replication().database(target.primary().member());
      boolean follows =
          !fails() && database.follow(primary, target.primary().epoch(), target.reclones());
      if (follows) {
        cluster.replication().tracker().onFollowed(database, primary);
      }
      boolean succeeded = follows && !fails();
      later(FOLLOW_MILLIS / 3, () -> endFollow(call, succeeded ? null : FAILURE));
    }
  }

  private void endFollow(long call, @Nullable String error) {
    if (call == endedFollows) {
      endedFollows++;
      followInterrupted = false;
      tracker.onFollowEnded(error, clock.nanos());
    }
  }
}
