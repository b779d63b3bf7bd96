package io.baton.example;

import io.baton.agent.ReportableException;
import io.baton.agent.Resync;
import io.baton.agent.health.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Injects faults into a node, to demonstrate how the cluster reacts. Each fault is enabled by
 * creating a file in a directory. A real service has its own health check, work loop and data copy
 * in place of these.
 *
 * <ul>
 *   <li>{@code ill}: the health check fails, with the file's text as the reason
 *   <li>{@code stumble}: the health check fails once, and deletes the file
 *   <li>{@code hung}: the work loops hang
 *   <li>{@code slow-copy}: the data copy stalls halfway
 * </ul>
 */
record InjectedFaults(Path dir) {
  private static final int COPY_STEPS = 10;
  private static final long STEP_MILLIS = 20;
  private static final long POLL_MILLIS = 50;

  /** Returns a health check that fails while a fault is injected. Each run prints an event. */
  Check check() {
    return () -> {
      try {
        failIfInjected();
        EventOutput.print("looked", "well=true");
      } catch (IOException failure) {
        EventOutput.print("looked", "well=false");
        throw failure;
      }
    };
  }

  private void failIfInjected() throws IOException {
    if (Files.deleteIfExists(dir.resolve("stumble"))) {
      throw new IOException("stumbled");
    }
    if (Files.exists(dir.resolve("ill"))) {
      throw new ReportableException(Files.readString(dir.resolve("ill")).strip());
    }
  }

  /** Blocks while the {@code hung} file exists. Like a real hung loop, it ignores interrupts. */
  void hangIfInjected() {
    waitWhile("hung");
  }

  /** Simulates the data copy that brings a member up to date. */
  void copy(Resync.Progress progress) throws InterruptedException {
    EventOutput.print("copying", "steps=" + COPY_STEPS);
    for (int step = 1; step <= COPY_STEPS; step++) {
      TimeUnit.MILLISECONDS.sleep(STEP_MILLIS);
      progress.done((double) step / COPY_STEPS);
      if (step == COPY_STEPS / 2) {
        waitWhile("slow-copy");
      }
    }
    EventOutput.print("copied", "steps=" + COPY_STEPS);
  }

  private void waitWhile(String file) {
    while (Files.exists(dir.resolve(file))) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
  }
}
