package io.baton.coordinator.ui;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for API calls on the status page's own threads, with a timeout that is shorter than that of
 * the HTTP port.
 */
final class ApiTimeouts {
  static final long TIMEOUT_MILLIS = 5_000;

  private ApiTimeouts() {}

  /**
   * Waits for a call and returns its response.
   *
   * @throws StatusRuntimeException if the call failed or timed out
   */
  static <T> T await(CompletableFuture<T> response) {
    try {
      return response.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
    } catch (TimeoutException e) {
      throw Status.DEADLINE_EXCEEDED.withDescription("the request timed out").asRuntimeException();
    } catch (InterruptedException e) {
      throw shuttingDown();
    }
  }

  /** Rejects a request that arrived so long ago that its client may have given up on it. */
  static void requireFresh(long arrivedNanos) {
    if (System.nanoTime() - arrivedNanos > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS)) {
      throw HttpErrors.notExecuted("the request waited too long; nothing was done: try again");
    }
  }

  /** Sleeps for the given time, and cancels the request if the thread is interrupted. */
  static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      throw shuttingDown();
    }
  }

  private static StatusRuntimeException shuttingDown() {
    Thread.currentThread().interrupt();
    return Status.CANCELLED
        .withDescription("this coordinator is shutting down")
        .asRuntimeException();
  }
}
