package io.baton.agent.internal.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.runtime.ManualThreads;
import io.baton.agent.internal.runtime.ManualThreads.Behavior;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests which thread runs a callback: one of either pool, or the thread that finds the call
 * stranded.
 */
class CallbackDispatcherTest {
  private final ManualThreads callbacks = new ManualThreads();
  private final ManualThreads urgent = new ManualThreads();
  private final CallbackDispatcher dispatcher = new CallbackDispatcher(callbacks, urgent);
  private final List<String> ran = new ArrayList<>();

  private CallbackRun submit(boolean isUrgent) {
    CallbackRun call =
        new CallbackRun(
            () -> {
              ran.add("call");
              return CompletableFuture.completedStage(null);
            },
            () -> isUrgent,
            error -> {});
    dispatcher.submit(call);
    return call;
  }

  private long dispatchAt(long millis) {
    return dispatcher.dispatch(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void anUrgentCallThatIsNotStartedInTimeIsStranded() {
    CallbackRun call = submit(true);
    long due = dispatchAt(0);
    assertThat(dispatcher.strandedCall(due - 1)).isNull();
    assertThat(dispatcher.strandedCall(due)).isSameAs(call);
    call.run();
    assertThat(urgent.runAll()).isTrue();
    assertThat(ran).as("only once").containsExactly("call");
  }

  @Test
  void anUrgentCallThatIsRejectedIsStranded() {
    urgent.behavior(Behavior.REJECTING);
    CallbackRun call = submit(true);
    dispatchAt(0);
    assertThat(dispatcher.strandedCall(0)).isSameAs(call);
  }

  @Test
  void aNonUrgentCallIsResubmitted() {
    callbacks.behavior(Behavior.EXHAUSTED);
    submit(false);
    assertThat(dispatchAt(0)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
    assertThat(dispatcher.strandedCall(TimeUnit.SECONDS.toNanos(10))).isNull();
    callbacks.behavior(Behavior.NORMAL);
    dispatchAt(10);
    callbacks.runAll();
    assertThat(ran).containsExactly("call");
  }
}
