package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.ErrorCode;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that survives coordinator failures. If its stream breaks or misses three heartbeats, the watch reopens it on another coordinator at the same position. This class blocks, and is not thread-safe.
 * @param <R> the response type, which is one batch
 */
abstract class WatchStream<R> {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration SILENCE = Duration.ofSeconds(3);

  /**
   * The minimum time to keep reconnecting after a stream has worked. It is longer than the usual request timeout, because such an outage is more likely to be temporary.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final CoordinatorSelector route;
  private final ChannelPool channels;
  private final Consumer<String> notices;
  private final Duration timeout;
  private Deadline contactBy;
  private @Nullable Deadline until;

  /**
   * Whether a batch has arrived since the last stream was lost.
   */
  private boolean alive;

  WatchStream(
      CoordinatorSelector route, ChannelPool channels, Consumer<String> notices, Duration timeout) {
    this.route = route;
    this.channels = channels;
    this.notices = notices;
    this.timeout = timeout;
    this.contactBy = Deadline.in(timeout);
  }

  /**
   * Opens a stream that continues where the previous one stopped.
   */
  abstract WatchCall<?, R> open(Endpoint endpoint, ChannelPool over);

  /**
   * Returns whether the sending coordinator lags behind what was already delivered. If so, the watch tries another one.
   */
  boolean isBehind(R batch) {
    return false;
  }

  /**
   * Processes a batch. Returns false to end the watch.
   */
  abstract boolean take(R batch);

  /**
   * Handles the error that the history at the current position has been compacted. An implementation either moves its position or throws {@link CommandFailure}.
   */
  abstract void compacted();

  /**
   * Describes where the watch continues, for example "resuming from revision 7".
   */
  abstract String resuming();

  /**
   * Describes what the user can do if no coordinator serves the watch.
   */
  abstract String advice();

  final void notice(String line) {
    notices.accept(line);
  }

  /**
   * Runs the watch.
   * @param end the deadline, or null for none
   * @return true if the consumer ended the watch, or false if the deadline passed
   */
  final boolean run(@Nullable Deadline end) {
    until = end;
    contactBy = Deadline.in(timeout);
    while (until == null || !until.passed()) {
      Endpoint endpoint = route.any();
      try (WatchCall<?, R> call = open(endpoint, channels)) {
        if (deliver(call)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Postpones the end of the running watch, unless it already ends later. */
  final void extendTo(Deadline end) {
    until = until == null ? null : until.orLater(end);
  }

  /**
   * Delivers the batches of one stream. Returns true if the consumer ended the watch, or false if the stream is unusable or the deadline passed.
   */
  private boolean deliver(WatchCall<?, R> call) {
    while (true) {
      Duration patience = until == null ? SILENCE : until.leftAtMost(SILENCE);
      WatchCall.Item<R> item = call.poll(patience);
      if (item instanceof WatchCall.Batch<R> batch) {
        if (isBehind(batch.response())) {
          lost(call.endpoint(), "it lags behind the revisions already received");
          return false;
        }
        contactBy = Deadline.in(timeout.compareTo(PATIENCE) > 0 ? timeout : PATIENCE);
        alive = true;
        if (!take(batch.response())) {
          return true;
        }
      } else if (until == null || !until.passed()) {
        ended(call.endpoint(), item instanceof WatchCall.End<R> end ? end.failure() : null);
        return false;
      } else {
        return false;
      }
    }
  }

  private void ended(Endpoint endpoint, @Nullable CallFailure why) {
    if (why != null && why.detail().getCode() == ErrorCode.ERROR_CODE_COMPACTED) {
      compacted();
      return;
    }
    if (why != null && !why.notTried() && !why.outcomeUnknown()) {
      throw why.toFailure();
    }
    lost(endpoint, why == null ? "no heartbeat for " + SILENCE.toSeconds() + " s" : why.message());
  }

  private void lost(Endpoint endpoint, String cause) {
    if (contactBy.passed()) {
      throw new CommandFailure(
          ExitCode.UNREACHABLE, "no coordinator can serve the watch (" + cause + "); " + advice());
    }
    if (alive) {
      notice("lost the watch on " + endpoint + " (" + cause + "); " + resuming());
    }
    alive = false;
    route.unreachable(endpoint);
    pause();
  }

  private void pause() {
    try {
      Thread.sleep(contactBy.leftAtMost(PAUSE).toMillis());
    } catch (InterruptedException interrupted) {
      throw ClusterClient.interrupted();
    }
  }
}
