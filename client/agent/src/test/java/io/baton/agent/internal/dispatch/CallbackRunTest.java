package io.baton.agent.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ReportableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests that the result of a callback is delivered exactly once, whatever the listener does. */
class CallbackRunTest {
  private final List<String> results = new ArrayList<>();

  private List<String> run(CallbackRun.Call call) {
    new CallbackRun(call, () -> true, error -> results.add(String.valueOf(error))).run();
    return results;
  }

  @Test
  void retriesAFailedDeliveryOfTheResult() {
    CallbackRun.Call call = () -> CompletableFuture.completedStage(null);
    new CallbackRun(
            call,
            () -> true,
            error -> {
              results.add(String.valueOf(error));
              if (results.size() < 3) {
                throw new OutOfMemoryError("Java heap space");
              }
            })
        .run();
    assertThat(results).containsExactly("null", "null", "null");
  }

  @Test
  void retriesWaitingForAStageAfterAnOutOfMemoryError() {
    CompletableFuture<Void> stopping =
        new CompletableFuture<>() {
          private int attempts;

          @Override
          public CompletableFuture<Void> whenComplete(
              BiConsumer<? super Void, ? super Throwable> action) {
            attempts++;
            if (attempts < 3) {
              throw new OutOfMemoryError("Java heap space");
            }
            return super.whenComplete(action);
          }
        };
    assertThat(run(() -> stopping)).isEmpty();
    stopping.complete(null);
    assertThat(results).containsExactly("null");
  }

  @Test
  void aNormalReturnIsDeliveredWithoutAnError() {
    assertThat(run(() -> CompletableFuture.completedStage("done"))).containsExactly("null");
  }

  @Test
  @SuppressWarnings("NullAway") // a user's listener may return null
  void aNullStageIsAnError() {
    assertThat(run(() -> null))
        .singleElement()
        .asString()
        .startsWith("java.lang.NullPointerException at ");
  }

  @Test
  void aStageThatCompletesAndThenThrowsIsDeliveredOnce() {
    CompletionStage<Void> broken =
        new CompletableFuture<>() {
          @Override
          public CompletableFuture<Void> whenComplete(
              BiConsumer<? super Void, ? super Throwable> action) {
            action.accept(null, new ReportableException("first"));
            throw new IllegalStateException("second");
          }
        };
    assertThat(run(() -> broken)).singleElement().asString().contains("first");
  }

  @Test
  void anExceptionWhoseGetMessageThrowsIsDescribedByItsClass() {
    assertThat(
            run(() -> {
              throw new BrokenMessageException();
            }))
        .singleElement()
        .asString()
        .startsWith(BrokenMessageException.class.getName());
  }

  private static final class BrokenMessageException extends RuntimeException {
    @Override
    public String getMessage() {
      throw new IllegalStateException("no text");
    }
  }
}
