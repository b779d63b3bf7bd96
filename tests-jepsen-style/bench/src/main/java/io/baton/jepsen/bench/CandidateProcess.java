package io.baton.jepsen.bench;

import io.baton.jepsen.bench.CandidateMain.Step;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A child process that runs {@link CandidateMain}, or a command under {@code baton run}. */
final class CandidateProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String name;
  private final ChildProcess process;
  private final Map<Step, Long> firstNanos = new ConcurrentHashMap<>();

  CandidateProcess(Candidacy candidacy, String name) {
    this(name, new ProcessBuilder(command(candidacy, name)).redirectError(Redirect.INHERIT));
  }

  private CandidateProcess(String name, ProcessBuilder builder) {
    this.name = name;
    process = ChildProcess.start(name, builder);
    Thread reader = new Thread(this::readSteps, "candidate-" + name);
    reader.setDaemon(true);
    reader.start();
  }

  /** Starts {@code baton run}, which is elected when its command starts. */
  static CandidateProcess supervised(List<String> batonRun, String name) {
    List<String> command = new ArrayList<>(batonRun);
    command.addAll(List.of("sh", "-c", "echo " + Step.ELECTED + "; exec sleep 3600"));
    return new CandidateProcess(name, new ProcessBuilder(command).redirectErrorStream(true));
  }

  private static List<String> command(Candidacy candidacy, String name) {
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
    return command;
  }

  private void readSteps() {
    try {
      process.process().inputReader(StandardCharsets.UTF_8).lines().forEach(this::onLine);
    } catch (UncheckedIOException killed) {
      // A step that is missing makes await fail.
    }
  }

  private void onLine(String line) {
    if (line.matches("[A-Z]+ -?\\d+")) {
      String[] words = line.split(" ", -1);
      firstNanos.putIfAbsent(Step.valueOf(words[0]), Long.valueOf(words[1]));
    } else if (line.equals(Step.ELECTED.name())) {
      firstNanos.putIfAbsent(Step.ELECTED, System.nanoTime());
    } else if (line.contains("as a standby")) {
      firstNanos.putIfAbsent(Step.REGISTERED, System.nanoTime());
    }
  }

  /** Returns the resident memory of the process's descendants. */
  double childrenMegabytes() {
    double kilobytes = 0;
    for (ProcessHandle child : process.process().descendants().toList()) {
      try {
        String status = Files.readString(Path.of("/proc/" + child.pid(), "status"));
        kilobytes += Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return kilobytes / 1024;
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
