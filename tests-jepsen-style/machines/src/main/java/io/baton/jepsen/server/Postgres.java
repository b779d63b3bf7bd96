package io.baton.jepsen.server;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import java.io.File;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * PostgreSQL, which needs {@link Need#POSTGRES}. The system property {@code postgres.bin} selects
 * the directory of the programs, and the default is Debian's newest.
 *
 * <p>{@link #start(Machine, String...)} returns a running server. For one under a supervisor, call
 * the constructor, {@link #initdb} unless it is to be cloned, and then {@link #command}. Keep the
 * machine's name within 12 characters, because the path of a Unix socket is limited to 107.
 */
public final class Postgres extends SqlServer {
  /** The superuser. */
  public static final String USER = "postgres";

  /** The directory of the programs that {@link Need#POSTGRES_18} installs. */
  public static final Path PROGRAMS_18 = Checkout.systemCache().resolve("postgres-18/bin");

  private final String password;
  private final Path programs;

  /** Creates a server that has no data directory yet, and that trusts its network. */
  public Postgres(Machine machine) {
    this(machine, "");
  }

  /** Creates a server that has no data directory yet, and whose TCP clients need the password. */
  public Postgres(Machine machine, String password) {
    this(machine, password, programs());
  }

  /** Creates a server of the version whose programs are in that directory. */
  public Postgres(Machine machine, String password, Path programs) {
    super(machine, "postgres");
    this.password = password;
    this.programs = programs;
  }

  /** Starts a new server with additional lines for postgresql.conf. */
  public static Postgres start(Machine machine, String... settings) throws InterruptedException {
    Postgres server = new Postgres(machine).initdb(settings);
    server.start();
    return server;
  }

  /** Returns the directory of the default version's programs. */
  public static Path programs() {
    String chosen = System.getProperty("postgres.bin");
    if (chosen != null) {
      return Path.of(chosen);
    }
    return Stream.of(Objects.requireNonNull(new File("/usr/lib/postgresql").listFiles()))
        .filter(version -> new File(version, "bin/postgres").exists())
        .max(Comparator.comparing(version -> Double.valueOf(version.getName())))
        .orElseThrow()
        .toPath()
        .resolve("bin");
  }

  /** Creates the data directory, with additional lines for postgresql.conf. */
  public Postgres initdb(String... settings) {
    String method = password.isEmpty() ? "trust" : "scram-sha-256";
    List<String> command =
        new ArrayList<>(program("initdb", "-D", data().toString(), "-U", USER, "-A", method));
    command.addAll(List.of("--no-sync", "--no-locale", "--encoding=UTF8", "--wal-segsize=1"));
    if (!password.isEmpty()) {
      command.add("--pwfile=" + append("password", password));
    }
    machine().run(command);
    TemporaryDirectories.delete(directory().resolve("password"));
    append(
        "data/pg_hba.conf",
        "host all all samenet " + method,
        "host replication all samenet " + method);
    // With mmap, a killed server leaves nothing behind in /dev/shm.
    return configure("shared_buffers = 16MB", "dynamic_shared_memory_type = mmap")
        .configure(settings);
  }

  /** Appends lines to postgresql.conf, which take effect at the next start. */
  public Postgres configure(String... settings) {
    append("data/postgresql.conf", settings);
    return this;
  }

  /** Starts an asynchronous streaming standby of this server. */
  public Postgres startStandby(Machine other) throws InterruptedException {
    Postgres standby = new Postgres(other, password, programs);
    other.run(client("pg_basebackup", "-D", standby.data().toString(), "-RN", "--checkpoint=fast"));
    standby.start();
    return standby;
  }

  /** Returns the data directory. */
  public Path data() {
    return directory().resolve("data");
  }

  @Override
  public List<String> command() {
    return unprivileged(plainCommand());
  }

  /** Returns the command for a supervisor that is itself {@link #unprivileged}. */
  public List<String> plainCommand() {
    return List.of(
        programs.resolve("postgres").toString(),
        "-D",
        data().toString(),
        "-p",
        Integer.toString(port()),
        "-c",
        "listen_addresses=" + machine().address(),
        "-k",
        directory().toString());
  }

  /** Returns the variables with which PostgreSQL's programs log in. */
  public Map<String, String> credentials() {
    return Map.of("PGUSER", USER, "PGPASSWORD", password);
  }

  /** Returns the command for one of PostgreSQL's programs, run by the owner of the data. */
  public List<String> program(String name, String... arguments) {
    return concat(unprivileged(List.of(programs.resolve(name).toString())), arguments);
  }

  /** Like {@link #program}, for a client that connects to this server. */
  public List<String> client(String name, String... arguments) {
    // libpq gives up TLS if it may not look for a certificate in the home directory.
    List<String> command =
        new ArrayList<>(List.of("env", "HOME=/nonexistent", "PGPASSWORD=" + password));
    command.addAll(program(name, "-h", machine().address(), "-p", "" + port(), "-U", USER));
    return concat(command, arguments);
  }

  /** Runs SQL with psql, and returns the rows. Throws if it fails. */
  public String sql(String statements) {
    return machine().run(client("psql", "-XwqAt", "-c", statements));
  }

  /** Like {@link #sql}, but also returns a failure. */
  public CommandResult trySql(String statements) {
    return machine().tryRun(client("psql", "-XwqAt", "-c", statements));
  }

  @Override
  public boolean responds() {
    return machine().tryRun(client("pg_isready")).exitCode() == 0;
  }

  /**
   * Delays each write of this standby's WAL receiver, which has at most 128 kB, until the receiver
   * ends or the returned process is stopped. This needs {@link Need#STRACE}.
   */
  public ChildProcess slowDownReceiver(String pid, Duration delay) {
    String injection = "--inject=pwrite64:delay_exit=" + delay.toMillis() + "ms";
    return machine()
        .start(
            "receiver", List.of("strace", "-o/dev/null", "-p", pid, "--trace=pwrite64", injection));
  }

  /** Returns whether the next start needs no crash recovery. */
  public boolean wasShutDownCleanly() {
    String program = programs.resolve("pg_controldata").toString();
    return machine()
        .run(List.of("env", "LC_ALL=C", program, data().toString()))
        .lines()
        .anyMatch(line -> line.matches("Database cluster state: +shut down"));
  }

  @Override
  public String url() {
    String secret = URLEncoder.encode(password, StandardCharsets.UTF_8);
    return "jdbc:postgresql://%s/postgres?user=%s%s"
        .formatted(address(), USER, secret.isEmpty() ? "" : "&password=" + secret);
  }

  /** Closes all connections with a fast shutdown, and starts the server again. */
  public void restart() throws InterruptedException {
    close();
    start();
  }

  /** Shuts down, because a killed postmaster would leave its children and shared memory behind. */
  @Override
  void end(ChildProcess running) {
    var _ = running.interrupt();
  }
}
