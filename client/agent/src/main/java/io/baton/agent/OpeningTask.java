package io.baton.agent;

/**
 * A task that prepares what requests need, and says when it is ready for them. Create one with
 * {@link ActiveTask#opening}.
 *
 * <pre>{@code
 * builder.runPerSlot(ActiveTask.opening((lease, open) -> {
 *   try (Partition partition = partitions.load(lease.slot())) {
 *     open.run(); // from here on, runIfOwned admits requests
 *     while (lease.isValid()) {
 *       Thread.sleep(1_000); // interrupted once the last request has returned
 *     }
 *   }
 * }));
 * }</pre>
 *
 * <p>Until the task has opened, the member does not own the slot: it admits no request, {@code
 * ownerOf} does not name it, and the group's {@code promote-deadline} applies. In a planned
 * handover, the task is interrupted only after the requests have returned.
 */
@FunctionalInterface
public interface OpeningTask extends ActiveTask {
  /**
   * Runs as {@link ActiveTask#run} does.
   *
   * @param lease the lease that the task runs under
   * @param open admits requests. Any thread may run it
   * @throws Exception if the task fails
   */
  void run(Lease lease, Runnable open) throws Exception;

  /** Runs the task for a caller that holds no requests back, such as a fake agent. */
  @Override
  default void run(Lease lease) throws Exception {
    run(lease, () -> {});
  }
}
