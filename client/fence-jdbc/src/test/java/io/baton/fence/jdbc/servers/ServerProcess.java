package io.baton.fence.jdbc.servers;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server's process, its temporary directory and its log. Root runs it as "nobody". */
final class ServerProcess implements AutoCloseable {
  private static final boolean ROOT = System.getProperty("user.name", "").equals("root");
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  final Path directory;
  final int port = freePort();
  private final String stopSignal;
  private final Thread cleaner = new Thread(this::stopAndDelete);
  private @Nullable Process process;

  ServerProcess(String stopSignal) throws IOException, InterruptedException {
    this.stopSignal = stopSignal;
    this.directory = Files.createTempDirectory("baton-fence.");
    Runtime.getRuntime().addShutdownHook(cleaner);
    if (ROOT) {
      new ProcessBuilder("chown", "nobody", directory.toString()).start().waitFor();
    }
  }

  static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a setup command to its end. */
  void run(String... command) throws IOException, InterruptedException {
    if (builder(command).start().waitFor() != 0) {
      throw new IllegalStateException(command[0] + " failed: " + log());
    }
  }

  /** Starts the server, and waits until it is ready. */
  void start(Callable<Boolean> ready, String... command) throws IOException {
    Process started = builder(command).start();
    process = started;
    await().atMost(START_LIMIT).until(() -> !started.isAlive() || ready.call());
    if (!started.isAlive()) {
      throw new IllegalStateException(command[0] + " exited: " + log());
    }
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  private ProcessBuilder builder(String... command) {
    List<String> line = new ArrayList<>();
    if (ROOT) {
      line.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    line.addAll(List.of(command));
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("LC_ALL", "C");
    return builder;
  }

  /** Finds a program on the PATH, or where Debian puts it. */
  static String program(String name) throws IOException {
    List<Path> places = new ArrayList<>();
    Path postgres = Path.of("/usr/lib/postgresql");
    if (Files.isDirectory(postgres)) {
      try (Stream<Path> versions = Files.list(postgres)) {
        versions.sorted(Comparator.reverseOrder()).forEach(v -> places.add(v.resolve("bin")));
      }
    }
    for (String place : (System.getenv("PATH") + ":/usr/sbin").split(":", -1)) {
      places.add(Path.of(place));
    }
    return places.stream()
        .map(place -> place.resolve(name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(name + " is not installed"))
        .toString();
  }

  private synchronized void stopAndDelete() {
    try {
      if (process != null && process.isAlive()) {
        new ProcessBuilder("sh", "-c", "kill -" + stopSignal + " " + process.pid())
            .start()
            .waitFor();
        process.waitFor();
      }
      new ProcessBuilder("rm", "-rf", directory.toString()).start().waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stopAndDelete();
    Runtime.getRuntime().removeShutdownHook(cleaner);
  }
}
