package io.baton.fence;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Fences a resource that is not a database, such as a device, a directory or a service, inside the
 * process that owns it. The gate admits only the newest epoch, and a newer epoch waits until the
 * work of the previous one has returned.
 *
 * <pre>{@code
 * EpochGate gate = EpochGate.inFile("valve", Path.of("/var/lib/valve/epoch"));
 * gate.run(epoch, () -> valve.open());
 * }</pre>
 *
 * <p>A wrong epoch that is too high would lock out every later active member. The gate therefore
 * refuses numbers that no cluster can have granted, can {@linkplain #verifyWith verify} each new
 * epoch, and can be {@linkplain #reset reset}.
 *
 * <p>A gate knows only the epochs that it has seen. If two processes share a resource, the one that
 * has not seen the newest epoch still admits the previous one.
 *
 * <p>This class is thread-safe.
 */
public final class EpochGate {
  /**
   * A lower bound for the current time, because a device without a real-time clock may report 1970.
   */
  private static final Instant EARLIEST_NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static final Duration CLOCK_TOLERANCE = Duration.ofDays(10 * 365);

  private final String resource;
  private final @Nullable EpochFile file;
  private final ReadWriteLock lock = new ReentrantReadWriteLock(true);
  private volatile LongPredicate verifier = epoch -> true;
  private long newest;

  private EpochGate(String resource, @Nullable EpochFile file) {
    this.resource = resource;
    this.file = file;
    this.newest = file == null ? 0 : file.read();
  }

  /** Creates a gate that forgets its epoch when the process exits. */
  public static EpochGate inMemory(String resource) {
    return new EpochGate(resource, null);
  }

  /**
   * Creates a gate that stores the newest epoch in a file before it admits that epoch.
   *
   * @throws UncheckedIOException if the file cannot be read, or contains something else
   */
  public static EpochGate inFile(String resource, Path file) {
    return new EpochGate(resource, new EpochFile(file));
  }

  /**
   * Sets a verifier that the gate calls before it accepts an epoch above its newest one. The
   * verifier can, for example, compare the epoch with the group's current lease. It runs on the
   * caller's thread, without the gate's lock; its exceptions reach the caller of {@link #run}.
   *
   * @return this gate
   */
  public EpochGate verifyWith(LongPredicate verifier) {
    this.verifier = Objects.requireNonNull(verifier, "verifier");
    return this;
  }

  /** Returns the name of the fenced resource. */
  public String resource() {
    return resource;
  }

  /**
   * Runs the work under an epoch.
   *
   * @throws FencedException if the epoch is superseded, impossibly high, or rejected by the
   *     verifier; the work has not run
   * @throws UncheckedIOException if a new epoch cannot be stored; the work has not run
   * @throws Exception whatever the work throws
   */
  public <T> T run(long epoch, Callable<T> work) throws Exception {
    advance(epoch);
    lock.readLock().lock();
    try {
      if (newest != epoch) {
        throw new FencedException(resource, epoch, newest);
      }
      return work.call();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the newest epoch that the gate has accepted, or 0 if it has accepted none. */
  public long newest() {
    lock.readLock().lock();
    try {
      return newest;
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Sets the newest epoch, even to a lower one, to recover from a wrong epoch. Pass the epoch of
   * the currently active member. This waits for running work, so it must not be called from {@link
   * #run}.
   *
   * @throws UncheckedIOException if the epoch cannot be stored
   */
  public void reset(long epoch) {
    lock.writeLock().lock();
    try {
      store(epoch);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void advance(long epoch) {
    long known = newest();
    if (known >= epoch) {
      return;
    }
    if (epoch > highestPossibleEpoch(Instant.now())) {
      throw new FencedException(resource, epoch, known, "is higher than any cluster can grant");
    }
    if (!verifier.test(epoch)) {
      throw new FencedException(resource, epoch, known, "was rejected by the gate's verifier");
    }
    lock.writeLock().lock();
    try {
      if (newest < epoch) {
        store(epoch);
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Returns an upper bound for valid epochs. The highest epochs follow a restore, which continues
   * at the Unix time in seconds times 2^20.
   */
  static long highestPossibleEpoch(Instant now) {
    return (now.isAfter(EARLIEST_NOW) ? now : EARLIEST_NOW).plus(CLOCK_TOLERANCE).getEpochSecond()
        << 20;
  }

  private void store(long epoch) {
    if (file != null) {
      file.write(epoch);
    }
    newest = epoch;
  }
}
