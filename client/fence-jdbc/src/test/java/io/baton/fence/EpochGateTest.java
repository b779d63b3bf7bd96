package io.baton.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class EpochGateTest {
  @TempDir Path directory;

  @Test
  void rejectsAnOlderEpochWithoutRunningItsWork() throws Exception {
    EpochGate gate = EpochGate.inMemory("valve");
    assertThat(gate.run(23, () -> "open")).isEqualTo("open");

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() ->
            gate.run(
                17,
                () -> {
                  throw new AssertionError("the gate admitted a superseded epoch");
                }));
    assertThat(gate.run(23, () -> "shut")).isEqualTo("shut");
  }

  @Test
  void aNewerEpochWaitsForTheWorkOfTheOlderEpoch() throws Exception {
    EpochGate gate = EpochGate.inMemory("valve");
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch mayReturn = new CountDownLatch(1);
    CompletableFuture<Long> older =
        CompletableFuture.supplyAsync(() ->
            runUnchecked(
                gate,
                17,
                () -> {
                  entered.countDown();
                  mayReturn.await();
                  return System.nanoTime();
                }));
    entered.await();
    CompletableFuture<Long> newer =
        CompletableFuture.supplyAsync(() -> runUnchecked(gate, 23, System::nanoTime));
    mayReturn.countDown();

    assertThat(newer.join()).isGreaterThan(older.join());
  }

  @Test
  void persistsTheNewestEpochInAFile() throws Exception {
    Path file = directory.resolve("epoch");
    assertThat(EpochGate.inFile("valve", file).run(23, () -> true)).isTrue();

    EpochGate reopened = EpochGate.inFile("valve", file);

    assertThat(reopened.newest()).isEqualTo(23);
    assertThatExceptionOfType(FencedException.class).isThrownBy(() -> reopened.run(17, () -> true));
  }

  @Test
  void reportsAFileThatDoesNotContainAnEpoch() throws Exception {
    Path file = Files.writeString(directory.resolve("epoch"), "hello");

    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(() -> EpochGate.inFile("valve", file))
        .withMessageContaining("epoch: 'hello' is not a valid epoch");
  }

  @Test
  void theEpochsOfARestoredClusterAreAcceptedEvenIfTheGateHasNoClock() throws Exception {
    long restored = (Instant.now().getEpochSecond() << 20) + (1L << 32);

    assertThat(EpochGate.inMemory("valve").run(restored, () -> true)).isTrue();
    assertThat(EpochGate.highestPossibleEpoch(Instant.EPOCH)).isGreaterThan(1_800_000_000L << 20);
  }

  @Test
  void anEpochThatTheVerifierRejectsIsNotStored() throws Exception {
    Path file = directory.resolve("epoch");
    EpochGate gate = EpochGate.inFile("valve", file).verifyWith(epoch -> epoch == 23);

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() -> gate.run(2300, () -> true))
        .withMessageContaining("verifier");

    assertThat(file).doesNotExist();
    assertThat(gate.run(23, () -> true)).isTrue();
  }

  @Test
  void aResetUndoesAWrongEpochDurably() throws Exception {
    Path file = directory.resolve("epoch");
    EpochGate gate = EpochGate.inFile("valve", file);
    assertThat(gate.run(2300, () -> true)).isTrue();

    gate.reset(23);

    assertThat(gate.run(23, () -> true)).isTrue();
    assertThat(EpochGate.inFile("valve", file).newest()).isEqualTo(23);
  }

  /** Like Windows, Jimfs cannot open a directory. */
  @Test
  void theEpochIsStoredOnWindows() throws Exception {
    try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
      Path file = windows.getPath("C:\\epoch");

      assertThat(EpochGate.inFile("valve", file).run(23, () -> true)).isTrue();

      assertThat(EpochGate.inFile("valve", file).newest()).isEqualTo(23);
    }
  }

  private static long runUnchecked(EpochGate gate, long epoch, Callable<Long> work) {
    try {
      return gate.run(epoch, work);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void storesTheEpochInTheTargetOfASymbolicLink() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("target"));
    new EpochFile(link).write(7);
    assertThat(directory.resolve("target")).hasContent("7");
  }
}
