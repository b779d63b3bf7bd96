package io.baton.run.postgres;

import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The progress action. It reads the kernel's counters, because a server accepts no connections
 * during much of its slow work, and shows no progress while it syncs files.
 */
record ProgressAction(Node node) {
  String run() throws IOException {
    if (node.processes.postmaster().isEmpty()) {
      return describeRepair();
    }
    List<Integer> startup = node.processes.ofType("startup");
    if (startup.isEmpty()) {
      return describe(
          "checkpoint",
          node.processes.ofType("checkpointer"),
          "wchar",
          "written since the server's start");
    }
    // While it waits for WAL, it reads the last page again and again.
    return startup.stream().allMatch(ServerProcesses::isSleeping)
        ? ""
        : describe("replay", startup, "rchar", "read");
  }

  private String describeRepair() throws IOException {
    for (int pid : ServerProcesses.ofMachine()) {
      String name = ProcessInfo.read(pid, "comm").strip();
      boolean own = name.startsWith("pg_") && namesData(pid);
      if (own && name.equals("pg_rewind")) {
        return describe("rewind", List.of(pid), "rchar", "read");
      } else if ((own && name.equals("pg_basebackup")) || runsIn(pid, node.files.download)) {
        return describe("clone", withDescendants(pid), "wchar", "written");
      } else if (node.processes.isServerProcess(pid)) {
        return describe("crash recovery", List.of(pid), "rchar", "read");
      }
    }
    return "";
  }

  private boolean namesData(int pid) {
    return List.of(ProcessInfo.read(pid, "cmdline").split("\0", -1)).stream()
        .anyMatch(word -> (word + "/").startsWith(node.data + "/"));
  }

  private static boolean runsIn(int pid, Path directory) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + pid + "/cwd")).equals(directory);
    } catch (IOException goneOrOfAnotherUser) {
      return false;
    }
  }

  private static List<Integer> withDescendants(int pid) {
    List<Integer> all = new ArrayList<>(List.of(pid));
    Descendants.childrenOf(pid).forEach(child -> all.addAll(withDescendants(child.pid())));
    return all;
  }

  /** A sync moves no bytes, so the waits count too, unless a process only sleeps and polls. */
  private static String describe(String work, List<Integer> pids, String counter, String verb) {
    long megabytes =
        pids.stream().mapToLong(pid -> ServerProcesses.counter(pid, "io", counter)).sum() >> 20;
    long waits =
        pids.stream()
            .filter(pid -> !ServerProcesses.isSleeping(pid))
            .mapToLong(ServerProcesses::waits)
            .sum();
    return pids.isEmpty()
        ? ""
        : work
            + ": "
            + megabytes
            + " MB "
            + verb
            + (waits == 0 ? "" : ", " + waits + " waits for I/O");
  }
}
