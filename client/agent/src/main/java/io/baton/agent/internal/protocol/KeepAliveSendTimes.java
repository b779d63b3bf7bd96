package io.baton.agent.internal.protocol;

import java.util.Arrays;

/**
 * Records when each recent keepalive was sent. An acknowledgement echoes the keepalive's number, and the lease deadline counts from the send time (protocol rule 11).
 */
final class KeepAliveSendTimes {
  private static final int KEPT = 64;

  private final long[] numbers = new long[KEPT];
  private final long[] sentAt = new long[KEPT];

  void sent(long number, long nanos) {
    int index = (int) (number % KEPT);
    numbers[index] = number;
    sentAt[index] = nanos;
  }

  /**
   * Returns when the keepalive was sent, or {@link NanoTimes#NEVER_YET} if it is too old or was invalidated.
   */
  long of(long number) {
    int index = (int) Math.floorMod(number, (long) KEPT);
    return number > 0 && numbers[index] == number ? sentAt[index] : NanoTimes.NEVER_YET;
  }

  /**
   * Invalidates all entries, because a keepalive that was sent before a suspension was detected must not confirm a lease (protocol rule 12).
   */
  void forgetAll() {
    Arrays.fill(numbers, 0);
  }
}
