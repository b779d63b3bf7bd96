package io.baton.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Resync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectedFaultsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @TempDir private Path dir;
  private InjectedFaults faults;

  @BeforeEach
  void start() {
    faults = new InjectedFaults(dir);
  }

  @Test
  void theHealthCheckPassesWithoutInjectedFaults() {
    assertThatCode(faults.check()::run).doesNotThrowAnyException();
  }

  @Test
  void aPersistentFaultFailsEveryCheckWithItsReason() throws Exception {
    Files.writeString(dir.resolve("ill"), "the disk is full\n");

    assertThatThrownBy(faults.check()::run).hasMessage("the disk is full");
    assertThatThrownBy(faults.check()::run).hasMessage("the disk is full");
  }

  @Test
  void aTransientFaultFailsOneCheck() throws Exception {
    Files.createFile(dir.resolve("stumble"));

    assertThatThrownBy(faults.check()::run).isInstanceOf(IOException.class);
    assertThatCode(faults.check()::run).doesNotThrowAnyException();
  }

  @Test
  void aHungLoopResumesWhenTheFileIsDeleted() throws Exception {
    faults.hangIfInjected();
    Files.createFile(dir.resolve("hung"));

    Thread loop = new Thread(faults::hangIfInjected);
    loop.start();
    await().atMost(TIMEOUT).until(() -> loop.getState() == Thread.State.TIMED_WAITING);
    Files.delete(dir.resolve("hung"));

    await().atMost(TIMEOUT).until(() -> loop.getState() == Thread.State.TERMINATED);
  }

  @Test
  void aSlowCopyPausesHalfwayUntilTheFileIsDeleted() throws Exception {
    Files.createFile(dir.resolve("slow-copy"));
    RecordingProgress progress = new RecordingProgress();

    CompletableFuture<Void> copy = CompletableFuture.runAsync(() -> copy(progress));
    await().atMost(TIMEOUT).until(() -> progress.done == 0.5);
    assertThat(copy).isNotDone();
    Files.delete(dir.resolve("slow-copy"));

    await().atMost(TIMEOUT).until(copy::isDone);
    assertThat(progress.done).isEqualTo(1.0);
  }

  private void copy(Resync.Progress progress) {
    try {
      faults.copy(progress);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static final class RecordingProgress implements Resync.Progress {
    private volatile double done;

    @Override
    public void done(double fraction) {
      done = fraction;
    }

    @Override
    public void position(long position) {
      throw new UnsupportedOperationException("the copy does not report a position");
    }
  }
}
