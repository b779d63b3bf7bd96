package io.baton.jepsen.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Simulates the replication position of the test service. The active member is at the head of a
 * stream that advances by one for each millisecond of machine uptime, even while a member is
 * suspended. Other members follow closely, and occasionally stall for a few seconds. Runs on its
 * own thread.
 */
final class SimulatedReplica implements Runnable {
  /** The shim does not fake this spelling of the path. */
  private static final Path UPTIME = Path.of("/proc/./uptime");

  private static final long INTERVAL_MILLIS = 200;
  private static final int MAX_NORMAL_LAG = 300;
  private static final int STALL_ONE_IN = 120;
  private static final long MAX_STALL_MILLIS = 8_000;

  private final BooleanSupplier active;
  private final LongConsumer report;
  private long position;

  SimulatedReplica(BooleanSupplier active, LongConsumer report) {
    this.active = active;
    this.report = report;
  }

  @Override
  public void run() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    try {
      while (true) {
        long head = bootMillis();
        position =
            Math.max(
                position, active.getAsBoolean() ? head : head - random.nextInt(MAX_NORMAL_LAG));
        report.accept(position);
        boolean stalls = !active.getAsBoolean() && random.nextInt(STALL_ONE_IN) == 0;
        TimeUnit.MILLISECONDS.sleep(
            INTERVAL_MILLIS + (stalls ? random.nextLong(MAX_STALL_MILLIS) : 0));
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the machine's real uptime. The member's own clocks are unsuitable, because a suspension
   * or a slow clock would leave that member permanently behind.
   */
  private static long bootMillis() throws IOException {
    String uptime = Files.readString(UPTIME);
    return (long) (Double.parseDouble(uptime.substring(0, uptime.indexOf(' '))) * 1_000);
  }
}
