package io.baton.agent.replication;

import io.baton.agent.ActiveMember;
import java.util.Set;

/**
 * The optional operations of a {@link ReplicatedService}. The agent calls only those that {@link
 * #supported} lists.
 *
 * <p>{@link #reclone} runs in place of {@link ReplicatedService#follow}. The other calls overlap
 * neither that method nor a probe, and must limit their own duration.
 */
public interface ReplicaOperations {
  /** The operations of a service that supports none. */
  ReplicaOperations NONE = Set::of;

  /** Names a method of this interface. */
  enum Kind {
    /** {@link ReplicaOperations#detach}. */
    DETACH,
    /** {@link ReplicaOperations#restart}. */
    RESTART,
    /** {@link ReplicaOperations#reclone}. */
    RECLONE
  }

  /** Returns the operations that the service implements. The agent asks once. */
  Set<Kind> supported();

  /**
   * Makes a replica stop receiving the log, and returns once its offset can no longer grow. It is
   * called before {@code onActive}, and before the service follows another primary. The
   * coordinators then know exactly which writes each copy has, even if the new primary fails at
   * once. The replica must not resume by itself, even after a restart, until it is told to follow.
   *
   * @throws Exception if the service may still be receiving. A promotion then fails
   */
  default void detach() throws Exception {
    throw new UnsupportedOperationException("the service cannot detach");
  }

  /**
   * Stops the service in an orderly way, and returns once it runs again in the same role. An
   * operator requests this with {@code baton restart}. A primary keeps its lease and its standbys.
   *
   * @throws Exception if that fails. The call is not repeated, and the operator sees the exception
   *     as {@link io.baton.agent.Reportable} describes
   */
  default void restart() throws Exception {
    throw new UnsupportedOperationException("the service cannot restart");
  }

  /**
   * Replaces a replica's data with a new copy of the primary's, and returns once it is replicating.
   * An operator requests this with {@code baton reclone}. Keep the old data until the copy is
   * complete, because the primary may fail meanwhile.
   *
   * @throws Exception if that fails. The call is not repeated, and the operator sees the exception
   *     as {@link io.baton.agent.Reportable} describes
   */
  default void reclone(ActiveMember primary) throws Exception {
    throw new UnsupportedOperationException("the service cannot copy its data again");
  }
}
