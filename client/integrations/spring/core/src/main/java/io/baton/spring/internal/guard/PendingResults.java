package io.baton.spring.internal.guard;

import io.baton.spring.internal.AsyncMethods;
import java.lang.reflect.Method;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a guard in place until the work behind a method's result has ended. Startup refuses most
 * such methods, but not an {@code @Async} one that returns a future, and not one whose declared
 * type is too general to tell.
 */
final class PendingResults {
  private PendingResults() {}

  /**
   * Waits for a future, and returns any other result at once. A failure stays in the future.
   *
   * @throws IllegalStateException for a result whose work cannot be awaited, such as a publisher
   */
  static @Nullable Object await(Method method, @Nullable Object result) {
    if (result instanceof CompletionStage<?> stage) {
      CompletableFuture<Boolean> ended = new CompletableFuture<>();
      var _ = stage.whenComplete((value, failure) -> ended.complete(true));
      awaitEnd(ended);
    } else if (result instanceof Future<?> future) {
      awaitEnd(future);
    } else if (result != null
        && method.getReturnType() == Object.class
        && AsyncMethods.isDeferred(result.getClass())) {
      throw new IllegalStateException(
          method
              + " has returned a "
              + result.getClass().getName()
              + ", whose work would run outside the lease. Make it a blocking method");
    }
    return result;
  }

  /**
   * Ignores interrupts, because neither they nor a cancellation prove that the work has ended. The
   * agent then treats the method like any other that outlives its lease.
   */
  private static void awaitEnd(Future<?> future) {
    boolean interrupted = false;
    while (!future.isDone()) {
      try {
        future.get();
      } catch (InterruptedException e) {
        interrupted = true;
      } catch (ExecutionException | CancellationException failed) {
        break;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
