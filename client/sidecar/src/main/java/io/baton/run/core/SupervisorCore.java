package io.baton.run.core;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.run.core.Outcome.Kind;
import io.baton.run.core.Program.Call;
import io.baton.run.core.Program.Step;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decides when the supervisor starts and restarts its program, and when the member gives up its
 * lease. {@link StopSequence} has the stops. The class is pure, and used by one thread.
 *
 * <p>It times no start. The agent does, and ends the lease when the start's allowance is used up.
 */
public final class SupervisorCore {
  /** The coordinators move a hung holder's lease within this time, if another member is fit. */
  private static final long FAILOVER_MILLIS = 2_000;

  private static final String DELEGATION =
      "the command exited with status 0 before its start had succeeded (by its check, or else by"
          + " --settle-time), and left no process. If it has handed its work to a daemon, Baton"
          + " cannot stop that work: stop it yourself, and make the program itself the command. For"
          + " a short task, use baton once or baton lock";

  private enum State {
    /** The member holds no lease, and is ready for one or is getting ready. */
    STANDBY,
    /** The member has got a lease, and its program is becoming active. */
    STARTING,
    ACTIVE,
    /** The program has crashed or hung, and is replaced under the same lease. */
    RESTARTING,
    STOPPING,
    /** Nothing is started until a timer expires, the lease ends, or the supervisor is resumed. */
    BACKING_OFF
  }

  private final Policy policy;
  private final Outputs out = new Outputs();
  private final StopSequence stop;
  private final Deque<Long> failureTimesMillis = new ArrayDeque<>();
  private State state = State.BACKING_OFF;
  private long nowMillis;
  private boolean leased;
  private boolean closing;
  private WorkState work = new WorkState(false, false, TrackRecord.NEW, false, false);
  private boolean hasEverSucceeded;

  /** The failures of a program that runs on a standby. The agent counts those under a lease. */
  private TrackRecord standbyRecord = TrackRecord.NEW;

  private String standbyLoop = "";
  private String hang = "";
  private long hangRestartMillis;

  public SupervisorCore(Policy policy) {
    this.policy = policy;
    stop = new StopSequence(policy, out);
  }

  /** Takes an event at a time of a monotonic clock, and returns what must be done, in order. */
  public List<Effect> step(Event event, long now) {
    nowMillis = now;
    switch (event) {
      case Event.Promote(var reply) -> promote(reply);
      case Event.Demote demote -> demote(demote);
      case Event.ForceStop _ -> stop.force();
      case Event.ShutDown(var error) -> stop.shutDown(error);
      case Event.Left _ -> stop.onLeft();
      case Event.Restart(var reply) ->
          request(reply, state == State.ACTIVE, State.STARTING, Step.RESTART);
      case Event.Suspend(var reply) -> request(reply, !leased, State.BACKING_OFF, Step.IDLE);
      case Event.Resume _ -> {
        if (!leased) {
          standBy();
        }
      }
      case Event.WorkChanged(var next) -> {
        work = next;
        hasEverSucceeded |= next.succeeded();
        if (state == State.ACTIVE && out.step() == Step.ACTIVATE) {
          watch();
        }
      }
      case Event.Hang(var evidence) -> onHang(evidence);
      case Event.Returned returned -> onReturned(returned);
      case Event.Tick _ -> {
        if (out.takeTimeout(now)) {
          onTimeout();
        }
      }
    }
    restartIfHung();
    return out.take();
  }

  private void onReturned(Event.Returned returned) {
    Outcome outcome = returned.outcome();
    if (outcome.kind() == Kind.COMPLETED && policy.mode() == Policy.Mode.API) {
      finish(outcome); // Such a command may end at any time, even during a role change.
    }
    if (!out.isLatest(returned)) {
      return;
    } else if (out.step() == Step.CLOSE) {
      stop.onClosed(outcome);
      return;
    }
    switch (state) {
      case STANDBY -> inStandby(outcome);
      case STARTING -> inStarting(outcome);
      case ACTIVE -> inActive(outcome);
      case RESTARTING -> inRestarting(outcome);
      case STOPPING -> inStopping(outcome);
      case BACKING_OFF -> out.respond(outcome);
    }
  }

  private void onTimeout() {
    switch (state) {
      case STANDBY -> forgetStandbyFailures(); // The program has proven itself.
      case RESTARTING -> inRestarting(Outcome.DONE);
      case STOPPING -> inStopping(Outcome.DONE);
      case BACKING_OFF -> standBy();
      case STARTING, ACTIVE -> {}
    }
  }

  private void inStandby(Outcome outcome) {
    if (out.step() == Step.TERMINATE) {
      standBy();
      return;
    }
    switch (outcome.kind()) {
      case DONE -> {}
      case COMPLETED -> finish(outcome);
      case LEASE_EXPIRED -> {
        out.log(outcome.text() + "; restarting it");
        standBy();
      }
      case CRASHED, KILLED, FAILED -> {
        countFailure(outcome.text());
        boolean loop = isLoop(standbyRecord);
        TrackRecord before = standbyRecord;
        standbyRecord = before.afterFailure();
        standbyLoop = loop ? outcome.text() : standbyLoop;
        if (loop || outcome.kind() == Kind.FAILED) {
          reportStandby(Source.SERVICE, outcome.text());
          before = standbyRecord;
        }
        state = State.BACKING_OFF;
        restartAfter(before.retryMillis());
      }
    }
  }

  private void inStarting(Outcome outcome) {
    if (out.step() == Step.TERMINATE || (out.step() == Step.ARM && outcome.isDone())) {
      if (stop.isLeaving()) {
        state = State.BACKING_OFF;
        out.respond(StopSequence.SHUTTING_DOWN);
      } else {
        out.call(Step.ACTIVATE);
      }
      return;
    }
    if (outcome.isDone()) {
      watch();
    } else if (out.step() == Step.RESTART || outcome.kind() == Kind.LEASE_EXPIRED) {
      giveUp(outcome);
    } else {
      // The agent ends a lease whose promotion has failed.
      out.log("cannot make " + policy.subject() + " active: " + outcome.text());
      state = State.BACKING_OFF;
    }
    out.respond(outcome);
  }

  private void inActive(Outcome outcome) {
    Kind kind = outcome.kind();
    if (kind == Kind.LEASE_EXPIRED) {
      giveUp(outcome);
    } else if (kind == Kind.COMPLETED && (work.succeeded() || stop.isLeaving())) {
      finish(outcome);
      state = State.BACKING_OFF;
    } else {
      countFailure(outcome.text());
      boolean hasStarted = kind == Kind.KILLED || (kind == Kind.CRASHED && work.succeeded());
      if (!isLoop(work.record()) && hasStarted && !work.onTrial() && !stop.isLeaving()) {
        out.add(new Effect.Restarting(outcome.text()));
        state = State.RESTARTING;
        restartAfter(work.record().retryMillis());
      } else {
        giveUp(outcome);
      }
      if (kind == Kind.COMPLETED && !hasEverSucceeded) {
        stop.shutDown(DELEGATION); // Each retry would hand the work to the daemon once more.
      }
    }
  }

  private void inRestarting(Outcome outcome) {
    if (out.step() != Step.ACTIVATE) {
      // The delay is over, or the hung program has ended.
      if (!stop.isLeaving()) {
        out.call(Step.ACTIVATE);
      }
    } else if (outcome.isDone()) {
      out.add(new Effect.Launched());
      watch();
    } else {
      out.log("cannot restart " + policy.subject() + ": " + outcome.text());
      giveUp(outcome.kind().because("the restart failed: " + outcome.text()));
    }
  }

  private void inStopping(Outcome outcome) {
    if (stop.advance(outcome)) {
      leased = false;
      standBy();
    }
  }

  private void promote(Consumer<Outcome> reply) {
    if (request(reply, !leased, State.STARTING, Step.ARM)) {
      leased = true;
      forgetStandbyFailures();
    }
  }

  private void demote(Event.Demote demote) {
    if (!leased) {
      out.add(new Effect.Respond(demote.reply(), Outcome.DONE));
      return;
    }
    closing = demote.cause() == Cause.CLOSING;
    stop.begin(demote, state == State.ACTIVE, !hang.isEmpty(), nowMillis);
    state = State.STOPPING;
    if (policy.mode() != Policy.Mode.API) {
      hang = ""; // The stop ends a hung program.
    }
  }

  /** Begins the call that serves a request, or refuses the request and returns false. */
  private boolean request(Consumer<Outcome> reply, boolean possible, State next, Step step) {
    if (!possible || stop.isLeaving()) {
      Outcome changing = Kind.FAILED.because("the member's role is changing");
      out.add(new Effect.Respond(reply, possible ? StopSequence.SHUTTING_DOWN : changing));
      return false;
    }
    out.accept(reply);
    state = next;
    out.call(step);
    return true;
  }

  private void standBy() {
    state = State.BACKING_OFF;
    if (!closing && !stop.isLeaving()) {
      state = State.STANDBY;
      out.call(Step.STAND_BY);
      if (standbyRecord.failures() > 0) {
        // The replication rules alone decide whether a replica can take over.
        reportStandby(
            policy.mode() == Policy.Mode.RECIPE ? Source.OTHER_WORK : Source.STANDBY, standbyLoop);
        out.setTimer(nowMillis, TrackRecord.proofMillis(0));
      }
    }
  }

  /** An exit is judged only once the agent has had the reply, with which a start can succeed. */
  private void watch() {
    state = State.ACTIVE;
    if (!work.launching() || out.step() != Step.ACTIVATE) {
      out.call(Step.WATCH);
    }
  }

  private void restartAfter(long delayMillis) {
    out.log(
        "restarting "
            + policy.subject()
            + (delayMillis == 0 ? "" : " in " + delayMillis / 1_000 + " s"));
    out.setTimer(nowMillis, delayMillis);
  }

  /** The agent then ends the lease, and keeps the member from its next try for a moment. */
  private void giveUp(Outcome outcome) {
    state = State.BACKING_OFF;
    if (outcome.kind() == Kind.LEASE_EXPIRED) {
      out.log(outcome.text());
      out.add(new Effect.Lapse(outcome.text()));
    } else {
      failureTimesMillis.clear();
      out.log("giving up on " + policy.subject() + ": " + outcome.text());
      out.add(Effect.Counter.HANDOVERS);
      out.add(new Effect.GiveUp(outcome.text()));
    }
  }

  private void finish(Outcome outcome) {
    if (!stop.isLeaving()) {
      out.log(outcome.text());
      stop.shutDown("");
    }
  }

  private void countFailure(String description) {
    hang = "";
    out.log(description);
    out.add(Effect.Counter.FAILURES);
  }

  /** Records a failure, and returns whether it is one too many. */
  private boolean isLoop(TrackRecord before) {
    Duration window = policy.restartWindow();
    if (window == null) {
      return before.afterFailure().failures() > policy.restarts();
    }
    failureTimesMillis.removeIf(time -> nowMillis - time > window.toMillis());
    failureTimesMillis.add(nowMillis);
    return failureTimesMillis.size() > policy.restarts();
  }

  private void forgetStandbyFailures() {
    if (standbyRecord.failures() > 0) {
      standbyRecord = TrackRecord.NEW;
      standbyLoop = "";
      failureTimesMillis.clear();
      reportStandby(Source.STANDBY, "");
    }
  }

  private void reportStandby(Source source, String failure) {
    Condition crashed = new Condition(source, Condition.Kind.CRASHED, failure);
    out.add(new Effect.StandbyCondition(failure.isEmpty() ? null : crashed));
  }

  private void onHang(String evidence) {
    if (hang.isEmpty() && !evidence.isEmpty()) {
      long delayMillis = FAILOVER_MILLIS + (leased ? work.record() : standbyRecord).retryMillis();
      hangRestartMillis = nowMillis + delayMillis;
      out.add(new Effect.WakeAfter(delayMillis));
    }
    hang = evidence;
  }

  /** This never gives up, because a holder that still hangs by now has no successor. */
  private void restartIfHung() {
    boolean running =
        switch (state) {
          case STANDBY, ACTIVE -> true;
          case STARTING, RESTARTING -> out.step() == Step.ACTIVATE;
          case STOPPING, BACKING_OFF -> false;
        };
    boolean allowed = policy.restartHung() && !work.paused() && !stop.isLeaving();
    if (hang.isEmpty() || nowMillis < hangRestartMillis || !running || !allowed) {
      return;
    }
    String reason = policy.subject() + " hung: " + hang;
    countFailure("restarting " + policy.subject() + ", because it hangs: " + hang);
    if (state == State.STANDBY) {
      standbyRecord = standbyRecord.afterFailure();
    } else if (state != State.STARTING) {
      out.add(new Effect.Restarting(reason));
      state = State.RESTARTING;
    }
    out.call(new Call(Step.TERMINATE, Policy.HUNG_STOP_GRACE, ""));
  }
}
