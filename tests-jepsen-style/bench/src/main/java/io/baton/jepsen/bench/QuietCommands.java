package io.baton.jepsen.bench;

import io.baton.jepsen.machine.ChildProcess;
import java.util.List;

/** Starts commands whose output is discarded. */
final class QuietCommands {
  private QuietCommands() {}

  static ChildProcess start(List<String> commandLine) {
    return ChildProcess.start(
        commandLine.get(0),
        new ProcessBuilder(commandLine)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }
}
