package io.baton.coordinator.ui;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the API, on the page's own threads, and for less than the HTTP port does. */
final class ApiTimeouts {
  static final long MILLIS = 5_000;

  private ApiTimeouts() {}

  /**
   * The answer.
   *
   * @throws StatusRuntimeException the call failed, or took too long
   */
  static <T> T await(CompletableFuture<T> answer) {
    try {
      return answer.get(MILLIS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException();
    } catch (TimeoutException e) {
      throw Status.DEADLINE_EXCEEDED.withDescription("no answer in time").asRuntimeException();
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  /** Throws for a request that arrived so long ago that its visitor may have given it up. */
  static void requireFresh(long arrivedNanos) {
    if (System.nanoTime() - arrivedNanos > TimeUnit.MILLISECONDS.toNanos(MILLIS)) {
      throw Status.UNAVAILABLE
          .withDescription("it had to wait too long; nothing was done: try again")
          .asRuntimeException();
    }
  }

  /** Lets a moment pass. */
  static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  private static StatusRuntimeException stopping() {
    Thread.currentThread().interrupt();
    return Status.CANCELLED.withDescription("this coordinator stops").asRuntimeException();
  }
}
