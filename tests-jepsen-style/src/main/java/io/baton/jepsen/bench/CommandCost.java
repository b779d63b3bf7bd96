package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ChildProcess;
import io.baton.jepsen.cluster.ProcessUsage;
import java.util.List;

/** Measures the CPU time of a short-lived command. */
final class CommandCost {
  private static final int TIMES = 6;

  private CommandCost() {}

  /**
   * Runs the command several times, and returns its average CPU time. The kernel reports the CPU
   * time of exited child processes in hundredths of a second.
   */
  static double cpuSeconds(List<String> line) throws InterruptedException {
    long before = ProcessUsage.endedChildrenMillis();
    for (int i = 0; i < TIMES; i++) {
      int status = start(line).process().waitFor();
      if (status != 0) {
        throw new IllegalStateException(String.join(" ", line) + " exited with status " + status);
      }
    }
    return (ProcessUsage.endedChildrenMillis() - before) / 1e3 / TIMES;
  }

  static ChildProcess start(List<String> line) {
    return ChildProcess.start(
        line.get(0),
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }
}
