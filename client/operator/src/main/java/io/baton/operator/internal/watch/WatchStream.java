package io.baton.operator.internal.watch;

import io.baton.connection.internal.AddressSelector;
import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CallFailure;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.ErrorCode;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that survives coordinator failures. If its stream breaks or misses three heartbeats, the
 * watch reopens it on another coordinator at the same position. This class blocks, and is not
 * thread-safe.
 *
 * @param <R> the response type, which is one batch
 */
public abstract class WatchStream<R> {
  private static final Duration RECONNECT_DELAY = Duration.ofMillis(100);
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The minimum time to keep reconnecting after a stream has worked. It is longer than the usual
   * request timeout, because such an outage is more likely to be temporary.
   */
  private static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(1);

  private final AddressSelector selector;
  private final ConnectionPool channels;
  private final Consumer<String> notices;
  private final Duration timeout;
  private Deadline reconnectDeadline;

  /** Whether a batch has arrived since the last stream was lost. */
  private boolean receivedSinceLoss;

  WatchStream(
      AddressSelector selector,
      ConnectionPool channels,
      Consumer<String> notices,
      Duration timeout) {
    this.selector = selector;
    this.channels = channels;
    this.notices = notices;
    this.timeout = timeout;
    this.reconnectDeadline = Deadline.in(timeout);
  }

  /** Opens a stream that continues where the previous one stopped. */
  abstract WatchCall<?, R> open(HostPort endpoint, ManagedChannel channel);

  /**
   * Returns whether the sending coordinator lags behind what was already delivered. If so, the
   * watch tries another one.
   */
  boolean isBehind(R batch) {
    return false;
  }

  /** Processes a batch. Returns false to end the watch. */
  abstract boolean onBatch(R batch);

  /**
   * Handles the error that the history at the current position has been compacted. An
   * implementation either moves its position or throws {@link CommandFailure}.
   */
  abstract void onCompacted();

  /** Describes where the watch continues, for example "resuming from revision 7". */
  abstract String describeResume();

  /** Describes what the user can do if no coordinator serves the watch. */
  abstract String retryAdvice();

  final void notice(String line) {
    notices.accept(line);
  }

  /** Runs the watch until the consumer ends it. */
  final void run() {
    reconnectDeadline = Deadline.in(timeout);
    while (true) {
      HostPort endpoint = HostPort.parse(selector.any());
      try (WatchCall<?, R> call = open(endpoint, ClusterClient.channel(channels, endpoint))) {
        if (deliver(call)) {
          return;
        }
      }
    }
  }

  /**
   * Delivers the batches of one stream. Returns true if the consumer ended the watch, or false if
   * the stream is unusable.
   */
  private boolean deliver(WatchCall<?, R> call) {
    while (true) {
      WatchCall.Item<R> item = call.poll(HEARTBEAT_TIMEOUT);
      if (item instanceof WatchCall.Batch<R> batch) {
        if (isBehind(batch.response())) {
          onStreamLost(call.endpoint(), "it lags behind the revisions already received");
          return false;
        }
        reconnectDeadline =
            Deadline.in(timeout.compareTo(RECONNECT_TIMEOUT) > 0 ? timeout : RECONNECT_TIMEOUT);
        receivedSinceLoss = true;
        if (!onBatch(batch.response())) {
          return true;
        }
      } else {
        onStreamEnded(call.endpoint(), item instanceof WatchCall.End<R> end ? end.failure() : null);
        return false;
      }
    }
  }

  private void onStreamEnded(HostPort endpoint, @Nullable CallFailure failure) {
    if (failure != null && failure.detail().getCode() == ErrorCode.ERROR_CODE_COMPACTED) {
      onCompacted();
      return;
    }
    if (failure != null && !failure.wasNotExecuted() && !failure.isOutcomeUnknown()) {
      throw failure.toFailure();
    }
    onStreamLost(
        endpoint,
        failure == null
            ? "no heartbeat for " + HEARTBEAT_TIMEOUT.toSeconds() + " s"
            : failure.message());
  }

  private void onStreamLost(HostPort endpoint, String cause) {
    if (reconnectDeadline.hasPassed()) {
      throw new CommandFailure(
          ExitCode.UNREACHABLE,
          "no coordinator can serve the watch (" + cause + "); " + retryAdvice());
    }
    if (receivedSinceLoss) {
      notice("lost the watch on " + endpoint + " (" + cause + "); " + describeResume());
    }
    receivedSinceLoss = false;
    selector.onFailure(endpoint.toString());
    channels.reconnect(endpoint.toString(), 0);
    reconnectDeadline.sleep(RECONNECT_DELAY);
  }
}
