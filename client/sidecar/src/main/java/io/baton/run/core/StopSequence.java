package io.baton.run.core;

import io.baton.agent.Cause;
import io.baton.run.core.Outcome.Kind;
import io.baton.run.core.Program.Call;
import io.baton.run.core.Program.Step;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Every stop under {@code baton run}. The methods are in the order in which they run.
 *
 * <pre>
 * a handover     begin: linger, DEACTIVATE, DISARM, reply
 * a forced one   force: KILL in place of the rest of that, DISARM, reply
 * a lost lease   begin: KILL, DISARM, reply
 * SIGTERM        shutDown: close the agent, which ends a lease as in a handover; CLOSE, exit
 * </pre>
 *
 * <p>The agent releases the lease only after the reply, and floating addresses are removed in
 * between. The guard stays armed until the work has stopped. So it kills the work at the lease's
 * deadline, even if this sequence or the whole supervisor hangs.
 */
public final class StopSequence {
  static final Outcome SHUTTING_DOWN = Kind.FAILED.because("baton run is shutting down");

  private final Policy policy;
  private final Outputs out;

  /** The stop of the current lease, or null if none is under way. */
  private @Nullable Call deactivation;

  private Outcome result = Outcome.DONE;
  private boolean leaving;
  private boolean left;
  private String error = "";

  StopSequence(Policy policy, Outputs out) {
    this.policy = policy;
    this.out = out;
  }

  /** Step 1 of a shutdown: closes the agent, which ends a lease through {@link #begin}. */
  void shutDown(String why) {
    if (!leaving) {
      leaving = true;
      error = why;
      out.add(new Effect.Leave());
    }
  }

  /**
   * Begins to stop the work under the lease.
   *
   * @param serving whether the program may have clients. Load balancers learn of the handover at
   *     the same time as this member, and may still send them a few requests
   */
  void begin(Event.Demote demote, boolean serving, boolean hung, long nowMillis) {
    out.accept(demote.reply());
    result = Outcome.DONE;
    Duration limit = limit(demote);
    Duration linger = serving && !hung ? policy.linger() : Duration.ZERO;
    if (limit != null) {
      linger = linger.compareTo(limit) < 0 ? linger : limit;
      limit = limit.minus(linger);
    }
    Call call =
        new Call(hung ? Step.DEACTIVATE_HUNG : Step.DEACTIVATE, limit, label(demote.cause()));
    deactivation = call;
    if (demote.leaseLost()) {
      kill("the lease was lost"); // The driver has already told the guard.
    } else if (linger.isPositive()) {
      out.setTimer(nowMillis, linger.toMillis());
    } else {
      out.call(call);
    }
  }

  /**
   * Without {@code --stop-grace}, a stop that the cluster has requested has no limit here. The
   * coordinators apply the demote deadline, and the agent then forces the stop.
   */
  private @Nullable Duration limit(Event.Demote demote) {
    return policy.stopGrace() == null && demote.cause() == Cause.CLOSING
        ? demote.demoteDeadline()
        : policy.stopGrace();
  }

  /** Cuts a graceful stop short. */
  void force() {
    if (deactivation != null && out.step() != Step.KILL && out.step() != Step.DISARM) {
      kill("its time for a graceful stop was up");
    }
  }

  private void kill(String why) {
    result = Kind.KILLED.because(policy.subject() + " was killed because " + why);
    out.call(Step.KILL);
  }

  /** Takes the next step after a call or the linger, and returns whether the lease has ended. */
  boolean advance(Outcome outcome) {
    Call call = deactivation;
    if (call == null) {
      return false;
    }
    switch (out.step()) {
      case DEACTIVATE, DEACTIVATE_HUNG -> {
        if (outcome.kind() == Kind.FAILED) {
          kill("its stop failed: " + outcome.text());
        } else {
          result = outcome;
          disarm(call);
        }
      }
      case KILL -> {
        if (outcome.isDone()) {
          disarm(call);
        } else {
          end(Kind.FAILED.because(outcome.text())); // The agent asks again.
        }
      }
      case DISARM -> {
        end(outcome.isDone() ? result : Kind.FAILED.because(outcome.text()));
        return outcome.isDone();
      }
      default -> out.call(call); // The linger is over, or the program has ended during it.
    }
    return false;
  }

  private void disarm(Call call) {
    // Under --api, only the holders are killed, and their grants report that.
    result = policy.mode() == Policy.Mode.API ? Outcome.DONE : result;
    if (!result.isDone()) {
      out.log("forced stop: " + result.text());
    }
    out.call(new Call(Step.DISARM, null, call.reason()));
  }

  private void end(Outcome reply) {
    deactivation = null;
    out.respond(reply);
    if (left) {
      out.call(Step.CLOSE);
    }
  }

  /** Step 2 of a shutdown: stops a program that also runs on a standby. */
  void onLeft() {
    left = true;
    if (deactivation == null) {
      out.call(Step.CLOSE);
    } else {
      force(); // The agent has not waited for the stop.
    }
  }

  /** Step 3 of a shutdown. */
  void onClosed(Outcome outcome) {
    if (!outcome.isDone()) {
      out.log("forced stop: " + outcome.text());
    }
    out.respond(SHUTTING_DOWN);
    out.add(new Effect.Exit(error));
  }

  /** Returns whether a shutdown has begun, after which nothing is started. */
  boolean isLeaving() {
    return leaving;
  }

  /** Returns why a lease ends, for the log. */
  public static String label(Cause cause) {
    return cause == Cause.DEADLINE
        ? "deadline passed without a renewal of the lease"
        : cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
