package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Entity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Durable images of the state, as the log needs them. A snapshot counts once it would survive a
 * power cut, never before: the log behind it is purged then.
 */
public interface SnapshotStore {
  /** The last entry that a snapshot contains. */
  record Position(long term, long index) {}

  /** The newest durable snapshot. Any thread. */
  Optional<Position> newest();

  /** What the state takes in the newest snapshot, without its history. Any thread. */
  long stateBytes();

  /**
   * Reads the newest snapshot, or nothing where there is none, into a store that nobody uses yet.
   * Blocks for as long as that takes; not on the core thread.
   */
  Loaded load();

  /**
   * Freezes what was applied until now. Core thread; doesn't wait for the disk. Empty where nothing
   * was.
   *
   * @param state all of it, in any order: it is written here only
   */
  Optional<Draft> draft(Stream<Entity> state);

  /**
   * Opens the newest snapshot for sending; its files stay readable after it was replaced. Any
   * thread; blocks for as long as it takes to read it all, since one that is damaged is not sent.
   *
   * @throws IOException it can't be read or copied now: descriptors or disk space may be short
   */
  Optional<Outgoing> openNewest() throws IOException;

  /** Begins a snapshot that comes from another coordinator. Any thread. */
  Incoming receive(Position position) throws IOException;

  /** A snapshot that was read. Its close frees the store that is not in use; blocks. */
  interface Loaded extends AutoCloseable {
    /** The last entry that it contains; empty: it contains none. */
    Optional<Position> position();

    /** The state in it, for whoever uses it. */
    ClusterState state();

    /**
     * Puts its store in the place of the live one. What was applied since that snapshot is
     * forgotten: the log has it. Core thread; doesn't wait for the disk.
     */
    void use();

    @Override
    void close();
  }

  /** A frozen state that isn't on the disk yet. */
  interface Draft {
    /**
     * Makes it durable and forgets old snapshots; blocks, not on the core thread. Drafts are
     * published one by one, in their order. Empty where the live store was replaced or closed
     * meanwhile, and where the disk has no room for it: then there is no snapshot.
     */
    Optional<Position> publish();
  }

  /** A snapshot being read. */
  interface Outgoing extends Closeable {
    /** The last entry that it contains. */
    Position position();

    /** The names of its files. */
    List<String> files();

    /** One file, from its beginning; closed with the snapshot. */
    ReadableByteChannel file(String name);
  }

  /** A snapshot being written. Closed without having been published, it leaves nothing behind. */
  interface Incoming extends Closeable {
    /** Appends to a file of this name. */
    void append(String file, ByteBuffer data) throws IOException;

    /**
     * Makes it durable and the newest.
     *
     * @throws IOException also where it is damaged
     */
    void publish() throws IOException;
  }
}
