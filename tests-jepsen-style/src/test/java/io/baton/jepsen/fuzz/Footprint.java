package io.baton.jepsen.fuzz;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ChildProcess;
import io.baton.jepsen.cluster.ProcessUsage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** What a Java process holds on to; of the heap, what a full collection leaves. */
record Footprint(int threads, int descriptors, long heapKilobytes) {
  /** Pools fill with their first work, and a coordinator keeps what it was rightly told. */
  private static final Footprint SLACK =
      new Footprint(64 + 2 * Runtime.getRuntime().availableProcessors(), 16, 32 << 10);

  /** Idle threads of gRPC stay for a minute. */
  private static final Duration SETTLING = Duration.ofSeconds(90);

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
                () -> new IllegalStateException("process " + pid + " does not answer jcmd"));
    ProcessUsage usage = ProcessUsage.of(pid);
    return new Footprint(
        usage.threads(),
        usage.descriptors(),
        Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)) >> 10);
  }

  /** Blocks until the process is near this again, and prints both. */
  void awaitAgain(String name, long pid) throws InterruptedException {
    AtomicReference<Footprint> last = new AtomicReference<>(this);
    try {
      Await.until(
          name + " to let go of what it took",
          SETTLING,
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
