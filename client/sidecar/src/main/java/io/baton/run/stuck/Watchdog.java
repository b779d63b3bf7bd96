package io.baton.run.stuck;

import io.baton.run.os.DatagramReceiver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives a command's keepalives by the protocol of sd_notify(3). Thread-safe.
 *
 * <p>The socket is abstract, so that a daemon still reaches it after a chroot or a change of its
 * user. Any local process can send to such a socket, so each sender is verified. The command gets
 * no {@code WATCHDOG_PID}, which would disable the watchdog behind a wrapper script.
 */
public final class Watchdog implements AutoCloseable {
  /** The variables of the protocol. Those that the supervisor has inherited are its own. */
  public static final List<String> VARIABLES =
      List.of("NOTIFY_SOCKET", "WATCHDOG_USEC", "WATCHDOG_PID");

  /**
   * What the current instance has sent.
   *
   * @param timeout what the instance was told, or zero if it got no socket
   * @param due whether it has a socket, and it or an earlier instance has sent a keepalive
   * @param triggered whether it has reported its own failure with {@code WATCHDOG=trigger}
   * @param stopping whether it has announced its stop, during which no keepalives are due
   */
  record Signs(
      Duration timeout, long keepalives, boolean due, boolean triggered, boolean stopping) {
    static final Signs NONE = new Signs(Duration.ZERO, 0, false, false, false);

    Signs after(String message) {
      List<String> lines = message.lines().toList();
      return new Signs(
          timeout,
          keepalives + (lines.contains("WATCHDOG=1") ? 1 : 0),
          due || lines.contains("WATCHDOG=1"),
          triggered || lines.contains("WATCHDOG=trigger"),
          // A worker of a daemon may announce its own stop, while the others go on.
          lines.contains("STOPPING=1") || (stopping && !lines.contains("WATCHDOG=1")));
    }
  }

  private final Supplier<Duration> maxSilence;
  private final Consumer<String> log;
  private @Nullable DatagramReceiver socket;
  private Signs signs = Signs.NONE;
  private boolean used;

  Watchdog(Supplier<Duration> maxSilence, Consumer<String> log) {
    this.maxSilence = maxSilence;
    this.log = log;
  }

  /** Returns the variables for the instance that is starting, whose signs count from now on. */
  public Map<String, String> onStart() {
    Duration timeout = maxSilence.get();
    try {
      return begin(timeout);
    } catch (IOException e) {
      log.accept("warning: the command gets no watchdog socket: " + e.getMessage());
      return Map.of();
    }
  }

  private synchronized Map<String, String> begin(Duration timeout) throws IOException {
    // A new socket keeps the late messages of the previous instance out.
    close();
    if (timeout.isZero()) {
      return Map.of();
    }
    String name = "baton/notify/" + UUID.randomUUID();
    DatagramReceiver opened = new DatagramReceiver("\0" + name);
    socket = opened;
    signs = new Signs(timeout, 0, used, false, false);
    Thread reader = new Thread(() -> read(opened), "baton-notify");
    reader.setDaemon(true);
    reader.start();
    return Map.of(
        "NOTIFY_SOCKET",
        "@" + name,
        "WATCHDOG_USEC",
        Long.toString(TimeUnit.MICROSECONDS.convert(timeout)));
  }

  /** Reads at once, because {@code systemd-notify} waits until its message has been received. */
  private void read(DatagramReceiver from) {
    try {
      while (isCurrent(from)) {
        DatagramReceiver.Message message = from.receive();
        if (message.isFromTrustedSender()) {
          record(from, message.text());
        }
      }
    } catch (IOException e) {
      log.accept("warning: cannot receive the command's keepalives: " + e.getMessage());
    } finally {
      release(from);
    }
  }

  private synchronized boolean isCurrent(DatagramReceiver from) {
    return from.equals(socket);
  }

  private synchronized void record(DatagramReceiver from, String message) {
    if (isCurrent(from)) {
      signs = signs.after(message);
      used = signs.due();
    }
  }

  /** A failure of the socket must not look like a silent command. */
  private synchronized void release(DatagramReceiver from) {
    if (isCurrent(from)) {
      close();
    }
    from.close();
  }

  synchronized Signs signs() {
    return signs;
  }

  @Override
  public synchronized void close() {
    if (socket != null) {
      socket.shutDown();
    }
    socket = null;
    signs = Signs.NONE;
  }
}
