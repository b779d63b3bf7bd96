package io.baton.agent.internal.protocol.stream;

import io.baton.agent.internal.protocol.NanoTimes;
import java.util.Arrays;

/**
 * Records when each recent keepalive was sent. An acknowledgement echoes the keepalive's number,
 * and the lease deadline counts from the send time (protocol rule 11).
 */
final class KeepAliveSendTimes {
  static final int CAPACITY = 64;

  private final long[] numbers = new long[CAPACITY];
  private final long[] sentAt = new long[CAPACITY];

  void recordSend(long number, long nanos) {
    int index = (int) (number % CAPACITY);
    numbers[index] = number;
    sentAt[index] = nanos;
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
