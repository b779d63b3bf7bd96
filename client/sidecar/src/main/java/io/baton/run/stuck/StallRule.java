package io.baton.run.stuck;

import io.baton.agent.internal.stuck.Silence;
import io.baton.run.stuck.Instance.Phase;
import io.baton.run.stuck.ProcessSample.Activity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides from a sample per second whether one instance of a program hangs, and whether its start
 * makes progress. It does no I/O, and reads no clock.
 *
 * <p>The processes, the program's own port and its keepalives each have a silence of their own.
 */
public final class StallRule {
  /** The limit in a group without {@code max-silence}. */
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

  private static final Duration AT_ONCE = Duration.ofMillis(1);

  /** SIGKILL takes a moment for a large process, or for one that is writing. */
  private static final int KILL_SAMPLES = 5;

  /** A shorter burst of work may be just one retry. */
  private static final int WORKING_SAMPLES = 3;

  /** A tracer such as strace stops a program too, but only for moments. */
  private static final int TRACED_SAMPLES = 3;

  /** What the samples show. */
  public enum Finding {
    NONE(""),
    /** This and the next one are no hangs. */
    TRACED("the program is left alone while a debugger stops it"),
    PARTLY_BLOCKED("a thread stays in one uninterruptible wait, while others go on"),
    STOPPED("the main process stays stopped"),
    BLOCKED("the main process stays in one uninterruptible wait"),
    NO_RESPONSE("the program has stopped responding to its check"),
    NO_KEEPALIVE("the program has sent no WATCHDOG=1 within max-silence"),
    /** An earlier instance has sent keepalives, but this one has yet to. */
    NO_FIRST_KEEPALIVE("the program has not sent its first WATCHDOG=1 in time"),
    TRIGGERED("the program has sent WATCHDOG=trigger"),
    UNKILLABLE("the program has not ended after SIGKILL");

    final String cause;

    Finding(String cause) {
      this.cause = cause;
    }

    public boolean isHang() {
      return this != NONE && this != TRACED && this != PARTLY_BLOCKED;
    }
  }

  /** What the checks of the program's own ports show. */
  public enum Port {
    /** There is no such check, or it gets an error response. */
    INCONCLUSIVE,
    PASSING,
    /** A port that has responded before gives no response. */
    SILENT,
    /** Like SILENT, and the user has asked not to wait for the limit. */
    DEAD
  }

  /**
   * The state of an instance at one moment.
   *
   * @param maxSilence zero if the group has none
   * @param allowance how long a start may take without progress
   */
  public record Sample(
      long nowNanos,
      Phase phase,
      Activity activity,
      Port port,
      Watchdog.Signs signs,
      Duration maxSilence,
      Duration allowance) {}

  private final Silence processes;
  private final Silence threads;
  private final Silence responses;
  private final Silence keepalives;
  private long keepaliveCount;
  private int workingSamples;
  private int killSamples;
  private long tracedSamples;
  private boolean progress;
  private Finding finding = Finding.NONE;

  public StallRule(long nowNanos) {
    processes = new Silence(nowNanos);
    threads = new Silence(nowNanos);
    responses = new Silence(nowNanos);
    keepalives = new Silence(nowNanos);
  }

  /** Records a sample. A hang lasts while the instance is being ended. */
  public Finding sample(Sample seen) {
    boolean working = seen.activity() == Activity.WORKING;
    workingSamples = working ? Math.min(workingSamples + 1, WORKING_SAMPLES) : 0;
    killSamples = seen.phase() == Phase.KILLING ? killSamples + 1 : 0;
    tracedSamples = seen.activity() == Activity.TRACED ? tracedSamples + 1 : 0;
    progress = workingSamples == WORKING_SAMPLES || seen.signs().isExtendedAt(seen.nowNanos());
    Finding next = find(seen);
    keepaliveCount = seen.signs().keepalives();
    if (!finding.isHang() || !isEnding(seen)) {
      finding = next;
    }
    return finding;
  }

  /**
   * Returns a time before the last sign of life, if the finding rests on the lack of such signs.
   */
  OptionalLong signAfterNanos() {
    return switch (finding) {
      case STOPPED, BLOCKED -> processes.signAfterNanos();
      case NO_KEEPALIVE -> keepalives.signAfterNanos();
      default -> OptionalLong.empty();
    };
  }

  /** Returns whether the instance computes, reads, or has asked for more time. */
  public boolean makesProgress() {
    return progress;
  }

  /** Returns whether the instance has outlived SIGKILL for several samples. */
  public boolean resistsKill() {
    return killSamples >= KILL_SAMPLES;
  }

  private Finding find(Sample seen) {
    Activity activity = seen.activity();
    Watchdog.Signs signs = seen.signs();
    boolean fed = signs.keepalives() != keepaliveCount;
    boolean stopped = activity == Activity.STOPPED;
    boolean blocked = activity == Activity.BLOCKED && seen.port() != Port.PASSING && !fed;
    boolean waiting = activity == Activity.BLOCKED || activity == Activity.PARTLY_BLOCKED;
    boolean dead = seen.port() == Port.DEAD;
    boolean silent = (dead || seen.port() == Port.SILENT) && seen.phase() == Phase.RUNNING;
    boolean first = signs.keepalives() == 0;
    boolean owed =
        signs.due() && !signs.stopping() && !isEnding(seen) && !seen.maxSilence().isZero();

    Duration limit = seen.maxSilence().isZero() ? DEFAULT_LIMIT : seen.maxSilence();
    // The program keeps to the timeout that it was told, even if the group's has been lowered.
    Duration keepaliveLimit =
        Collections.max(List.of(limit, signs.timeout(), first ? seen.allowance() : limit));
    boolean unmoved = lasts(processes, stopped || blocked, limit, seen);
    boolean partly = lasts(threads, waiting, limit, seen);
    boolean unanswered = lasts(responses, silent, dead ? AT_ONCE : limit, seen);
    boolean unfed = lasts(keepalives, owed && !fed && !(first && progress), keepaliveLimit, seen);

    if (resistsKill()) {
      return Finding.UNKILLABLE;
    } else if (signs.triggered()) {
      return Finding.TRIGGERED;
    } else if (unmoved) {
      return stopped ? Finding.STOPPED : Finding.BLOCKED;
    } else if (unfed) {
      return first ? Finding.NO_FIRST_KEEPALIVE : Finding.NO_KEEPALIVE;
    } else if (unanswered) {
      return Finding.NO_RESPONSE;
    } else if (tracedSamples >= TRACED_SAMPLES) {
      return Finding.TRACED;
    }
    return partly ? Finding.PARTLY_BLOCKED : Finding.NONE;
  }

  /** No silence counts under a debugger, or ends a long step that the program has announced. */
  private static boolean lasts(Silence silence, boolean silent, Duration limit, Sample seen) {
    boolean sign = !silent || seen.activity() == Activity.TRACED;
    return silence.sample(seen.nowNanos(), sign, limit) == Silence.State.EXCEEDED
        && (seen.activity() == Activity.STOPPED || !seen.signs().isExtendedAt(seen.nowNanos()));
  }

  private static boolean isEnding(Sample seen) {
    return seen.phase() == Phase.STOPPING || seen.phase() == Phase.KILLING;
  }
}
