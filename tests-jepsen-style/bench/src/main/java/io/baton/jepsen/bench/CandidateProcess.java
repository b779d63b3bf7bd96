package io.baton.jepsen.bench;

import io.baton.jepsen.machine.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A child process that runs {@link CandidateMain}. */
final class CandidateProcess {
  private final ChildProcess process;
  private final BufferedReader output;

  /**
   * Starts the process.
   *
   * @param electionArguments the arguments returned by {@link SystemUnderTest#createElection}
   */
  CandidateProcess(List<String> electionArguments, String name) {
    List<String> command =
        new ArrayList<>(
            List.of(
                ServerProcesses.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                CandidateMain.class.getName()));
    command.addAll(electionArguments);
    command.add(name);
    process =
        ChildProcess.start(
            name, new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
    output = process.process().inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Blocks until the candidate is elected, and returns the {@link System#nanoTime} of its election.
   */
  long awaitElected() {
    try {
      String line = output.readLine();
      if (line == null) {
        throw new IllegalStateException("the candidate exited before it was elected");
      }
      return Long.parseLong(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void kill() {
    process.kill9();
  }
}
