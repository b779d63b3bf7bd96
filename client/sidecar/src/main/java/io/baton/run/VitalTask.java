package io.baton.run;

import java.util.function.Consumer;

/** A periodic task that reports its own failure, after which an executor would silently drop it. */
public record VitalTask(Runnable task, Consumer<String> onDefect) implements Runnable {
  @Override
  public void run() {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      onDefect.accept("unexpected error: " + e);
    }
  }
}
