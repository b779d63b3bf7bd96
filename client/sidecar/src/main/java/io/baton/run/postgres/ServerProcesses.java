package io.baton.run.postgres;

import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and signals the server's processes. A process counts only if it runs PostgreSQL in this
 * data directory. The server may be in a PID namespace of its own, so the PIDs in its files and
 * views are translated. Thread-safe.
 */
final class ServerProcesses {
  /** The content of {@code postmaster.pid}, which the server writes line by line. */
  record LockFile(List<String> lines) {
    private String line(int index) {
      return index < lines.size() ? lines.get(index).strip() : "";
    }

    int pid() {
      return line(0).matches("[0-9]{1,9}") ? Integer.parseInt(line(0)) : 0;
    }

    String port() {
      return line(3);
    }

    /** Returns the directory of the socket, or else an address at which the server listens. */
    String host() {
      String socket = line(4);
      if (!socket.isEmpty()) {
        // A relative directory is one in the data directory. An abstract socket begins with @.
        return socket.startsWith("@") ? socket : Path.of(line(1)).resolve(socket).toString();
      }
      return List.of("*", "0.0.0.0", "::").contains(line(5)) ? "localhost" : line(5);
    }

    String status() {
      return line(7).isEmpty() ? "starting" : line(7);
    }
  }

  /** A running postmaster, with its PID in this namespace. */
  record Postmaster(int pid, LockFile lockFile) {
    boolean isReady() {
      return lockFile.status().equals("ready");
    }

    boolean isStarting() {
      return lockFile.status().equals("starting");
    }
  }

  private final DataDirectory data;
  private volatile int lastPostmaster;

  ServerProcesses(DataDirectory data) {
    this.data = data;
  }

  LockFile lockFile() throws IOException {
    return new LockFile(StateFiles.read(data.resolve("postmaster.pid")).lines().toList());
  }

  Optional<Postmaster> postmaster() throws IOException {
    LockFile lockFile = lockFile();
    OptionalInt pid =
        hasPid(lastPostmaster, lockFile.pid())
            ? OptionalInt.of(lastPostmaster)
            : find(lockFile.pid());
    if (pid.isEmpty()) {
      return Optional.empty();
    }
    lastPostmaster = pid.getAsInt();
    return Optional.of(new Postmaster(pid.getAsInt(), lockFile));
  }

  /** Finds the process that the server knows by this PID. */
  OptionalInt find(int serverPid) throws IOException {
    if (serverPid == 0) {
      return OptionalInt.empty();
    }
    return hasPid(serverPid, serverPid)
        ? OptionalInt.of(serverPid)
        : all().stream().mapToInt(pid -> pid).filter(pid -> hasPid(pid, serverPid)).findFirst();
  }

  private boolean hasPid(int pid, int serverPid) {
    return isServerProcess(pid) && serverPidOf(pid) == serverPid;
  }

  /** Returns the PID by which the server knows the process. */
  static int serverPidOf(int pid) {
    Matcher last =
        Pattern.compile("(?m)^NSpid:.*\\s([0-9]+)$").matcher(ProcessInfo.read(pid, "status"));
    return last.find() ? Integer.parseInt(last.group(1)) : pid;
  }

  boolean isServerProcess(int pid) {
    String name = ProcessInfo.read(pid, "comm").strip();
    try {
      return (name.equals("postgres") || name.equals("postmaster"))
          && Files.isSameFile(Path.of("/proc/" + pid + "/cwd"), data.path());
    } catch (IOException goneOrOfAnotherUser) {
      return false;
    }
  }

  List<Integer> all() throws IOException {
    return ofMachine().stream().filter(this::isServerProcess).toList();
  }

  /** Returns every process, whatever it runs. */
  static List<Integer> ofMachine() throws IOException {
    return StateFiles.list(Path.of("/proc")).stream()
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Integer::valueOf)
        .toList();
  }

  /** Returns a number from a file of {@code /proc/PID}, or 0 if the process is gone. */
  static long counter(int pid, String file, String name) {
    Matcher line =
        Pattern.compile("(?m)^" + name + ":\\s*([0-9]+)$").matcher(ProcessInfo.read(pid, file));
    return line.find() ? Long.parseLong(line.group(1)) : 0;
  }

  /** Returns how often the process has begun to wait. */
  static long waits(int pid) {
    return counter(pid, "status", "voluntary_ctxt_switches");
  }

  /** Returns the processes whose title names a type, such as {@code walsender}. */
  List<Integer> ofType(String type) throws IOException {
    return all().stream()
        .filter(pid ->
            ProcessInfo.read(pid, "cmdline").matches("(?s)postgres.*: " + type + "([ \\x00].*)?"))
        .toList();
  }

  /** Returns whether the process waits, and has handled every SIGHUP that was sent to it. */
  static boolean isAsleep(int pid) {
    String status = ProcessInfo.read(pid, "status");
    return status.contains("State:\tS") && !status.matches("(?s).*Pnd:\t[0-9a-f]*[13579bdf]\n.*");
  }

  /** Returns whether the process waits for an event or a timer, and so not for a disk. */
  static boolean isSleeping(int pid) {
    return ProcessInfo.read(pid, "status").contains("State:\tS");
  }

  /** Sends a signal, and also resumes the process, because a stopped one handles no signals. */
  static void signal(int pid, Signal signal) {
    signal.sendTo(pid);
    Signal.CONT.sendTo(pid);
  }
}
