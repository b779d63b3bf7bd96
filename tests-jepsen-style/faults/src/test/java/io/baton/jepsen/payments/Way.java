package io.baton.jepsen.payments;

/** What the service relies on to pay an order only once. */
enum Way {
  /** {@code @OnlyWhileActive}. */
  ROLE,
  /** {@code @RunOnce}. */
  JOB,
  /** {@code lock()} and {@code unlock()}. */
  LOCK,
  /** {@code tryLock} and {@code supervise}. */
  SUPERVISED_LOCK
}
