package io.baton.jepsen.spring;

import java.time.Instant;

/**
 * A committed transaction that changed a balance. Both times are from the database's clock.
 *
 * @param writer the instance
 * @param work {@link #JOB}, or the name of the broker whose message it booked
 */
record BalanceWrite(String writer, String work, Instant began, Instant committed) {
  static final String JOB = "job";
}
