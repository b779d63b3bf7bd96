package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Checkout;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** MariaDB, which needs {@link Need#MARIADB}. Its user root needs no password. */
public final class Mariadb extends SqlServer {
  private final Path program;
  private final String[] options;

  private Mariadb(Machine machine, Path program, String... options) {
    super(machine, "mariadb");
    this.program = program;
    this.options = options.clone();
    append(
        "init.sql",
        "CREATE DATABASE IF NOT EXISTS test;",
        "CREATE USER IF NOT EXISTS root;",
        "GRANT ALL ON *.* TO root WITH GRANT OPTION;");
  }

  /** Starts a new server with additional options. */
  public static Mariadb start(Machine machine, String... options) throws InterruptedException {
    return new Mariadb(machine, Programs.get("mariadbd"), options)
        .install(
            Programs.get("mariadb-install-db"),
            "--skip-test-db",
            "--auth-root-authentication-method=normal");
  }

  /** Starts the nodes of a Galera cluster, which also needs {@link Need#GALERA}. */
  public static List<Mariadb> startGalera(Machine machine, int size, String... options)
      throws InterruptedException {
    return startGalera(Collections.nCopies(size, machine), options);
  }

  /** Starts a Galera cluster with one node on each of the machines. */
  public static List<Mariadb> startGalera(List<Machine> machines, String... options)
      throws InterruptedException {
    List<String> addresses = machines.stream().map(Mariadb::freeAddress).toList();
    List<Mariadb> nodes = new ArrayList<>();
    for (Machine machine : machines) {
      String address = addresses.get(nodes.size());
      List<String> galera =
          List.of(
              "--wsrep-on=ON",
              "--wsrep-provider=/usr/lib/galera/libgalera_smm.so",
              "--wsrep-cluster-address=gcomm://"
                  + (nodes.isEmpty() ? "" : String.join(",", addresses)),
              "--wsrep-node-address=" + address,
              "--wsrep-sst-receive-address=" + freeAddress(machine),
              "--wsrep-provider-options=gcache.size=32M;gmcast.listen_addr=tcp://%s;ist.recv_addr=%s"
                  .formatted(address, freeAddress(machine)),
              "--binlog-format=ROW",
              "--innodb-autoinc-lock-mode=2",
              "--innodb-log-file-size=16M");
      nodes.add(start(machine, concat(galera, options).toArray(String[]::new)));
    }
    return nodes;
  }

  private static String freeAddress(Machine machine) {
    return machine.address() + ":" + FreePorts.one();
  }

  /** Starts MySQL in place of MariaDB, with additional options. */
  public static Mariadb startMysql(Machine machine, Path mysqld, String... options)
      throws InterruptedException {
    List<String> forAnyVersion = List.of("--loose-show-compatibility-56", "--loose-mysqlx=OFF");
    return new Mariadb(machine, mysqld, concat(forAnyVersion, options).toArray(String[]::new))
        .install(mysqld, "--initialize-insecure");
  }

  private Mariadb install(Path installer, String... arguments) throws InterruptedException {
    machine().run(concat(withData(installer), arguments));
    start();
    return this;
  }

  private List<String> withData(Path executable) {
    // A server that starts deletes the temporary tables that it finds, also those of other servers.
    List<String> command =
        List.of(
            executable.toString(),
            "--no-defaults",
            "--datadir=" + directory() + "/data",
            "--tmpdir=" + directory());
    // Other users cannot read a program in root's cache.
    return executable.startsWith(Checkout.cache())
        ? concat(command, "--user=" + System.getProperty("user.name"))
        : unprivileged(command);
  }

  @Override
  public List<String> command() {
    return concat(
        concat(
            withData(program),
            "--port=" + port(),
            "--bind-address=" + machine().address(),
            "--skip-name-resolve",
            "--socket=" + directory().resolve("socket"),
            "--init-file=" + directory().resolve("init.sql")),
        options);
  }

  @Override
  public boolean responds() {
    try (Connection connection = connect()) {
      // A Galera node accepts connections before it can access tables.
      try (Statement statement = connection.createStatement()) {
        return statement.execute("SELECT 1 FROM mysql.user");
      }
    } catch (SQLException notYet) {
      return false;
    }
  }

  @Override
  public String url() {
    return "jdbc:mariadb://" + address() + "/test?user=root&sslMode=disable";
  }
}
