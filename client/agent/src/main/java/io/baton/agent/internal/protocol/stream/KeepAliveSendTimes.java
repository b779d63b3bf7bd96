package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.Arrays;

/**
 * Records when each recent keepalive was sent. An acknowledgement echoes the keepalive's number,
 * and the lease deadline counts from the send time (protocol rule 11).
 */
final class KeepAliveSendTimes {
  static final int CAPACITY = 64;

  private final long[] numbers = new long[CAPACITY];
  private final long[] sentAt = new long[CAPACITY];
  private final boolean[] additional = new boolean[CAPACITY];

  /** Records a keepalive, which is <em>additional</em> if it was not sent for a renewal. */
  void recordSend(long number, long nanos, boolean isAdditional) {
    int index = (int) (number % CAPACITY);
    numbers[index] = number;
    sentAt[index] = nanos;
    additional[index] = isAdditional;
  }

  /** Returns whether all keepalives of a range, which excludes its start, were additional. */
  boolean areAdditional(long after, long last) {
    for (long number = last; number > after; number--) {
      int index = (int) (number % CAPACITY);
      if (numbers[index] != number || !additional[index]) {
        return false;
      }
    }
    return last > after;
  }

  /**
   * Returns when the keepalive was sent, or {@link NanoTimes#DISTANT_PAST} if it is too old or was
   * invalidated.
   */
  long sendTimeOf(long number) {
    int index = (int) Math.floorMod(number, (long) CAPACITY);
    return number > 0 && numbers[index] == number ? sentAt[index] : NanoTimes.DISTANT_PAST;
  }

  /**
   * Invalidates all entries, because a keepalive that was sent before a suspension was detected
   * must not confirm a lease (protocol rule 12).
   */
  void invalidateAll() {
    Arrays.fill(numbers, 0);
  }
}
