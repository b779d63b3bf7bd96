package io.baton.agent.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Tests that a {@code SerialExecutor} recovers after its pool was temporarily unable to start a
 * thread.
 */
class SerialExecutorTest {
  @Test
  void aTaskThatWasRefusedAThreadRunsBeforeTheNextOne() {
    AtomicBoolean exhausted = new AtomicBoolean(true);
    List<String> ran = new ArrayList<>();
    try (AsyncLog log = new AsyncLog(Thread::new)) {
      SerialExecutor lane =
          new SerialExecutor(
              task -> {
                if (exhausted.get()) {
                  throw new OutOfMemoryError("unable to create native thread");
                }
                task.run();
              },
              log);
      lane.execute(() -> ran.add("first"));
      assertThat(lane.retry()).isFalse();
      exhausted.set(false);
      lane.execute(() -> ran.add("second"));
      assertThat(lane.retry()).isTrue();
    }
    assertThat(ran).containsExactly("first", "second");
  }
}
