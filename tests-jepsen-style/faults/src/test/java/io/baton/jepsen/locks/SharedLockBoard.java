package io.baton.jepsen.locks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Shared memory for all processes of {@link ManyLocksIT}. It holds the latest epoch of each lock,
 * and the counters of each process. Thread-safe, and stays consistent if a process dies.
 */
final class SharedLockBoard {
  /** The number of locks. */
  static final int LOCKS = 10_000;

  /** The number of client processes. */
  static final int PROCESSES = 4;

  /** The number of agents per process, each with its own session. */
  static final int CLIENTS_PER_PROCESS = 25;

  private static final VarHandle CELL =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final int COUNTS = Count.values().length;

  /** The counters of each process. */
  enum Count {
    GRANTED(0),
    /**
     * A lock was still valid after another client had acquired it, or was granted with an epoch
     * that was not the highest.
     */
    HELD_TWICE(1),
    /** A lock became invalid before it was released. */
    LOST(2),
    /** A client has released all of its locks at the end of the test. */
    RELEASED_ALL(3),
    /** A lock was acquired in the final stage. */
    FINAL_ACQUISITIONS(4);

    private final int offset;

    Count(int offset) {
      this.offset = offset;
    }
  }

  /** The stages of the test, which direct the clients. */
  enum Stage {
    /** Clients acquire and release locks. */
    WORK,
    /** Clients release all of their locks. */
    RELEASE,
    /** Each client acquires its share of all locks, and keeps them. */
    ACQUIRE_ALL;

    long number() {
      return this == WORK ? 0 : this == RELEASE ? 1 : 2;
    }
  }

  private final ByteBuffer cells;

  /** Maps the board from the given file, and creates the file if it does not exist. */
  SharedLockBoard(Path file) {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      cells =
          channel.map(
              FileChannel.MapMode.READ_WRITE,
              0,
              (long) Long.BYTES * (LOCKS + 1 + PROCESSES * COUNTS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Records the epoch of a grant, unless a higher epoch is already recorded. */
  void recordEpoch(int lock, long epoch) {
    long before = read(lock);
    while (before < epoch && !CELL.compareAndSet(cells, Long.BYTES * lock, before, epoch)) {
      before = read(lock);
    }
  }

  /** Returns the highest epoch that is recorded for the lock. */
  long highestEpoch(int lock) {
    return read(lock);
  }

  /** Moves all clients to the given stage. */
  void enter(Stage stage) {
    CELL.setVolatile(cells, Long.BYTES * LOCKS, stage.number());
  }

  boolean isIn(Stage stage) {
    return read(LOCKS) == stage.number();
  }

  void add(int process, Count count) {
    var _ = (long) CELL.getAndAdd(cells, Long.BYTES * cell(process, count), 1L);
  }

  /** Returns a counter of the given process, including the counts from before its restarts. */
  long count(int process, Count count) {
    return read(cell(process, count));
  }

  /** Returns the sum of a counter over all processes. */
  long count(Count count) {
    long sum = 0;
    for (int process = 0; process < PROCESSES; process++) {
      sum += count(process, count);
    }
    return sum;
  }

  private static int cell(int process, Count count) {
    return LOCKS + 1 + process * COUNTS + count.offset;
  }

  private long read(int cell) {
    return (long) CELL.getVolatile(cells, Long.BYTES * cell);
  }
}
