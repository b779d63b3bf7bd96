package io.baton.run.stuck;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.baton.run.guard.Program;
import io.baton.run.os.DatagramReceiver;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.SocketDirectory;
import io.baton.run.os.Spawner;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives a command's keepalives by the protocol of sd_notify(3). Thread-safe.
 *
 * <p>The socket is a file, because Ruby's and Rust's clients cannot reach an abstract one. Any
 * local process can send to it, so each sender is verified.
 */
public final class Watchdog implements AutoCloseable {
  /** The variables of the protocol. Those that the supervisor has inherited are its own. */
  public static final List<String> VARIABLES =
      List.of("NOTIFY_SOCKET", "WATCHDOG_USEC", "WATCHDOG_PID");

  private static final int SEARCH_CHUNK_BYTES = 1 << 20;
  private static final int MAX_SEARCH_CHUNKS = 32;
  private static final String PID = "WATCHDOG_PID";

  /**
   * What the current instance has sent.
   *
   * @param timeout what the instance was told or has asked for, or zero if it got no socket
   * @param due whether it has a socket, and it or an earlier instance has sent a keepalive
   * @param triggered whether it has reported its own failure with {@code WATCHDOG=trigger}
   * @param stopping whether it has announced its stop, during which no keepalives are due
   * @param extendedUntilNanos the end of a long step, by {@code EXTEND_TIMEOUT_USEC}
   */
  public record Signs(
      Duration timeout,
      long keepalives,
      boolean due,
      boolean triggered,
      boolean stopping,
      OptionalLong extendedUntilNanos) {
    public static final Signs NONE = initial(Duration.ZERO, false);

    /** Programs send the largest number for "no limit", which must not overflow. */
    private static final double MAX_NANOS = Duration.ofDays(365).toNanos();

    public static Signs initial(Duration timeout, boolean due) {
      return new Signs(timeout, 0, due, false, false, OptionalLong.empty());
    }

    public Signs after(String message, long nowNanos) {
      List<String> lines = message.lines().toList();
      boolean keepalive = lines.contains("WATCHDOG=1");
      boolean stepEnded = keepalive || lines.contains("READY=1");
      return new Signs(
          duration(lines, "WATCHDOG_USEC=").orElse(timeout),
          keepalives + (keepalive ? 1 : 0),
          due || keepalive,
          triggered || lines.contains("WATCHDOG=trigger"),
          // A worker of a daemon may announce its own stop, while the others go on.
          lines.contains("STOPPING=1") || (stopping && !keepalive),
          duration(lines, "EXTEND_TIMEOUT_USEC=")
              .map(step -> OptionalLong.of(nowNanos + step.toNanos()))
              .orElse(stepEnded ? OptionalLong.empty() : extendedUntilNanos));
    }

    boolean isExtendedAt(long nowNanos) {
      return extendedUntilNanos.orElse(nowNanos) - nowNanos > 0;
    }

    private static Optional<Duration> duration(List<String> lines, String key) {
      return lines.stream()
          .filter(line -> line.matches(key + "\\d+"))
          .map(line -> 1_000 * Double.parseDouble(line.substring(key.length())))
          .map(nanos -> Duration.ofNanos((long) Math.min(nanos, MAX_NANOS)))
          .findFirst();
    }
  }

  private final Consumer<String> log;
  private @Nullable DatagramReceiver socket;
  private @Nullable SocketDirectory directory;
  private Signs signs = Signs.NONE;
  private boolean used;

  Watchdog(Consumer<String> log) {
    this.log = log;
  }

  /** Returns the program with the protocol's variables, unless the timeout is zero. */
  synchronized Program offerTo(Program program, Duration timeout) {
    // A new socket keeps the late messages of the previous instance out.
    close();
    if (timeout.isZero()) {
      return program;
    }
    Map<String, String> variables = new LinkedHashMap<>(program.variables());
    try {
      variables.put("NOTIFY_SOCKET", open().toString());
    } catch (IOException e) {
      log.accept("warning: the command gets no watchdog socket: " + e.getMessage());
      return program;
    }
    variables.put("WATCHDOG_USEC", Long.toString(TimeUnit.MICROSECONDS.convert(timeout)));
    signs = Signs.initial(timeout, used);
    List<String> arguments = new ArrayList<>(program.arguments());
    if (readsPid(arguments.getFirst())) {
      arguments.addAll(0, List.of(Program.SHELL, "-c", PID + "=$$ exec \"$@\"", "sh"));
    }
    return new Program(arguments, variables);
  }

  private Path open() throws IOException {
    directory = SocketDirectory.below(SocketDirectory.defaultParents(), "notify");
    DatagramReceiver opened = new DatagramReceiver(directory.socket());
    socket = opened;
    Thread.ofPlatform().name("baton-notify").daemon().start(() -> read(opened));
    return directory.socket();
  }

  /**
   * Returns whether the executable itself has the variable's name. Some clients need the variable,
   * but if it had the PID of a wrapper, it would disable the watchdog of the wrapper's child.
   */
  private static boolean readsPid(String command) {
    try (InputStream file =
        new FileInputStream(Spawner.locate(command, InheritedEnvironment.fromLauncher()))) {
      String text = "";
      for (int i = 0; i < MAX_SEARCH_CHUNKS && !text.contains(PID); i++) {
        String overlap = text.substring(Math.max(0, text.length() - PID.length()));
        text = overlap + new String(file.readNBytes(SEARCH_CHUNK_BYTES), ISO_8859_1);
      }
      return text.contains(PID);
    } catch (IOException unreadable) {
      return false;
    }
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
      signs = signs.after(message, System.nanoTime());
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
    if (directory != null) {
      directory.delete();
    }
    socket = null;
    directory = null;
    signs = Signs.NONE;
  }
}
