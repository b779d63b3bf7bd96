package io.baton.jepsen.replication;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.FaultRepair;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine with its own network namespace and directory. Each boot gets new PID and IPC namespaces
 * and runs as an unprivileged user, so killing the machine ends all of its processes at once.
 */
final class Machine {
  private static final String USER = "nobody";
  private static final List<String> AS_USER =
      List.of("setpriv", "--reuid=" + USER, "--regid=65534", "--clear-groups");

  private final String name;
  private final ProcessLocation location;
  private final Path directory;
  private final Path log;
  private @Nullable ChildProcess running;

  Machine(String name, ProcessLocation location, Path directory, Path log) {
    this.name = name;
    this.location = location;
    this.directory = directory;
    this.log = log;
  }

  /** Returns the name within the cluster, such as {@code n1}. */
  String name() {
    return name;
  }

  String address() {
    return location.bindHost();
  }

  /** Returns the working directory of the machine's processes, which survives a kill. */
  Path directory() {
    return directory;
  }

  /** Kills the machine, and gives it an empty directory and an intact network. */
  void reset() {
    kill();
    require(List.of("iptables", "-w", "-F"));
    if (Files.exists(directory)) {
      TemporaryDirectories.delete(directory);
    }
    require(List.of("install", "-d", "-o", USER, directory.toString()));
  }

  /** Writes a file that belongs to the machine's user, and returns its path. */
  Path write(String file, String text) throws IOException {
    Path path = Files.writeString(directory.resolve(file), text);
    return Files.setOwner(path, Files.getOwner(directory));
  }

  /** Runs a command as the machine's user, and throws if it fails. */
  void run(List<String> command) {
    require(concat(concat(AS_USER, List.of("env", "-C", directory.toString())), command));
  }

  /** Starts the machine, which runs until it is killed or the command exits. */
  void boot(List<String> command, Map<String, String> environment) {
    // The kernel can share the CPU between sessions. The shell stays PID 1 and reaps orphans.
    List<String> init =
        List.of(
            "setsid",
            "unshare",
            "--pid",
            "--kill-child",
            "--mount-proc",
            "--ipc",
            "bash",
            "-c",
            "\"$@\"; exit",
            "init");
    ProcessBuilder builder = builder(concat(init, concat(AS_USER, command)));
    builder.directory(directory.toFile()).environment().put("HOME", directory.toString());
    builder.environment().putAll(environment);
    running = ChildProcess.start(name, builder);
  }

  boolean isRunning() {
    return running != null && running.isAlive();
  }

  /** Kills all processes, and returns when they are gone. */
  void kill() {
    if (running != null) {
      Process unshare = running.process();
      List<ProcessHandle> init = unshare.children().toList();
      init.forEach(ProcessHandle::destroyForcibly);
      if (init.isEmpty()) {
        running.kill9();
      }
      unshare.onExit().join();
      running = null;
    }
  }

  /** Sends SIGKILL to the machine's oldest process of that name. Returns false if there is none. */
  boolean killProcess(String processName) {
    return processes().stream()
        .filter(process -> hasName(process, processName))
        .min(
            Comparator.comparing(
                    (ProcessHandle process) -> process.info().startInstant().orElse(Instant.MAX))
                .thenComparing(ProcessHandle::pid))
        .map(ProcessHandle::destroyForcibly)
        .orElse(false);
  }

  /** Freezes all processes, including those that are forked in the meantime. */
  FaultRepair freeze() {
    Set<ProcessHandle> frozen = new HashSet<>();
    while (frozen.addAll(processes())) {
      signal("-STOP", frozen);
    }
    return FaultRepair.once(() -> signal("-CONT", frozen));
  }

  /** Drops all packets to and from the addresses. */
  FaultRepair cutOff(List<String> addresses) {
    String list = String.join(",", addresses);
    return FaultRepair.all(List.of(drop("INPUT", "-s", list), drop("OUTPUT", "-d", list)));
  }

  /** Drops the packets that come from one port of another machine. */
  FaultRepair dropFrom(Machine source, int port) {
    return drop("INPUT", "-s", source.address(), "-p", "tcp", "--sport", Integer.toString(port));
  }

  private FaultRepair drop(String... match) {
    List<String> rule = concat(List.of(match), List.of("-j", "DROP"));
    require(concat(List.of("iptables", "-w", "-A"), rule));
    return FaultRepair.once(() -> require(concat(List.of("iptables", "-w", "-D"), rule)));
  }

  private List<ProcessHandle> processes() {
    return running == null ? List.of() : running.process().descendants().toList();
  }

  private static boolean hasName(ProcessHandle process, String processName) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), "comm"))
          .strip()
          .equals(processName);
    } catch (IOException exited) {
      return false;
    }
  }

  private void signal(String signal, Set<ProcessHandle> processes) {
    List<String> pids =
        processes.stream()
            .filter(ProcessHandle::isAlive)
            .map(process -> Long.toString(process.pid()))
            .toList();
    if (!pids.isEmpty()) {
      // The exit code is not 0 if a process has ended in the meantime.
      int unused = exitCode(concat(List.of("kill", signal), pids));
    }
  }

  private void require(List<String> command) {
    if (exitCode(command) != 0) {
      throw new IllegalStateException(String.join(" ", command) + " failed; see " + log);
    }
  }

  private int exitCode(List<String> command) {
    return ChildProcess.start(command.get(0), builder(command))
        .process()
        .onExit()
        .join()
        .exitValue();
  }

  private ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(concat(location.prefix(), command))
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().keySet().retainAll(Set.of("PATH"));
    return builder;
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
