package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests that the result of a callback is delivered exactly once, whatever the listener does. */
class CallbackRunTest {
  private final List<String> told = new ArrayList<>();

  private List<String> run(CallbackRun.Call call) {
    new CallbackRun(call, () -> true, error -> told.add(String.valueOf(error))).run();
    return told;
  }

  @Test
  void whoCouldNotBeToldIsToldAgain() {
    CallbackRun.Call call = () -> CompletableFuture.completedStage(null);
    new CallbackRun(
            call,
            () -> true,
            error -> {
              told.add(String.valueOf(error));
              if (told.size() < 3) {
                throw new OutOfMemoryError("Java heap space");
              }
            })
        .run();
    assertThat(told).containsExactly("null", "null", "null");
  }

  @Test
  void aStageThatThereIsNoMemoryToWaitForIsWaitedForAllTheSame() {
    CompletableFuture<Void> stopping =
        new CompletableFuture<>() {
          private int looks;

          @Override
          public CompletableFuture<Void> whenComplete(
              BiConsumer<? super Void, ? super Throwable> action) {
            looks++;
            if (looks < 3) {
              throw new OutOfMemoryError("Java heap space");
            }
            return super.whenComplete(action);
          }
        };
    assertThat(run(() -> stopping)).isEmpty();
    stopping.complete(null);
    assertThat(told).containsExactly("null");
  }

  @Test
  void aReturnIsToldWithoutAnError() {
    assertThat(run(() -> CompletableFuture.completedStage("done"))).containsExactly("null");
  }

  @Test
  @SuppressWarnings("NullAway") // a user's listener may return null
  void noStageIsAnError() {
    assertThat(run(() -> null))
        .singleElement()
        .asString()
        .contains("returned null instead of a CompletionStage");
  }

  @Test
  void aStageThatTellsAndThenThrowsIsToldOnce() {
    CompletionStage<Void> broken =
        new CompletableFuture<>() {
          @Override
          public CompletableFuture<Void> whenComplete(
              BiConsumer<? super Void, ? super Throwable> action) {
            action.accept(null, new IllegalStateException("first"));
            throw new IllegalStateException("second");
          }
        };
    assertThat(run(() -> broken)).singleElement().asString().contains("first");
  }

  @Test
  void anErrorThatCannotDescribeItselfIsToldByItsClass() {
    assertThat(
            run(
                () -> {
                  throw new Unspeakable();
                }))
        .containsExactly(Unspeakable.class.getName());
  }

  private static final class Unspeakable extends RuntimeException {
    @Override
    public String getMessage() {
      throw new IllegalStateException("no text");
    }
  }
}
