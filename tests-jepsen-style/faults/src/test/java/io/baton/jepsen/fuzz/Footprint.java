package io.baton.jepsen.fuzz;

import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The resource usage of a Java process. The heap size is measured after a full garbage collection.
 */
record Footprint(int threads, int descriptors, long heapKilobytes) {
  /**
   * The allowed growth: pools fill up on first use, and a coordinator stores the results of valid
   * requests.
   */
  private static final Footprint SLACK =
      new Footprint(64 + 2 * Runtime.getRuntime().availableProcessors(), 16, 32 << 10);

  /** The time allowed for usage to drop again. gRPC keeps idle threads for a minute. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);

  static Footprint of(long pid) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    ProcessBuilder command =
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
            .redirectErrorStream(true);
    String total =
        ChildProcess.start("jcmd", command)
            .process()
            .inputReader()
            .lines()
            .filter(line -> line.startsWith("Total"))
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("process " + pid + " does not respond to jcmd"));
    ProcessUsage usage = ProcessUsage.of(pid);
    return new Footprint(
        usage.threads(),
        usage.descriptors(),
        Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)) >> 10);
  }

  /** Blocks until the usage of the process is close to this baseline again, and prints both. */
  void awaitReturnToBaseline(String name, long pid) throws InterruptedException {
    AtomicReference<Footprint> last = new AtomicReference<>(this);
    try {
      Await.until(
          name + " to release its resources",
          SETTLE_TIMEOUT,
          () -> isNear(last.updateAndGet(before -> of(pid))));
    } catch (IllegalStateException e) {
      throw new IllegalStateException(
          name + " has these threads: " + ProcessUsage.threadKinds(pid), e);
    } finally {
      System.out.println(name + ": " + this + " -> " + last.get());
    }
  }

  private boolean isNear(Footprint now) {
    return now.threads <= threads + SLACK.threads
        && now.descriptors <= descriptors + SLACK.descriptors
        && now.heapKilobytes <= heapKilobytes + SLACK.heapKilobytes;
  }

  @Override
  public String toString() {
    return threads + " threads, " + descriptors + " descriptors, " + heapKilobytes + " KB of heap";
  }
}
