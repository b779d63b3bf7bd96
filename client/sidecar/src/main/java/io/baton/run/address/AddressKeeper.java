package io.baton.run.address;

import io.baton.agent.Lease;
import io.baton.run.os.KernelTimer;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the floating addresses in step with the member's lease. Thread-safe: all work runs on the
 * keeper's own thread.
 */
public final class AddressKeeper implements AutoCloseable {
  private static final long REFRESH_MILLIS = 100;

  /** The member for which the addresses are held. */
  public interface Holder {
    /**
     * Returns why the group is unsafe for a floating IP, an empty string if it is safe, or nothing
     * if that is unknown.
     */
    Optional<String> floatingIpObstacle();

    /** Gives up the lease as a failover. */
    void giveUpLease(String reason);

    void log(String line);
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private final Holder holder;
  private final List<ExpiringAddress> addresses = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("baton-address", true));
  private @Nullable Future<?> refreshes;

  /**
   * Creates a keeper that holds nothing yet.
   *
   * @throws IOException if this process could not hold one of the addresses
   */
  public AddressKeeper(List<FloatingAddress> wanted, Holder holder) throws IOException {
    this.holder = holder;
    String problem =
        attempt(() -> {
          for (FloatingAddress each : wanted) {
            ExpiringAddress address = new ExpiringAddress(each, holder::log);
            addresses.add(address);
            address.verify();
          }
        });
    if (!problem.isEmpty()) {
      close();
      throw new IOException("--ip: " + problem);
    }
  }

  /** Returns why the addresses could not be added now, or an empty string. */
  public String findProblem() {
    String obstacle = holder.floatingIpObstacle().orElse("");
    return !obstacle.isEmpty()
        ? obstacle
        : attempt(() -> {
          for (ExpiringAddress each : addresses) {
            var _ = each.usableLink();
          }
        });
  }

  /** Returns whether all addresses are on this machine. */
  public boolean isHeld() {
    return addresses.stream().allMatch(ExpiringAddress::isHeld);
  }

  /**
   * Adds the addresses, and extends them until {@link #release}, which must be called even if this
   * throws.
   */
  public void acquire(Lease lease) throws IOException, InterruptedException {
    while (true) {
      String problem = attempt(() -> extend(lease));
      if (!problem.isEmpty()) {
        throw new IOException(problem);
      }
      if (isHeld()) {
        break;
      }
      // A standby renews less often, so a new lease can be too short until its first renewal.
      lease.assertValid();
      Thread.sleep(REFRESH_MILLIS / 10);
    }
    thread.execute(() ->
        refreshes =
            thread.scheduleWithFixedDelay(
                () -> refresh(lease), REFRESH_MILLIS, REFRESH_MILLIS, TimeUnit.MILLISECONDS));
  }

  private void refresh(Lease lease) {
    try {
      extend(lease);
    } catch (IOException | RuntimeException | Error e) {
      removeAll(String.valueOf(e.getMessage()));
      holder.giveUpLease("cannot hold the floating IP: " + e.getMessage());
    }
  }

  private void extend(Lease lease) throws IOException {
    // The clock is read first, so that a pause makes the deadline earlier. The settings are read
    // last, so that a deadline from unsafe settings is never used.
    long deadlineNanos = KernelTimer.nowNanos() + lease.remainingToStop().toNanos();
    Optional<String> obstacle = holder.floatingIpObstacle();
    if (!obstacle.orElse("").isEmpty()) {
      throw new IOException(obstacle.orElseThrow());
    }
    for (ExpiringAddress each : addresses) {
      if (obstacle.isPresent()) {
        each.holdUntil(deadlineNanos);
      } else {
        each.remove("the membership has ended");
      }
    }
  }

  /** Returns when the addresses are gone, even if this thread is interrupted. */
  public synchronized void release() {
    if (!thread.isShutdown()) {
      CompletableFuture.runAsync(() -> removeAll("the member is no longer active"), thread).join();
    }
  }

  private void removeAll(String reason) {
    if (refreshes != null) {
      refreshes.cancel(false);
    }
    addresses.forEach(each -> each.remove(reason));
  }

  /** Runs a task on the keeper's thread, and returns why it failed, or an empty string. */
  private String attempt(Task task) {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                task.run();
                return "";
              } catch (IOException | InterruptedException e) {
                return String.valueOf(e.getMessage());
              }
            },
            thread)
        .join();
  }

  /** Removes the addresses, and ends the thread. */
  @Override
  public synchronized void close() {
    release();
    thread.execute(() -> addresses.forEach(ExpiringAddress::close));
    thread.shutdown();
  }
}
