package io.baton.connection.internal;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of one host. They stay known while DNS is down or slow, and callers share a running
 * lookup, so that an outage blocks few threads. Thread-safe.
 */
public final class DnsCache {
  /** The age at which a lookup is no longer shared, in case it never ends. */
  private static final long LOOKUP_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** Looks up all addresses of the host. */
  public interface Lookup {
    /** Returns the addresses. May block. */
    List<InetAddress> run() throws IOException;
  }

  private final Lookup lookup;
  private final long maxAgeNanos;
  private final LongSupplier nanoClock;
  private List<InetAddress> addresses = List.of();
  private @Nullable CompletableFuture<Boolean> latest;
  private long startedAtNanos;
  private long endedAtNanos;

  /** Creates an empty cache, which repeats a lookup at most once in {@code maxAge}. */
  public DnsCache(Lookup lookup, Duration maxAge, LongSupplier nanoClock) {
    this.lookup = lookup;
    this.maxAgeNanos = maxAge.toNanos();
    this.nanoClock = nanoClock;
  }

  /** Returns the result of the last successful lookup, or an empty list if there was none. */
  public synchronized List<InetAddress> addresses() {
    return addresses;
  }

  /**
   * Starts a lookup, unless one is running or has ended recently.
   *
   * @return the lookup, which completes when {@link #addresses} has its result, or with its failure
   */
  public synchronized CompletableFuture<Boolean> refresh(Executor executor) {
    long nowNanos = nanoClock.getAsLong();
    if (latest != null
        && (latest.isDone()
            ? nowNanos - endedAtNanos < maxAgeNanos
            : nowNanos - startedAtNanos < LOOKUP_LIFETIME_NANOS)) {
      return latest;
    }
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    executor.execute(() -> run(started));
    latest = started;
    startedAtNanos = nowNanos;
    return started;
  }

  private void run(CompletableFuture<Boolean> result) {
    try {
      onEnded(lookup.run());
      result.complete(true);
    } catch (IOException | RuntimeException | Error e) {
      onEnded(null);
      result.completeExceptionally(e);
    }
  }

  /** Keeps the order of an unchanged set, because a rotation by DNS could cancel out a caller's. */
  private synchronized void onEnded(@Nullable List<InetAddress> found) {
    endedAtNanos = nanoClock.getAsLong();
    if (found != null && !(addresses.containsAll(found) && found.containsAll(addresses))) {
      addresses = List.copyOf(found);
    }
  }
}
