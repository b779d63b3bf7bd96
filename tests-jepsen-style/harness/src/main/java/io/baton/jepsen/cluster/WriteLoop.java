package io.baton.jepsen.cluster;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The main loop of the test service. It checks the newest lease of each slot, and writes to the
 * register if the lease is valid. Runs on its own thread.
 *
 * <p>Each write carries a time taken just before the check, at which the service was entitled to
 * consider itself active. If the group lets a member keep working without confirmation from a
 * coordinator, writes continue without that time, because only fencing is guaranteed in that state.
 */
final class WriteLoop implements Runnable {
  private final long intervalMillis;
  private final Supplier<List<Lease>> newest;
  private final RegisterClient register;

  WriteLoop(long intervalMillis, Supplier<List<Lease>> newest, RegisterClient register) {
    this.intervalMillis = intervalMillis;
    this.newest = newest;
    this.register = register;
  }

  @Override
  public void run() {
    try {
      while (true) {
        TimeUnit.MILLISECONDS.sleep(intervalMillis);
        newest.get().forEach(this::write);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(Lease lease) {
    try {
      long nanos = System.nanoTime();
      if (isConfirmed(lease)) {
        register.write(lease, nanos);
      } else if (lease.isHeld()) {
        register.write(lease);
      }
    } catch (IOException unreachable) {
      System.err.println("problem: cannot write to the register: " + unreachable.getMessage());
    }
  }

  private static boolean isConfirmed(Lease lease) {
    try {
      lease.assertValid();
      return true;
    } catch (NotActiveException passive) {
      // This is the normal case for every member except the active one.
      return false;
    }
  }
}
