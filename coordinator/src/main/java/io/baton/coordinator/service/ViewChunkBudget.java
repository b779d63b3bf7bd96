package io.baton.coordinator.service;

import io.baton.coordinator.state.model.Member;

/**
 * The remaining capacity of one chunk of a group view, in items and in bytes. The encoded size is estimated as an upper bound. The last item may exceed the budget, so the byte limit is set well below gRPC's default message limit of 4 MB.
 */
final class ViewChunkBudget {
  private static final int THINGS = 200;
  private static final int BYTES = 2 << 20;

  /**
   * The estimated size of a slot, or of a member without its variable-length fields.
   */
  private static final int FIXED = 256;

  private static final int FIXED_ENTRY = 12;
  private static final int BYTES_A_CHAR = 3;

  private int things = THINGS;
  private int bytes = BYTES;

  boolean isFull() {
    return things == 0 || bytes <= 0;
  }

  /**
   * Accounts for a slot, or for a member that is gone.
   */
  void takeSmall() {
    things--;
    bytes -= FIXED;
  }

  void take(Member member) {
    takeSmall();
    int chars =
        member.address().length()
            + member.readinessDetail().length()
            + member.site().host().length()
            + member.site().zone().length();
    for (var entry : member.metadata().entrySet()) {
      chars += entry.getKey().length() + entry.getValue().length();
      bytes -= FIXED_ENTRY;
    }
    bytes -= BYTES_A_CHAR * chars;
  }
}
