package io.baton.agent.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.runtime.ManualThreads;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreadPerTaskExecutorTest {
  @Test
  void usesASpareThreadIfNoThreadCanBeStarted() {
    ManualThreads spare = new ManualThreads();
    ThreadPerTaskExecutor threads =
        new ThreadPerTaskExecutor(
            task -> {
              throw new OutOfMemoryError("unable to create native thread");
            },
            spare);
    List<String> ran = new ArrayList<>();
    threads.execute(() -> ran.add("emergency hook"));
    spare.runAll();
    assertThat(ran).containsExactly("emergency hook");
  }
}
