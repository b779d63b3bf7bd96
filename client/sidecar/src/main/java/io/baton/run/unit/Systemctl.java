package io.baton.run.unit;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Calls systemd through {@code systemctl}, which needs no D-Bus daemon. Thread-safe. */
public final class Systemctl {
  /** The timeout of a job, which the unit's own timeouts limit. */
  static final Duration NO_TIMEOUT = Duration.ofDays(3_650);

  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(2);

  /** Keeps the output within what the guard passes on. */
  private static final int UNITS_PER_QUERY = 10;

  /** Runs programs. */
  public interface Runner {
    /**
     * Returns the program's standard output.
     *
     * @throws IOException if it fails, or was killed after the timeout
     * @throws InterruptedException after it has been killed
     */
    String run(List<String> command, Duration timeout) throws IOException, InterruptedException;
  }

  private final Runner runner;

  Systemctl(Runner runner) {
    this.runner = runner;
  }

  /** Returns the properties, whose names are separated by commas, of each unit. */
  List<UnitProperties> show(String properties, Collection<String> units)
      throws IOException, InterruptedException {
    List<UnitProperties> shown = new ArrayList<>();
    int done = 0;
    do {
      List<String> batch = units.stream().skip(done).limit(UNITS_PER_QUERY).toList();
      shown.addAll(
          UnitProperties.parse(run(List.of("show", "-p", properties), batch, QUERY_TIMEOUT)));
      done += batch.size();
    } while (done < units.size());
    return shown;
  }

  UnitProperties show(String properties, String unit) throws IOException, InterruptedException {
    return show(properties, List.of(unit)).get(0);
  }

  /** Throws if {@code systemd.service_watchdog=0} or {@code systemctl} has turned them off. */
  void requireWatchdogs() throws IOException, InterruptedException {
    if (!show("ServiceWatchdogs", List.of()).get(0).is("ServiceWatchdogs", "yes")) {
      throw new IOException(
          "--unit needs systemd's watchdogs; turn them on with: systemctl service-watchdogs yes");
    }
  }

  /** Runs a subcommand such as {@code start}, and waits for its jobs. */
  void call(String subcommand, Collection<String> units, Duration timeout)
      throws IOException, InterruptedException {
    var _ = run(List.of(subcommand.split(" ", -1)), units, timeout);
  }

  void call(String subcommand, String... units) throws IOException, InterruptedException {
    call(subcommand, List.of(units), NO_TIMEOUT);
  }

  private String run(List<String> arguments, Collection<String> units, Duration timeout)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("systemctl", "--no-ask-password"));
    command.addAll(arguments);
    command.add("--");
    command.addAll(units);
    try {
      return runner.run(command, timeout);
    } catch (IOException e) {
      String call = ("systemctl " + arguments.get(0) + " " + String.join(" ", units)).strip();
      throw new IOException(call + ": " + e.getMessage(), e);
    }
  }
}
