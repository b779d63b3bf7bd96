package io.baton.run.stuck;

import io.baton.run.os.ProcessInfo;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from {@code /proc} on which TCP ports a program listens. */
final class ListeningPorts {
  // Columns of /proc/net/tcp.
  private static final int LOCAL_ADDRESS = 1;
  private static final int STATE = 3;
  private static final int INODE = 9;

  private static final String LISTEN = "0A";

  private ListeningPorts() {}

  /**
   * Returns the ports of these processes and their descendants, or empty if none was found and
   * {@code /proc} hides a process's files, as it does for a setuid program.
   */
  static Optional<Set<Integer>> ofTrees(List<Integer> roots) {
    Map<String, Integer> listeners = portsByLink();
    Set<Integer> ports = new HashSet<>();
    boolean hidden = false;
    for (int pid : ProcessEvidence.withDescendants(roots)) {
      File[] descriptors = new File("/proc/" + pid + "/fd").listFiles();
      if (descriptors == null) {
        hidden |= ProcessInfo.exists(pid);
        continue;
      }
      for (File descriptor : descriptors) {
        try {
          Integer port = listeners.get(Files.readSymbolicLink(descriptor.toPath()).toString());
          if (port != null) {
            ports.add(port);
          }
        } catch (IOException e) {
          hidden |= !(e instanceof NoSuchFileException);
        }
      }
    }
    return hidden && ports.isEmpty() ? Optional.empty() : Optional.of(ports);
  }

  /** Returns the port of each listening socket, by the target of its link in {@code fd}. */
  private static Map<String, Integer> portsByLink() {
    int self = (int) ProcessHandle.current().pid();
    Map<String, Integer> ports = new HashMap<>();
    Stream.of("net/tcp", "net/tcp6")
        .flatMap(table -> ProcessInfo.read(self, table).lines())
        .filter(row -> row.contains(" " + LISTEN + " "))
        .map(row -> row.strip().split(" +", -1))
        .filter(row -> row[STATE].equals(LISTEN))
        .forEach(row -> ports.put("socket:[" + row[INODE] + "]", portOf(row[LOCAL_ADDRESS])));
    return ports;
  }

  private static int portOf(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
  }
}
