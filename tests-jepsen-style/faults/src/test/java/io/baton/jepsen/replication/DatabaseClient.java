package io.baton.jepsen.replication;

import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/** A connection to one server, which stores a set of numbers. Not thread-safe. */
interface DatabaseClient extends Closeable {
  /** Prepares a new cluster for the other methods. It is called once, on the primary. */
  void createSchema() throws IOException;

  /**
   * Adds a number to the set.
   *
   * @return true if the commit was acknowledged, or false if the server is read-only
   * @throws IOException if the outcome is unknown
   */
  boolean write(long number) throws IOException;

  /** Returns the stored numbers that are at least {@code from}. Replicas answer too. */
  Set<Long> read(long from) throws IOException;

  /** Adds at least that many bytes to the replication log, without waiting for replicas. */
  void writePadding(int bytes) throws IOException;
}
