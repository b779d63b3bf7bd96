package io.baton.jepsen.net;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The current faults of one direction of a {@link ProxyLink}. Any thread may set them, and the
 * event loop reads them.
 */
final class LinkCondition {
  /** TCP's minimum retransmission timeout. */
  private static final long RETRANSMISSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final int MAX_RETRANSMISSIONS = 3;

  private volatile boolean cut;
  private volatile long delayNanos;
  private volatile int lossPercent;

  boolean isCut() {
    return cut;
  }

  void set(boolean nowCut, long delayMillis, int percent) {
    cut = nowCut;
    delayNanos = TimeUnit.MILLISECONDS.toNanos(delayMillis);
    lossPercent = percent;
  }

  /**
   * Returns the delay for the next chunk: the configured delay, plus the time for any simulated
   * retransmissions.
   */
  long waitNanos() {
    long wait = delayNanos;
    long backoff = RETRANSMISSION_NANOS;
    for (int i = 0; i < MAX_RETRANSMISSIONS && isLost(); i++) {
      wait += backoff;
      backoff *= 2;
    }
    return wait;
  }

  private boolean isLost() {
    int percent = lossPercent;
    return percent > 0 && ThreadLocalRandom.current().nextInt(100) < percent;
  }
}
