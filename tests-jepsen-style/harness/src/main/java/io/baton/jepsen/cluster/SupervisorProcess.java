package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.Signals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** One {@code baton run}, with its guard and its command. */
public final class SupervisorProcess implements AutoCloseable {
  private static final String GUARD = "GuardMain";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ChildProcess supervisor;

  private SupervisorProcess(ChildProcess supervisor) {
    this.supervisor = supervisor;
  }

  /**
   * Starts it; doesn't wait.
   *
   * @param options of {@code baton run}, and behind {@code --} the command
   */
  public static SupervisorProcess start(
      Path home, ProcessLocation site, String member, List<String> options, Path log) {
    List<String> line = new ArrayList<>(site.prefix());
    line.addAll(List.of(home.resolve("bin/baton").toString(), "run"));
    line.addAll(options);
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(site.environment());
    builder.environment().put("BATON_JAVA_OPTS", String.join(" ", site.jvmOptions()));
    return start(member, builder);
  }

  /** Starts a process that is, or replaces itself with, {@code baton run}. Does not wait. */
  public static SupervisorProcess start(String member, ProcessBuilder builder) {
    // Planned moves wait for the settle time. An empty value selects the product's default.
    builder.environment().putIfAbsent("BATON_SETTLE_TIME", "2s");
    return new SupervisorProcess(ChildProcess.start("baton run of " + member, builder));
  }

  /** Returns the supervisor's exit code, or nothing while it is running. */
  public OptionalInt exitCode() {
    return isAlive() ? OptionalInt.empty() : OptionalInt.of(supervisor.process().exitValue());
  }

  /** Whether the supervisor lives. */
  public boolean isAlive() {
    return supervisor.isAlive();
  }

  /** The supervisor's process. */
  public ProcessHandle supervisor() {
    return supervisor.process().toHandle();
  }

  /** The guard's process, which may be a new one. */
  public ProcessHandle guard() throws InterruptedException {
    return Await.value("a guard", TIMEOUT, this::presentGuard);
  }

  /** Returns the guard's JVM if there is one now. In a PID namespace it is a grandchild. */
  public Optional<ProcessHandle> presentGuard() {
    return supervisor().descendants().filter(SupervisorProcess::isGuard).findFirst();
  }

  private static boolean isGuard(ProcessHandle process) {
    String arguments = procFile(process, "cmdline");
    return arguments.split("\0", 2)[0].endsWith("java") && arguments.contains(GUARD);
  }

  /** Returns the descendant that has the given PID in its own PID namespace. */
  public Optional<ProcessHandle> descendant(long ownPid) {
    return supervisor()
        .descendants()
        .filter(process ->
            procFile(process, "status")
                .lines()
                .anyMatch(line -> line.startsWith("NSpid:") && line.endsWith("\t" + ownPid)))
        .findFirst();
  }

  /** Returns an empty string if the process has exited. */
  private static String procFile(ProcessHandle process, String name) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), name), StandardCharsets.ISO_8859_1);
    } catch (IOException exited) {
      return "";
    }
  }

  /** All processes of the node: the supervisor, the guard, and all that the command has started. */
  public List<ProcessHandle> node() {
    List<ProcessHandle> all = new ArrayList<>(supervisor().descendants().toList());
    all.add(supervisor());
    return all;
  }

  /** Kills every process of the node before any of them can react, as a power failure would. */
  public void killNode() {
    List<ProcessHandle> processes = node();
    Signals.send("STOP", processes);
    processes.forEach(ProcessHandle::destroyForcibly);
    supervisor.kill9();
  }

  /** Stops the supervisor gracefully. */
  @Override
  public void close() {
    if (supervisor.isAlive()) {
      Signals.send("CONT", node());
      var _ = supervisor.stop();
    }
  }
}
