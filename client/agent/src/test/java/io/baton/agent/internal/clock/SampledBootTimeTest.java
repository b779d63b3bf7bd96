package io.baton.agent.internal.clock;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the sampling of a clock source whose reads may hang in the file system. */
@Timeout(120)
class SampledBootTimeTest {
  private static final long MILLI = 1_000_000L;

  private final AtomicLong monotonic = new AtomicLong();
  private final AtomicLong boot = new AtomicLong(50_000 * MILLI);
  private final CountDownLatch hang = new CountDownLatch(1);
  private volatile boolean hanging;

  private final BootTime source =
      new BootTime() {
        @Override
        public long nanos() throws IOException {
          if (hanging) {
            try {
              hang.await();
            } catch (InterruptedException e) {
              throw new IOException(e);
            }
          }
          return boot.get();
        }

        @Override
        public long toleranceNanos() {
          return 30 * MILLI;
        }
      };

  @Test
  void aJumpOfTheSourceIsSeenSoon() throws IOException {
    SampledBootTime time = new SampledBootTime(source, monotonic::get);
    assertThat(time.nanos()).isEqualTo(50_000 * MILLI);
    boot.addAndGet(60_000 * MILLI);
    await().until(() -> time.nanos() == 110_000 * MILLI);
    time.close();
  }

  @Test
  void aHangingSourceFailsReadsInsteadOfBlockingThem() throws IOException {
    SampledBootTime time = new SampledBootTime(source, monotonic::get);
    hanging = true;
    assertThatThrownBy(
            () -> {
              while (!Thread.interrupted()) {
                monotonic.addAndGet(50 * MILLI);
                var _ = time.nanos();
                Thread.onSpinWait();
              }
            })
        .isInstanceOf(IOException.class)
        .hasMessageContaining("does not respond");
    hang.countDown();
    time.close();
  }

  /**
   * Regression test: a pause between reading the two clocks used to be mistaken for a suspension.
   */
  @Test
  void aDelayedSampleIsRetried() throws IOException {
    AtomicInteger pauses = new AtomicInteger(2);
    BootTime slow =
        new BootTime() {
          @Override
          public long nanos() {
            long read = boot.get();
            if (pauses.getAndDecrement() > 0) {
              boot.addAndGet(100 * MILLI);
              monotonic.addAndGet(100 * MILLI);
            }
            return read;
          }

          @Override
          public long toleranceNanos() {
            return 30 * MILLI;
          }
        };
    SampledBootTime time = new SampledBootTime(slow, monotonic::get);
    assertThat(time.nanos()).isEqualTo(boot.get());
    time.close();
  }

  @Test
  void aProcessPauseIsNotMistakenForAHangingSource() throws IOException {
    SampledBootTime time = new SampledBootTime(source, monotonic::get);
    monotonic.addAndGet(60_000 * MILLI);
    assertThat(time.nanos()).isEqualTo(110_000 * MILLI);
    time.close();
  }
}
