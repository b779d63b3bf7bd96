package io.baton.proxy;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of client connections, so that the proxy always has file descriptors for its
 * watch and its probes. The limit also ends a routing loop through another proxy. Thread-safe.
 */
final class ConnectionLimit {
  private static final int RESERVED_DESCRIPTORS = 128;
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final int maximum;
  private int open;
  private @Nullable Long rejectedAtNanos;

  ConnectionLimit(int maximum) {
    this.maximum = maximum;
  }

  /** Returns how many clients the free file descriptors allow, at two for each client. */
  static int allowedByDescriptors() {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() > 0) {
      long free = system.getMaxFileDescriptorCount() - system.getOpenFileDescriptorCount();
      return (int) Math.max(1, Math.min(Integer.MAX_VALUE, (free - RESERVED_DESCRIPTORS) / 2));
    }
    return Integer.MAX_VALUE;
  }

  synchronized boolean tryAcquire() {
    if (open >= maximum) {
      rejectedAtNanos = System.nanoTime();
      return false;
    }
    open++;
    return true;
  }

  synchronized void release() {
    open--;
  }

  synchronized int open() {
    return open;
  }

  int maximum() {
    return maximum;
  }

  /** Returns a problem if a connection was rejected recently. */
  synchronized Optional<String> problem() {
    return rejectedAtNanos == null || System.nanoTime() - rejectedAtNanos > REPORT_NANOS
        ? Optional.empty()
        : Optional.of(
            "rejecting connections above the limit of "
                + maximum
                + "; raise --max-connections or ulimit -n, or check whether a member's address"
                + " leads back to this proxy");
  }
}
