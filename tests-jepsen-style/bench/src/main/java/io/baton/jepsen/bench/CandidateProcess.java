package io.baton.jepsen.bench;

import io.baton.jepsen.bench.CandidateMain.Step;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A child process that runs {@link CandidateMain}. */
final class CandidateProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String name;
  private final ChildProcess process;
  private final Map<Step, Long> firstNanos = new ConcurrentHashMap<>();

  CandidateProcess(Candidacy candidacy, String name) {
    this.name = name;
    List<String> command =
        new ArrayList<>(
            List.of(
                ServerProcesses.java(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-Dslf4j.internal.verbosity=WARN",
                "-cp",
                candidacy.libraries() + System.getProperty("java.class.path")));
    command.addAll(ChildProcess.JVM_WARNINGS_TO_STDERR);
    command.add(CandidateMain.class.getName());
    command.add(name);
    command.addAll(candidacy.toArguments());
    process =
        ChildProcess.start(
            name, new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
    Thread reader = new Thread(this::readSteps, "candidate-" + name);
    reader.setDaemon(true);
    reader.start();
  }

  private void readSteps() {
    try {
      process
          .process()
          .inputReader(StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split(" ", -1))
          .forEach(words -> firstNanos.putIfAbsent(Step.valueOf(words[0]), Long.valueOf(words[1])));
    } catch (UncheckedIOException killed) {
      // A step that is missing makes await fail.
    }
  }

  /** Blocks until the process has taken a step, and returns the {@link System#nanoTime} of that. */
  long await(Step step) throws InterruptedException {
    return Await.value(
        "a candidate to report " + step, TIMEOUT, () -> Optional.ofNullable(firstNanos.get(step)));
  }

  String name() {
    return name;
  }

  boolean hasTaken(Step step) {
    return firstNanos.containsKey(step);
  }

  /**
   * Makes the process give up its roles, and returns the {@link System#nanoTime} at which it began.
   */
  long resign() throws InterruptedException {
    try {
      process.process().getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return await(Step.RESIGNING);
  }

  /** Makes the process give up its roles, and blocks until it has exited. */
  void resignAndExit() throws InterruptedException {
    var _ = resign();
    Await.until("a candidate to exit", TIMEOUT, () -> !process.process().isAlive());
  }

  /** Stops the process without closing its connections, as the loss of its machine would. */
  void freeze() {
    var _ = process.freeze();
  }

  /** Kills the process. */
  @Override
  public void close() {
    process.kill9();
  }
}
