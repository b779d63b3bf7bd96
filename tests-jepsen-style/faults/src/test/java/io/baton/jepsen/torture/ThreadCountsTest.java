package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ThreadCountsTest {
  private static final long PID = 16;

  private final ThreadCounts threadCounts = new ThreadCounts();

  /**
   * Regression test for torture seed 557306617, storm 57, in which a new coordinator briefly used
   * many threads while it caught up with the log.
   */
  @Test
  void aBurstOfThreadsIsNotALeak() {
    assertThat(isLeak(true, 0)).isFalse();
    assertThat(isLeak(true, 24)).isFalse();
    assertThat(isLeak(false, 70)).isFalse();
    assertThat(isLeak(true, 300)).isFalse();
  }

  @Test
  void aPersistentlyHighCountIsALeak() {
    assertThat(isLeak(true, 0)).isFalse();
    assertThat(isLeak(true, 100)).isFalse();
    assertThat(isLeak(true, 181)).isTrue();
  }

  @Test
  void tracksEachProcessSeparately() {
    assertThat(isLeak(true, 0)).isFalse();
    assertThat(threadCounts.isOverLimitTooLong(17, true, TimeUnit.SECONDS.toNanos(181))).isFalse();
  }

  private boolean isLeak(boolean overLimit, long seconds) {
    return threadCounts.isOverLimitTooLong(PID, overLimit, TimeUnit.SECONDS.toNanos(seconds));
  }
}
