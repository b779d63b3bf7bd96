package io.baton.coordinator.raft.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedRunnable;
import org.junit.jupiter.api.Test;

final class PolledTimeoutsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final PolledTimeouts timeouts = new PolledTimeouts(nanos::get);
  private final List<String> events = new ArrayList<>();

  private void add(CheckedRunnable<IOException> task) {
    timeouts.onTimeout(TimeDuration.ONE_MILLISECOND, task, error -> events.add("failed"));
  }

  @Test
  void runsOnlyTheDueTasksEvenIfOneFails() {
    add(
        () -> {
          throw new IOException();
        });
    add(() -> events.add("due"));
    nanos.set(1);
    add(() -> events.add("not due"));

    nanos.set(1_000_000);
    timeouts.runDue();

    assertThat(events).containsExactly("failed", "due");
    assertThat(timeouts.getTaskCount()).isEqualTo(1);
  }
}
