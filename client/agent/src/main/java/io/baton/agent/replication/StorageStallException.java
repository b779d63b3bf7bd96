package io.baton.agent.replication;

import io.baton.agent.Reportable;
import java.io.IOException;

/**
 * Thrown by {@link ReplicatedService#probe} if it has failed because the service waits for its
 * storage. A primary then keeps its role for the group's {@code stall-timeout}, as it does for a
 * {@linkplain ReplicaCondition#withPendingWrite pending write}. In any other case, this is an
 * ordinary failure of the probe.
 */
public final class StorageStallException extends IOException implements Reportable {
  private static final long serialVersionUID = 1;

  /** Creates an exception whose message completes the sentence "it cannot commit, because". */
  public StorageStallException(String message, Throwable cause) {
    super(message, cause);
  }
}
