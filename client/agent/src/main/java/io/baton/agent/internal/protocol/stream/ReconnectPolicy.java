package io.baton.agent.internal.protocol.stream;

import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Computes the delay before a new stream is opened. Retries are quick for about as long as a leader
 * change takes. After that they back off exponentially with full jitter, but never so far that the
 * delay would cost a lease or a session.
 */
public final class ReconnectPolicy {
  private static final int QUICK_ATTEMPTS = 10;
  private static final int REPORT_AFTER_ATTEMPTS = 4;

  /**
   * The reporting threshold while coordinators do respond. A leader change or a cluster start may
   * take this many attempts.
   */
  private static final int REPORT_AFTER_REDIRECTS = 20;

  private static final long MIN_DELAY = 50 * NanoTimes.MILLI;
  private static final long MAX_QUICK_DELAY = 100 * NanoTimes.MILLI;
  private static final long MAX_DELAY = 5 * NanoTimes.SECOND;

  /** The time without an overload after which the overload backoff resets. */
  private static final long OVERLOAD_RESET_AFTER = 60 * NanoTimes.SECOND;

  /** The most valuable thing that a late reconnection would cost. It caps the delay. */
  public enum LossAtRisk {
    LEASE(250 * NanoTimes.MILLI),
    /** A session, for which a new leader allows only a short grace period (protocol rule 9). */
    SESSION(500 * NanoTimes.MILLI),
    NOTHING(MAX_DELAY);

    private final long maxDelay;

    LossAtRisk(long maxDelay) {
      this.maxDelay = maxDelay;
    }
  }

  /** What made an attempt fail. */
  enum FailureKind {
    UNREACHABLE,
    /** The attempt reached a coordinator that is not the leader. */
    REDIRECTED,
    TLS,
    READ_ONLY,
    /** A coordinator is overloaded, or denies access. The problem's code has the details. */
    REJECTED;

    /** Returns whether the cause says no more than that some coordinator is missing. */
    boolean isOutage() {
      return this == UNREACHABLE || this == REDIRECTED;
    }
  }

  private record Failure(ProblemCode code, FailureKind cause) {}

  private final RandomGenerator random;
  private int failures;
  private int overloads;
  private long overloadedAt = NanoTimes.DISTANT_PAST;
  private boolean problemOpen;
  private @Nullable Failure reported;
  private final Map<Failure, Integer> otherFailures = new HashMap<>();
  private final Set<FailureKind> reportedKinds = EnumSet.noneOf(FailureKind.class);

  ReconnectPolicy(RandomGenerator random) {
    this.random = random;
  }

  /** Returns the delay before the next attempt, which is 0 after a stream that had worked. */
  long nextDelay(LossAtRisk stake) {
    int attempt = failures++;
    if (attempt == 0) {
      return 0;
    }
    if (attempt <= QUICK_ATTEMPTS) {
      return randomBetween(MIN_DELAY, MAX_QUICK_DELAY);
    }
    long limit = MAX_QUICK_DELAY << Math.min(attempt - QUICK_ATTEMPTS, 6);
    return randomBetween(MIN_DELAY, Math.min(limit, stake.maxDelay));
  }

  /**
   * Returns the delay after a coordinator closed a stream because of overload. The delay grows even
   * if the stream had worked until then, because the next stream may cause the same load.
   */
  long delayAfterOverload(long now, LossAtRisk stake) {
    boolean reset =
        overloadedAt == NanoTimes.DISTANT_PAST || now - overloadedAt > OVERLOAD_RESET_AFTER;
    overloads = reset ? 1 : overloads + 1;
    overloadedAt = now;
    failures = overloads;
    long limit = Math.min(MAX_QUICK_DELAY << Math.min(overloads, 6), stake.maxDelay);
    return randomBetween(limit / 2, limit);
  }

  /** Returns the delay after a rejection that needs an operator's intervention. */
  long delayAfterRejection() {
    failures++;
    problemOpen = true;
    return randomBetween(MAX_DELAY / 2, MAX_DELAY);
  }

  /**
   * Allows a few quick attempts again, however long the outage was, because a new leader has been
   * announced and may not be ready yet.
   */
  void onNewLeader() {
    failures = Math.min(failures, REPORT_AFTER_ATTEMPTS);
  }

  /** Returns a short random delay, for reconnections that many agents make at the same time. */
  long shortJitter() {
    return randomBetween(0, MAX_QUICK_DELAY);
  }

  /**
   * Returns true when enough attempts have failed to report a problem, and again if a problem of
   * another kind has replaced it. The recovery is reported only if the problem was.
   */
  boolean shouldReport(ProblemCode code, FailureKind cause) {
    Failure failure = new Failure(code, cause);
    boolean due =
        reported == null
            ? failures
                >= (cause == FailureKind.REDIRECTED
                    ? REPORT_AFTER_REDIRECTS
                    : REPORT_AFTER_ATTEMPTS)
            : replaces(reported, failure);
    if (due) {
      reported = failure;
      reportedKinds.add(cause);
      otherFailures.clear();
      problemOpen = true;
    }
    return due;
  }

  /**
   * Counts a failure. Coordinators that fail in different ways alternate, so each cause is reported
   * once. After that, a failure replaces the reported one only if that one has stopped occurring.
   */
  private boolean replaces(Failure current, Failure failure) {
    FailureKind cause = failure.cause();
    if (failure.equals(current)) {
      otherFailures.keySet().removeIf(other -> !isNews(other, current));
      return false;
    }
    return otherFailures.merge(failure, 1, Integer::sum)
        >= (cause.isOutage() || !isNews(failure, current)
            ? REPORT_AFTER_REDIRECTS
            : REPORT_AFTER_ATTEMPTS);
  }

  /** A rejection prevails over an outage, because some coordinators may just be down. */
  private boolean isNews(Failure failure, Failure current) {
    return failure.cause().isOutage() == current.cause().isOutage()
        ? !reportedKinds.contains(failure.cause())
        : current.cause().isOutage();
  }

  /** Records that a stream works, and returns whether that resolves a reported problem. */
  boolean onSuccess() {
    boolean resolved = problemOpen;
    failures = 0;
    problemOpen = false;
    reported = null;
    reportedKinds.clear();
    return resolved;
  }

  private long randomBetween(long from, long to) {
    return from + (long) (random.nextDouble() * (to - from));
  }
}
