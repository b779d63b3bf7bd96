package io.baton.jepsen.floating;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A network namespace of a lab, with the interface eth0 and a directory for its files and logs. */
record LabHost(String name, String mac, ProcessLocation location, Path directory) {
  /**
   * Returns a location that gives each process its own session, between which the kernel shares the
   * CPU.
   */
  ProcessLocation inOwnSession() {
    List<String> prefix = new ArrayList<>(location.prefix());
    prefix.add("setsid");
    return new ProcessLocation(
        location.bindHost(),
        location.advertisedHost(),
        location.harnessHost(),
        location.apiPort(),
        location.httpPort(),
        location.raftPort(),
        prefix,
        location.environment(),
        location.jvmOptions());
  }

  ProcessBuilder builder(String logName, List<String> command) {
    List<String> line = new ArrayList<>(inOwnSession().prefix());
    line.addAll(command);
    return new ProcessBuilder(line)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(logName).toFile()));
  }

  ChildProcess start(String logName, String... command) {
    return ChildProcess.start(logName + " on " + name, builder(logName, List.of(command)));
  }

  /** Runs a shell script and returns its output, or throws if it fails. */
  String run(String script) {
    return run(location.prefix(), script);
  }

  static String run(List<String> prefix, String script) {
    List<String> line = new ArrayList<>(prefix);
    line.addAll(List.of("sh", "-ec", script));
    try {
      Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(script + " failed: " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a file, and returns its path. */
  String write(String file, String text) {
    try {
      return Files.writeString(directory.resolve(file), text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path log(String logName) {
    return directory.resolve(logName + ".log");
  }

  String readLog(String logName) {
    try {
      return Files.readString(log(logName));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Configures the floating address permanently. */
  void addAddress(AddressFamily family) {
    run(
        "ip address add dev eth0 "
            + family.withPrefix()
            + (family == AddressFamily.IPV6 ? " nodad" : ""));
  }

  void removeAddress(AddressFamily family) {
    run("ip address flush dev eth0 to " + family.address());
  }

  /**
   * Returns the kernel's description of the floating address, or an empty string if it is absent.
   */
  String showAddress(AddressFamily family) {
    return run("ip -oneline address show to " + family.address());
  }
}
