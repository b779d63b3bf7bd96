package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class IsolatedClassLoaderTest {
  @Test
  void aThreadThatFailsAfterTheLoaderIsClosedDoesNotReachTheDefaultHandler() throws Exception {
    Error failure = new NoClassDefFoundError("the class loader is closed");
    Runnable failing =
        () -> {
          throw failure;
        };
    Thread leftover;
    try (IsolatedClassLoader loader = new IsolatedClassLoader()) {
      leftover = loader.call(() -> new Thread(failing));
    }

    List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    Thread.UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> uncaught.add(error));
    try {
      leftover.start();
      leftover.join();
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(previous);
    }

    assertThat(uncaught).doesNotContain(failure);
  }
}
