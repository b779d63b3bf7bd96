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
  void aRejectedTaskRunsBeforeTheNextOne() {
    AtomicBoolean exhausted = new AtomicBoolean(true);
    List<String> ran = new ArrayList<>();
    try (AsyncLog log = new AsyncLog(Thread::new)) {
      SerialExecutor executor =
          new SerialExecutor(
              task -> {
                if (exhausted.get()) {
                  throw new OutOfMemoryError("unable to create native thread");
                }
                task.run();
              },
              log);
      executor.execute(() -> ran.add("first"));
      assertThat(executor.retry()).isFalse();
      exhausted.set(false);
      executor.execute(() -> ran.add("second"));
      assertThat(executor.retry()).isTrue();
    }
    assertThat(ran).containsExactly("first", "second");
  }

  @Test
  void theCallerRunsOnlyQuickTasksAndKeepsTheOrder() {
    List<Runnable> pool = new ArrayList<>();
    List<String> ran = new ArrayList<>();
    try (AsyncLog log = new AsyncLog(Thread::new)) {
      SerialExecutor executor = new SerialExecutor(pool::add, log);
      executor.addQuick(() -> ran.add("quick"));
      assertThat(executor.retry()).isTrue();
      executor.runQuickTasks();
      assertThat(ran).containsExactly("quick");
      assertThat(pool).isEmpty();

      executor.execute(() -> ran.add("slow"));
      executor.addQuick(() -> ran.add("behind it"));
      executor.runQuickTasks();
      assertThat(ran).containsExactly("quick");
      pool.remove(0).run();
    }
    assertThat(ran).containsExactly("quick", "slow", "behind it");
  }
}
