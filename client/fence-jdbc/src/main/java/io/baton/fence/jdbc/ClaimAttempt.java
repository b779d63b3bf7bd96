package io.baton.fence.jdbc;

/**
 * One attempt to move a resource's row to a token.
 *
 * @param from the row as it was last read
 * @param brief whether the transaction ends right after the attempt
 * @param queues whether to wait for the row's lock even if the dialect {@linkplain Dialect#polls
 *     polls}
 */
record ClaimAttempt(FenceToken token, FenceRow from, boolean brief, boolean queues) {
  boolean createsRow() {
    return from.equals(FenceRow.MISSING);
  }
}
