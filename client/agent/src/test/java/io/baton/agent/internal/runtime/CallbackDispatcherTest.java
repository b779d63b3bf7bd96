package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.runtime.ManualThreads.Mood;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests which thread runs a callback: a callback thread, a spare thread, or the thread that finds
 * the call stranded.
 */
class CallbackDispatcherTest {
  private final ManualThreads callbacks = new ManualThreads();
  private final ManualThreads spare = new ManualThreads();
  private final CallbackDispatcher starter = new CallbackDispatcher(callbacks, spare);
  private final List<String> ran = new ArrayList<>();

  private CallbackRun begin(boolean urgent) {
    CallbackRun call =
        new CallbackRun(
            () -> {
              ran.add("call");
              return CompletableFuture.completedStage(null);
            },
            () -> urgent,
            error -> {});
    starter.begin(call, 0);
    return call;
  }

  private long look(long millis) {
    return starter.look(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void anUrgentCallWaitsNoLongerThanAMomentForItsThread() {
    callbacks.mood(Mood.STUCK);
    begin(true);
    assertThat(look(0)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
    assertThat(spare.runAll()).isFalse();
    look(100);
    assertThat(spare.runAll()).isTrue();
    callbacks.mood(Mood.NORMAL);
    callbacks.runAll();
    assertThat(ran).as("only once").containsExactly("call");
  }

  @Test
  void whatNobodyTakesIsStranded() {
    callbacks.mood(Mood.EXHAUSTED);
    spare.mood(Mood.REJECTING);
    CallbackRun call = begin(true);
    look(0);
    assertThat(starter.stranded(0)).isSameAs(call);
  }

  @Test
  void whatMayWaitIsOfferedAgain() {
    callbacks.mood(Mood.EXHAUSTED);
    begin(false);
    assertThat(look(0)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
    assertThat(starter.stranded(TimeUnit.SECONDS.toNanos(10))).isNull();
    callbacks.mood(Mood.NORMAL);
    look(10);
    callbacks.runAll();
    assertThat(ran).containsExactly("call");
  }
}
