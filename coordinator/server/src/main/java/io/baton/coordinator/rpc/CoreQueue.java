package io.baton.coordinator.rpc;

import java.util.concurrent.Executor;

/**
 * A queue of work for the core thread. Any thread may call it, and no method blocks. The tasks of
 * one lane run in order, but may overtake those of another lane.
 *
 * <p>{@link #execute} never rejects work. Use it only for work that must not be lost and that is
 * naturally bounded, such as the single close event of each stream.
 */
public interface CoreQueue extends Executor {
  /** A kind of work that has its own queue. */
  enum Lane {
    /** What leases depend on: the Raft log and the agents' streams. It comes before the others. */
    SESSIONS,
    /** The start of all other calls, and their commands. */
    REQUESTS,
    /** Queries, scrapes and backups. */
    READS,
    /** The start of watches, and deliveries to them. */
    WATCHES
  }

  /**
   * Queues work for a client request.
   *
   * @return false if the queue is full, in which case the work is not run
   */
  boolean offer(Runnable work);

  /** Returns the queue of a lane. A queue without priorities serves all lanes itself. */
  default CoreQueue lane(Lane lane) {
    return this;
  }
}
