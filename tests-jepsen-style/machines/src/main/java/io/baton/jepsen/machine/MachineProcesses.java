package io.baton.jepsen.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the processes of one {@link Machine}, including daemons that have left their parent. A
 * process belongs to the machine if the machine has started it, if it is in the machine's network
 * namespace, if it inherited the machine's environment variable, or if it descends from such a
 * process.
 */
final class MachineProcesses {
  private static final String VARIABLE = "TEST_MACHINE";

  private final String id = UUID.randomUUID().toString();
  private final Optional<Path> namespace;
  private final Set<ProcessHandle> started = ConcurrentHashMap.newKeySet();

  /** Takes the file of the machine's network namespace, if it has one. */
  MachineProcesses(Optional<Path> namespace) {
    this.namespace = namespace;
  }

  /** Returns the variable that every process of the machine must be started with. */
  Map<String, String> environment() {
    return Map.of(VARIABLE, id);
  }

  /** Adds a process that the machine has started, and that may overwrite its environment. */
  void add(ProcessHandle process) {
    started.add(process);
  }

  /** Returns the processes that have not exited. */
  List<ProcessHandle> list() {
    List<ProcessHandle> all = ProcessHandle.allProcesses().toList();
    Set<ProcessHandle> found = new HashSet<>(all.stream().filter(this::isMarked).toList());
    boolean grew = !found.isEmpty();
    while (grew) {
      grew =
          found.addAll(
              all.stream()
                  .filter(one -> one.parent().filter(found::contains).isPresent())
                  .toList());
    }
    return all.stream().filter(found::contains).filter(MachineProcesses::isRunning).toList();
  }

  /** Stops all processes, including those that are forked in the meantime, and returns them. */
  Set<ProcessHandle> stopAll() {
    Set<ProcessHandle> stopped = new HashSet<>();
    while (stopped.addAll(list())) {
      Signals.send("STOP", stopped);
    }
    return stopped;
  }

  /** Returns whether any thread of the process is left, so that it may still have open files. */
  static boolean isRunning(ProcessHandle process) {
    String status = procFile(process, "status");
    return process.isAlive()
        && !status.isEmpty()
        && Stream.of("State:\tZ", "Threads:\t1\n").anyMatch(line -> !status.contains(line));
  }

  private boolean isMarked(ProcessHandle process) {
    try {
      return started.contains(process)
          || procFile(process, "environ").contains(VARIABLE + "=" + id)
          || (namespace.isPresent()
              && Files.isSameFile(namespace.get(), Path.of("/proc/" + process.pid(), "ns/net")));
    } catch (IOException exited) {
      return false;
    }
  }

  /** Returns a file of the process in /proc, or an empty string if it cannot be read. */
  static String procFile(ProcessHandle process, String name) {
    try {
      return Files.readString(Path.of("/proc/" + process.pid(), name), StandardCharsets.ISO_8859_1);
    } catch (IOException exited) {
      return "";
    }
  }
}
