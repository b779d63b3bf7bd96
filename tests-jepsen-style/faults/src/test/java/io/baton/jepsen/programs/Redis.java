package io.baton.jepsen.programs;

import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The configuration of a Redis with {@code daemonize yes}, which saves its data at shutdown. */
final class Redis {
  private final int port = FreePorts.free(1).get(0);
  private final Path directory;

  Redis(Path directory) throws IOException {
    this.directory = Files.createDirectory(directory);
    Files.write(
        directory.resolve("redis.conf"),
        List.of(
            "daemonize yes",
            "bind 127.0.0.1",
            "port " + port,
            "dir " + directory,
            "pidfile " + directory.resolve("redis.pid"),
            "logfile " + directory + ".log",
            "save 3600 1"));
  }

  List<String> command() {
    return List.of("redis-server", directory.resolve("redis.conf").toString());
  }

  boolean responds() throws IOException, InterruptedException {
    ProcessBuilder ping = new ProcessBuilder("redis-cli", "-p", Integer.toString(port), "ping");
    return Tools.run(ping).output().startsWith("PONG");
  }

  /** Returns the daemon's PID in its own PID namespace. */
  long pid() throws IOException {
    return Long.parseLong(Files.readString(directory.resolve("redis.pid")).strip());
  }

  /** Returns whether it has had a graceful shutdown. */
  boolean hasSaved() {
    return Files.exists(directory.resolve("dump.rdb"));
  }
}
