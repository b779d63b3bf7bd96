package io.baton.coordinator.state.spec;

import java.util.List;

/**
 * A health check that each member of a group runs periodically. The state machine only passes
 * checks on to agents, and never runs or interprets them.
 *
 * @param target what to check: the URL and its {@code HttpOptions} for HTTP; host:port for TCP;
 *     host:port and an optional service name for GRPC; the path for DISK; the command and its
 *     arguments for COMMAND
 * @param minFreeBytes the minimum free space for DISK, and 0 for other kinds
 * @param intervalMillis the time from the end of one run to the start of the next
 * @param timeoutMillis the timeout of one run
 * @param rise the number of consecutive successes after which the check is healthy
 * @param fall the number of consecutive failures after which the check is unhealthy
 */
public record GroupCheck(
    String name,
    Kind kind,
    List<String> target,
    long minFreeBytes,
    long intervalMillis,
    long timeoutMillis,
    int rise,
    int fall) {
  /** The default time between two runs. */
  public static final long DEFAULT_INTERVAL_MILLIS = 2_000;

  /** The default timeout of one run. */
  public static final long DEFAULT_TIMEOUT_MILLIS = 1_000;

  /** The default number of consecutive successes after which a check is healthy. */
  public static final int DEFAULT_RISE = 1;

  /** The default number of consecutive failures after which a check is unhealthy. */
  public static final int DEFAULT_FALL = 3;

  public GroupCheck {
    target = List.copyOf(target);
  }

  /** Returns whether this is an HTTP check with more than a URL, which 0.6.0 does not know. */
  public boolean hasHttpOptions() {
    return kind == Kind.HTTP && target.size() > 1;
  }

  /** The type of a health check. */
  public enum Kind {
    HTTP,
    TCP,
    GRPC,
    DISK,
    COMMAND
  }
}
