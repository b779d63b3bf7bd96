package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.ChildProcess;
import java.util.List;

/** Measures the CPU time of a short-lived command. */
final class CommandCost {
  private static final int REPETITIONS = 6;

  private CommandCost() {}

  /**
   * Runs the command several times, and returns its average CPU time. The kernel reports the CPU
   * time of exited child processes in hundredths of a second.
   */
  static double cpuSeconds(List<String> commandLine) throws InterruptedException {
    long before = ProcessUsage.exitedChildrenCpuMillis();
    for (int i = 0; i < REPETITIONS; i++) {
      int status = start(commandLine).process().waitFor();
      if (status != 0) {
        throw new IllegalStateException(
            String.join(" ", commandLine) + " exited with status " + status);
      }
    }
    return (ProcessUsage.exitedChildrenCpuMillis() - before) / 1e3 / REPETITIONS;
  }

  static ChildProcess start(List<String> commandLine) {
    return ChildProcess.start(
        commandLine.get(0),
        new ProcessBuilder(commandLine)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }
}
