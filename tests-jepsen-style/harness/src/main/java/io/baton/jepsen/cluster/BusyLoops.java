package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.ChildProcess;
import java.util.List;
import java.util.stream.Stream;

/** Processes that do nothing but compete for the CPUs. They exit if this process is killed. */
public final class BusyLoops implements AutoCloseable {
  private final List<ChildProcess> loops;

  private BusyLoops(List<ChildProcess> loops) {
    this.loops = loops;
  }

  /** Starts the given number of loops for each core. */
  public static BusyLoops perCore(int count) {
    String loop = "while kill -0 " + ProcessHandle.current().pid() + "; do :; done";
    return new BusyLoops(
        Stream.generate(() -> ChildProcess.start("busy loop", new ProcessBuilder("sh", "-c", loop)))
            .limit((long) count * Runtime.getRuntime().availableProcessors())
            .toList());
  }

  @Override
  public void close() {
    loops.forEach(ChildProcess::kill9);
  }
}
