package io.baton.jepsen.database;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A database server from the system's packages, by default on the loopback interface. */
public final class DatabaseServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The user that runs the servers if this process is root, because they refuse to run as root. */
  private static final String NOBODY = "nobody";

  private final Kind kind;
  private final Path directory;
  private final String url;
  private final ProcessBuilder command;
  private ChildProcess process;

  /** The supported databases. */
  public enum Kind {
    POSTGRESQL("PostgreSQL", "apt install postgresql"),
    MARIADB("MariaDB", "apt install mariadb-server"),
    H2("H2", "");

    private final String title;
    private final String installCommand;

    Kind(String title, String installCommand) {
      this.title = title;
      this.installCommand = installCommand;
    }

    @Override
    public String toString() {
      return title;
    }

    /**
     * Returns the reason why this database cannot be started on this machine, or empty if it can.
     */
    public Optional<String> skipReason() {
      boolean available =
          switch (this) {
            case POSTGRESQL -> postgresql("initdb").isPresent();
            case MARIADB -> findProgram("mariadbd").isPresent();
            case H2 -> true;
          };
      return available
          ? Optional.empty()
          : Optional.of(title + " is not installed: " + installCommand);
    }
  }

  private DatabaseServer(Kind kind, Path directory, String url, ProcessBuilder command) {
    this.kind = kind;
    this.directory = directory;
    this.url = url;
    this.command = command;
    this.process = ChildProcess.start(kind.toString(), command);
  }

  /** Starts a server, and blocks until it accepts connections. */
  public static DatabaseServer start(Kind kind) throws InterruptedException {
    Path directory = TemporaryDirectories.create("baton-database.");
    int port = FreePorts.free(1).get(0);
    DatabaseServer server =
        switch (kind) {
          case POSTGRESQL -> postgresql(directory, "127.0.0.1", port);
          case MARIADB -> mariadb(directory, port);
          case H2 -> h2(directory, port);
        };
    Await.until(kind + " to accept connections", TIMEOUT, server::acceptsConnections);
    return server;
  }

  /** Starts PostgreSQL on an address of a private test network, whose hosts need no password. */
  public static DatabaseServer startPostgresql(String host) throws InterruptedException {
    Path directory = TemporaryDirectories.create("baton-database.");
    DatabaseServer server = postgresql(directory, host, FreePorts.free(1).get(0));
    Await.until(server + " to accept connections", TIMEOUT, server::acceptsConnections);
    return server;
  }

  /** Returns the JDBC URL for {@link DriverManager}, which includes the user name. */
  public String url() {
    return url;
  }

  /** Opens a new connection, which the caller must close. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  /**
   * Closes all connections, stops the server, and restarts it with the same data.
   *
   * @throws IllegalStateException if the server does not accept connections in time
   */
  public void restart() throws InterruptedException {
    // On SIGINT, PostgreSQL shuts down without waiting for connected clients.
    int unused = process.interrupt();
    process = ChildProcess.start(kind.toString(), command);
    Await.until(kind + " to accept connections again", TIMEOUT, this::acceptsConnections);
  }

  private boolean acceptsConnections() {
    try (Connection connection = connect()) {
      return connection.isValid(1);
    } catch (SQLException notYet) {
      return false;
    }
  }

  // ------------------------------------------------------------------ starting each database

  private static DatabaseServer postgresql(Path directory, String host, int port)
      throws InterruptedException {
    Path data = dataDirectory(directory, "data");
    run(
        List.of(
            postgresql("initdb").orElseThrow().toString(),
            "--pgdata=" + data,
            "--username=baton",
            "--auth=trust",
            "--no-sync"),
        directory);
    try {
      Files.writeString(
          data.resolve("pg_hba.conf"), "host all all samenet trust\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ProcessBuilder command =
        builder(
            List.of(
                postgresql("postgres").orElseThrow().toString(),
                "-D",
                data.toString(),
                "-p",
                Integer.toString(port),
                "-k",
                data.toString(),
                "-c",
                "max_connections=300",
                "-c",
                "listen_addresses=" + host),
            directory);
    String url = "jdbc:postgresql://" + host + ":" + port + "/postgres?user=baton";
    return new DatabaseServer(Kind.POSTGRESQL, directory, url, command);
  }

  private static DatabaseServer mariadb(Path directory, int port) throws InterruptedException {
    Path data = dataDirectory(directory, "data");
    run(
        List.of(
            findProgram("mariadb-install-db").orElseThrow().toString(),
            "--no-defaults",
            "--datadir=" + data,
            "--auth-root-authentication-method=normal"),
        directory);
    ProcessBuilder command =
        builder(
            List.of(
                findProgram("mariadbd").orElseThrow().toString(),
                "--no-defaults",
                "--datadir=" + data,
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--socket=" + data.resolve("socket")),
            directory);
    String url = "jdbc:mariadb://127.0.0.1:" + port + "/test?user=root";
    return new DatabaseServer(Kind.MARIADB, directory, url, command);
  }

  /**
   * Starts H2 in its own process too, because it must keep running while its clients are frozen.
   */
  private static DatabaseServer h2(Path directory, int port) {
    ProcessBuilder command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                "org.h2.tools.Server",
                "-tcp",
                "-tcpPort",
                Integer.toString(port),
                "-ifNotExists",
                "-baseDir",
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    String url = "jdbc:h2:tcp://127.0.0.1:" + port + "/./trial;USER=sa";
    return new DatabaseServer(Kind.H2, directory, url, command);
  }

  /** Creates a directory that the server's user can write to. */
  private static Path dataDirectory(Path directory, String name) throws InterruptedException {
    try {
      Path dataDirectory = Files.createDirectory(directory.resolve(name));
      if (isRoot()) {
        runChecked(new ProcessBuilder("chown", "-R", NOBODY, directory.toString()));
      }
      return dataDirectory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isRoot() {
    return System.getProperty("user.name", "").equals("root");
  }

  private static List<String> asUser(List<String> command) {
    List<String> line = new ArrayList<>();
    if (isRoot()) {
      line.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=nogroup", "--clear-groups"));
    }
    line.addAll(command);
    return line;
  }

  private static ProcessBuilder builder(List<String> command, Path directory) {
    ProcessBuilder builder =
        new ProcessBuilder(asUser(command))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()));
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("LC_ALL", "C");
    return builder;
  }

  private static void run(List<String> command, Path directory) throws InterruptedException {
    runChecked(builder(command, directory));
  }

  private static void runChecked(ProcessBuilder command) throws InterruptedException {
    try {
      int status = command.start().waitFor();
      if (status != 0) {
        throw new IllegalStateException(command.command() + " exited with status " + status);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Finds a PostgreSQL program. Debian installs each version in its own directory, and the newest
   * is used.
   */
  private static Optional<Path> postgresql(String name) {
    Path versions = Path.of("/usr/lib/postgresql");
    if (!Files.isDirectory(versions)) {
      return findProgram(name);
    }
    try (Stream<Path> all = Files.list(versions)) {
      return all.map(version -> version.resolve("bin").resolve(name))
          .filter(Files::isExecutable)
          .max(Path::compareTo);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Path> findProgram(String name) {
    String path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
    return Stream.of(path.split(":", -1))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Kills the server and deletes its data. */
  @Override
  public void close() {
    if (process.isAlive()) {
      process.kill9();
    }
    TemporaryDirectories.delete(directory);
  }

  @Override
  public String toString() {
    return kind.toString();
  }
}
