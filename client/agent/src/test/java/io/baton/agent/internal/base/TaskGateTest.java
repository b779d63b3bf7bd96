package io.baton.agent.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Lease;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an interrupt reaches the intended task when tasks are nested on one thread. */
@Timeout(60)
final class TaskGateTest {
  /** A lease that never expires. */
  private record Slot(String group, int slot) implements Lease {
    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public void assertValid() {}

    @Override
    public void assertHeld() {}

    @Override
    public boolean isValid() {
      return true;
    }

    @Override
    public boolean isHeld() {
      return true;
    }

    @Override
    public Duration remaining() {
      return Duration.ofDays(1);
    }
  }

  private final TaskGate gate = new TaskGate();

  @AfterEach
  void clear() {
    Thread.interrupted();
  }

  private static TaskGate.Task enter(TaskGate gate, Lease lease) {
    return Objects.requireNonNull(gate.enter(lease, false));
  }

  /**
   * Interrupts the task of a lease indirectly, by interrupting an {@code onPassive} thread that
   * waits for the task.
   */
  private static void interruptTaskOf(TaskGate gate, Lease ended) {
    Thread onPassive = new Thread(() -> gate.awaitExit(ended));
    onPassive.setDaemon(true);
    onPassive.start();
    onPassive.interrupt();
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
  }

  @Test
  void interruptingAnInnerTaskDoesNotAffectTheOuterTask() {
    Lease held = new Slot("g", 0);
    Lease ended = new Slot("g", 1);
    TaskGate.Task outer = enter(gate, held);
    TaskGate.Task inner = enter(gate, ended);
    interruptTaskOf(gate, ended);
    assertThat(gate.exit(inner)).isTrue();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
    assertThat(gate.exit(outer)).isFalse();
  }

  @Test
  void anOuterTaskKeepsItsInterruptWhenAnInnerTaskOfAnotherGroupExits() {
    TaskGate others = new TaskGate();
    Lease a = new Slot("a", 0);
    Lease b = new Slot("b", 0);
    TaskGate.Task outer = enter(gate, a);
    TaskGate.Task inner = enter(others, b);
    interruptTaskOf(gate, a);
    Thread.interrupted();
    interruptTaskOf(others, b);
    assertThat(others.exit(inner)).isTrue();
    assertThat(Thread.currentThread().isInterrupted()).isTrue();
    assertThat(gate.exit(outer)).isTrue();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }
}
