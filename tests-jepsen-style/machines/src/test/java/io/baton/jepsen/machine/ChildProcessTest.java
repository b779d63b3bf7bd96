package io.baton.jepsen.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ChildProcessTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final char STOPPED = 'T';
  private static final char SLEEPING = 'S';

  private final ChildProcess child =
      ChildProcess.start("sleeper", new ProcessBuilder("sleep", "300"));

  @AfterEach
  void killChild() {
    child.kill9();
  }

  @Test
  void staysStoppedUntilTheLastSuspensionIsReleased() throws InterruptedException {
    ProcessSuspension one = child.freeze();
    ProcessSuspension other = child.freeze();
    awaitState(STOPPED);

    one.release();
    one.release();
    assertThat(child.isFrozen()).isTrue();
    assertThat(state()).isEqualTo(STOPPED);

    other.release();
    awaitState(SLEEPING);
  }

  @Test
  void aSuspensionHasNoEffectAfterReleaseAll() throws InterruptedException {
    ProcessSuspension first = child.freeze();
    child.releaseAll();
    ProcessSuspension second = child.freeze();
    awaitState(STOPPED);

    first.release();

    assertThat(first.runWhileFrozen(() -> {})).isFalse();
    assertThat(second.runWhileFrozen(() -> {})).isTrue();
    assertThat(state()).isEqualTo(STOPPED);
  }

  @Test
  void starvationDoesNotResumeASuspendedProcess() throws InterruptedException {
    ProcessSuspension starving = child.starve();
    ProcessSuspension hold = child.freeze();
    awaitState(STOPPED);

    starving.release();

    assertThat(state()).isEqualTo(STOPPED);
    hold.release();
    awaitState(SLEEPING);
  }

  @Test
  void reportsTheExitStatus() {
    assertThat(child.exitCode()).isEmpty();

    child.kill9();

    assertThat(child.exitCode()).hasValue(128 + 9);
  }

  private void awaitState(char wanted) throws InterruptedException {
    Await.until("state " + wanted, TIMEOUT, () -> state() == wanted);
  }

  private char state() {
    try {
      String stat = Files.readString(Path.of("/proc", child.process().pid() + "", "stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException gone) {
      return '-';
    }
  }
}
