package io.baton.jepsen.programs;

import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL data directory. PostgreSQL refuses to run as root, so root runs it as nobody. */
final class Postgres {
  private static final List<String> AS_OWNER =
      Tools.ROOT
          ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
          : List.of();

  private final int port = FreePorts.free(1).get(0);
  private final Path programs = newestVersion().resolve("bin");
  private final String data;

  Postgres(Path directory) throws IOException, InterruptedException {
    data = Files.createDirectory(directory).toString();
    if (Tools.ROOT) {
      Tools.output("chown", "65534:65534", data);
    }
    Tools.output(
        program("initdb", "-D", data, "-U", "baton", "-A", "trust", "--no-sync", "--no-locale"));
    Files.write(
        directory.resolve("postgresql.conf"),
        List.of(
            "listen_addresses = '127.0.0.1'",
            "port = " + port,
            "unix_socket_directories = ''",
            "dynamic_shared_memory_type = mmap",
            "shared_buffers = 8MB",
            "fsync = off"),
        StandardOpenOption.APPEND);
  }

  private static Path newestVersion() throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions
          .filter(version -> Files.exists(version.resolve("bin/postgres")))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private List<String> program(String name, String... arguments) {
    return Tools.concat(Tools.concat(AS_OWNER, programs.resolve(name).toString()), arguments);
  }

  List<String> command() {
    return program("postgres", "-D", data);
  }

  /** Returns a shell line that stops the server with {@code pg_ctl}. */
  String stopHook() {
    return String.join(" ", program("pg_ctl", "-D", data, "stop"));
  }

  /** Returns a shell line that waits for the server, and allows or forbids writes. */
  String readOnlyHook(boolean readOnly) {
    return """
    sql() { %s -X -At -h 127.0.0.1 -p %d -U baton -c "$1" postgres; }
    until [ "$(sql 'show default_transaction_read_only')" = %3$s ]; do
      sql 'alter system set default_transaction_read_only = %3$s' && sql 'select pg_reload_conf()'
      sleep 0.1
    done
    """
        .formatted(programs.resolve("psql"), port, readOnly ? "on" : "off");
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=baton");
  }

  boolean responds() {
    return executes("select 1");
  }

  boolean acceptsWrites() {
    return executes("create table probe (); drop table probe");
  }

  private boolean executes(String sql) {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException refused) {
      return false;
    }
  }

  /** Returns whether the next start needs no crash recovery. */
  boolean wasShutDownCleanly() throws IOException, InterruptedException {
    return Tools.output("env", "LC_ALL=C", programs.resolve("pg_controldata").toString(), data)
        .lines()
        .anyMatch(line -> line.matches("Database cluster state: +shut down"));
  }
}
