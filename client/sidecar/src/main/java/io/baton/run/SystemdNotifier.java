package io.baton.run;

import io.baton.run.os.ThisProcess;
import io.baton.run.os.UnixDatagrams;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends sd_notify messages to systemd: readiness, status text, watchdog keepalives and extensions
 * of the stop timeout. systemd kills a supervisor whose messages do not arrive, so such a
 * supervisor must take no lease. Thread-safe.
 */
final class SystemdNotifier {
  /**
   * The environment variable that names systemd's socket. It is unset if systemd does not expect
   * notifications.
   */
  static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";

  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(1);
  private static final int KEEPALIVES_PER_TIMEOUT = 4;

  /** The watchdog is off during a stop, so a frozen supervisor must run into this timeout. */
  private static final String EXTEND_BY_10_SECONDS = "EXTEND_TIMEOUT_USEC=10000000";

  /** A busy systemd can have a full queue for a moment. */
  private static final Duration TOLERATED_OUTAGE = Duration.ofSeconds(5);

  private final String socket;
  private final Duration watchdogTimeout;
  private volatile @Nullable MonotonicDeadline stopDeadline;
  private volatile MonotonicDeadline toleratedUntil = MonotonicDeadline.after(TOLERATED_OUTAGE);
  private volatile String problem = "";

  /**
   * Tests the socket that the environment names. If it names none, notifications are discarded.
   *
   * @throws IOException if systemd expects notifications, and this process cannot send them
   */
  SystemdNotifier(Map<String, String> environment) throws IOException {
    socket = environment.getOrDefault(SOCKET_VARIABLE, "");
    String micros = environment.getOrDefault("WATCHDOG_USEC", "");
    boolean watched =
        micros.matches("[1-9][0-9]{0,14}")
            && Integer.toString(ThisProcess.PID).equals(environment.get("WATCHDOG_PID"));
    watchdogTimeout = watched ? Duration.ofNanos(Long.parseLong(micros) * 1_000) : Duration.ZERO;
    if (watched && socket.isEmpty()) {
      throw new IOException(
          "cannot notify systemd's watchdog, because " + SOCKET_VARIABLE + " is not set");
    }
    deliver("STATUS=starting");
  }

  /** Returns how often to call {@link #keepAlive}. */
  Duration interval() {
    Duration needed = watchdogTimeout.dividedBy(KEEPALIVES_PER_TIMEOUT);
    return needed.toMillis() > 0 && needed.compareTo(LONGEST_INTERVAL) < 0
        ? needed
        : LONGEST_INTERVAL;
  }

  /** Resets the watchdog, and extends the timeout of a stop that is within its deadline. */
  void keepAlive() {
    MonotonicDeadline stop = stopDeadline;
    try {
      deliver(
          stop == null || stop.hasPassed() ? "WATCHDOG=1" : "WATCHDOG=1\n" + EXTEND_BY_10_SECONDS);
      toleratedUntil = MonotonicDeadline.after(TOLERATED_OUTAGE);
      problem = "";
    } catch (IOException e) {
      if (toleratedUntil.hasPassed()) {
        problem = String.valueOf(e.getMessage());
      }
    }
  }

  /** Returns why the keepalives have been failing, or an empty string. */
  String problem() {
    return problem;
  }

  /** Reports a shutdown, for which systemd is asked to wait until the deadline. */
  void stopping(MonotonicDeadline deadline) {
    stopDeadline = deadline;
    send("STOPPING=1\n" + EXTEND_BY_10_SECONDS);
  }

  /** Reports that the start is complete, and retries for as long as an outage is tolerated. */
  void ready() throws IOException, InterruptedException {
    MonotonicDeadline deadline = MonotonicDeadline.after(TOLERATED_OUTAGE);
    while (true) {
      try {
        deliver("READY=1\nSTATUS=passive");
        return;
      } catch (IOException e) {
        if (deadline.hasPassed()) {
          throw e;
        }
        Thread.sleep(LONGEST_INTERVAL.toMillis() / 10);
      }
    }
  }

  /** Sends sd_notify lines whose loss does no harm, such as a status text. Does not block. */
  void send(String state) {
    try {
      deliver(state);
    } catch (IOException e) {
      // The keepalives detect a lasting failure.
    }
  }

  private void deliver(String state) throws IOException {
    try {
      if (!socket.isEmpty()) {
        // An environment variable cannot contain a NUL character, so systemd writes '@' for it.
        UnixDatagrams.send(socket.startsWith("@") ? "\0" + socket.substring(1) : socket, state);
      }
    } catch (IOException e) {
      throw new IOException(
          "cannot notify systemd at %s (%s); make the socket reachable, or unset %s"
              .formatted(socket, e.getMessage(), SOCKET_VARIABLE),
          e);
    }
  }
}
