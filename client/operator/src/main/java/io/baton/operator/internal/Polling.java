package io.baton.operator.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Paces one wait for a state that causes no events, and reports what it is waiting for. */
public final class Polling {
  private static final Duration FAST_PHASE = Duration.ofSeconds(10);
  private static final Duration FAST_INTERVAL = Duration.ofMillis(50);
  private static final Duration SLOW_INTERVAL = Duration.ofMillis(500);

  private final Deadline deadline;
  private final Consumer<String> progress;
  private final Deadline fastPhase = Deadline.in(FAST_PHASE);
  private final ReportSchedule reports = new ReportSchedule();

  public Polling(Duration timeout, Consumer<String> progress) {
    this.deadline = Deadline.in(timeout);
    this.progress = progress;
  }

  /** Returns empty during an outage of the coordinators, which tasks and requests outlast. */
  static <T> Optional<T> tryRead(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (CommandFailure failure) {
      if (!failure.isTransient()) {
        throw failure;
      }
      return Optional.empty();
    }
  }

  /** Sleeps until the next read is due. Returns false if the time is up. */
  public boolean pause(String awaited) {
    if (deadline.hasPassed()) {
      return false;
    }
    if (reports.takeIfDue()) {
      progress.accept("  waiting for " + awaited + deadline.timeoutSuffix());
    }
    deadline.sleep(fastPhase.hasPassed() ? SLOW_INTERVAL : FAST_INTERVAL);
    return true;
  }
}
