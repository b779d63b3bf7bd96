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
 * Memory that all processes of a trial share: who has taken each lock last, and what each process
 * has counted. Thread-safe, and a process that dies leaves it whole.
 */
public final class SharedLockBoard {
  /** How many locks there are. */
  public static final int LOCKS = 10_000;

  /** How many processes take them. */
  public static final int PROCESSES = 4;

  /** How many agents each has, each with a session of its own. */
  public static final int CLIENTS_EACH = 25;

  private static final VarHandle CELL =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final int COUNTS = Count.values().length;

  /** What a process counts. */
  public enum Count {
    GRANTED(0),
    /** It was valid though another had taken it since, or its epoch was not the greatest. */
    HELD_TWICE(1),
    /** It ended before its release. */
    LOST(2),
    /** No coordinator answered in time. */
    UNANSWERED(3),
    /** At the end: clients that have released everything. */
    EMPTY(4),
    /** After that: locks that were had. */
    GATHERED(5);

    private final int place;

    Count(int place) {
      this.place = place;
    }
  }

  /** What the clients are to do. */
  public enum Stage {
    /** Take and release. */
    WORK,
    /** Release everything. */
    RELEASE,
    /** Take their share of all locks, and keep it. */
    GATHER;

    long number() {
      return this == WORK ? 0 : this == RELEASE ? 1 : 2;
    }
  }

  private final ByteBuffer cells;

  /** The one in that file, which is made if it is not there. */
  public SharedLockBoard(Path file) {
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

  /** Notes a grant, unless a greater epoch stands there. */
  void sign(int lock, long epoch) {
    long before = read(lock);
    while (before < epoch && !CELL.compareAndSet(cells, Long.BYTES * lock, before, epoch)) {
      before = read(lock);
    }
  }

  /** The greatest epoch of that lock. */
  long signature(int lock) {
    return read(lock);
  }

  /** Tells all clients. */
  public void enter(Stage stage) {
    CELL.setVolatile(cells, Long.BYTES * LOCKS, stage.number());
  }

  boolean isIn(Stage stage) {
    return read(LOCKS) == stage.number();
  }

  void add(int process, Count count) {
    long unused = (long) CELL.getAndAdd(cells, Long.BYTES * cell(process, count), 1L);
  }

  /** Of one process, and of all before it in its place. */
  public long count(int process, Count count) {
    return read(cell(process, count));
  }

  /** Of all. */
  public long count(Count count) {
    long sum = 0;
    for (int process = 0; process < PROCESSES; process++) {
      sum += count(process, count);
    }
    return sum;
  }

  private static int cell(int process, Count count) {
    return LOCKS + 1 + process * COUNTS + count.place;
  }

  private long read(int cell) {
    return (long) CELL.getVolatile(cells, Long.BYTES * cell);
  }
}
