package io.baton.prove;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the runner's child processes. */
final class LoggedCommand {
  private LoggedCommand() {}

  /** Runs a command with its output in the log, kills it at the timeout, and returns its code. */
  static int run(ProcessBuilder builder, Path log, Duration timeout)
      throws IOException, InterruptedException {
    Process process =
        builder
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
      killTree(process.toHandle());
      Files.writeString(
          log, "\nKilled after " + timeout.toMinutes() + " minutes.\n", StandardOpenOption.APPEND);
    }
    return process.waitFor();
  }

  /** Kills a process and its descendants. */
  static void killTree(ProcessHandle process) {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
