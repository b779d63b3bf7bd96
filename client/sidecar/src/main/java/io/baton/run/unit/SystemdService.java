package io.baton.run.unit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** One of Baton's own systemd services, as the commands that install it control it. */
public final class SystemdService {
  static final Systemctl SYSTEMCTL = new Systemctl((command, timeout) -> run(command));

  private final String name;

  /** Creates the handle of a unit such as {@code baton-server.service}. */
  public SystemdService(String name) {
    this.name = name;
  }

  /** Returns the service that runs the group's member. */
  public static SystemdService ofGroup(String group) {
    return new SystemdService("baton-run@" + group + ".service");
  }

  /** Returns whether systemd is this machine's service manager. */
  public static boolean isSystemdRunning() {
    return Files.isDirectory(Path.of("/run/systemd/system"));
  }

  /** Throws if systemd has no such unit, or the unit is masked. */
  public void requireLoaded() throws IOException, InterruptedException {
    String state = SYSTEMCTL.show("LoadState", name).get("LoadState");
    if (!state.equals("loaded")) {
      throw new IOException(
          state.equals("not-found")
              ? name.replaceFirst("@.*", "@.service")
                  + " is missing; copy it from the distribution's directory examples to"
                  + " /etc/systemd/system"
              : "systemd cannot start " + name + ", whose state is " + state);
    }
  }

  /** Returns the id of the main process, or 0 if there is none. */
  public long pid() throws IOException, InterruptedException {
    return Long.parseLong(SYSTEMCTL.show("MainPID", name).get("MainPID"));
  }

  /** Enables and starts the service. It stays enabled after a power failure. */
  public void enableAndStart() throws IOException, InterruptedException {
    SYSTEMCTL.call("enable --now", name);
    var _ = run(List.of("sync", "-f", "/etc/systemd/system"));
  }

  /** Runs a subcommand of {@code systemctl} for this service, and waits for its jobs. */
  public void call(String subcommand) throws IOException, InterruptedException {
    SYSTEMCTL.call(subcommand, name);
  }

  /** Makes systemd read its units and drop-ins again. */
  public static void reloadUnits() throws IOException, InterruptedException {
    SYSTEMCTL.call("daemon-reload");
  }

  /** Returns the last two lines that the service has logged, as one line. */
  public String lastLogLines(Instant since) throws InterruptedException {
    try {
      var _ = run(List.of("journalctl", "--sync"));
      String start = "--since=@" + since.getEpochSecond();
      List<String> lines =
          run(List.of("journalctl", "-qocat", start, "_SYSTEMD_UNIT=" + name)).lines().toList();
      return String.join(" | ", lines.subList(Math.max(0, lines.size() - 2), lines.size()));
    } catch (IOException e) {
      return "(journalctl has failed: " + e.getMessage() + ")";
    }
  }

  @Override
  public String toString() {
    return name;
  }

  private static String run(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(errors.strip().replace('\n', ' '));
    }
    return output;
  }
}
