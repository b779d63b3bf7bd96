package io.baton.coordinator.hook;

import java.io.IOException;

/** Who is told of failovers. Several threads may call it at once. */
interface HookTarget {
  /**
   * Blocks until it has taken the notice, for the hook's timeout at most.
   *
   * @throws IOException it has not; the message says why, and holds no secret
   */
  void tell(FailoverNotification notice) throws IOException, InterruptedException;
}
