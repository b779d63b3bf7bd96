package io.baton.run.postgres;

import io.baton.run.guard.GuardMain;
import io.baton.run.os.ProcessInfo;
import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ServerCommand;
import io.baton.run.postgres.io.OtherManagers;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check action: finds the programs and the data directory, and rejects a setup that cannot
 * work.
 */
record CheckAction(List<String> command, Request request, ProgramRunner runner) {
  private static final String CONFIGURATION_FILES =
      ".*\\.(conf|crt|key|pem)|conf\\.d|lost\\+found|\\..*";

  /** Values, as a regular expression, with which a server starts but cannot be replicated. */
  private record Unusable(String name, String values, String remedy) {}

  private static final List<Unusable> UNUSABLE =
      List.of(
          new Unusable("wal_level", "minimal", "must be replica or logical for replication"),
          new Unusable("max_wal_senders", "0|1", "must be at least 2, which a clone needs"),
          new Unusable("max_replication_slots", "0", "must allow a slot for each standby"),
          new Unusable(
              "wal_receiver_status_interval", "0", "must not be 0, or a standby confirms no WAL"));

  String run() throws IOException, InterruptedException {
    require(Files.exists(Path.of("/proc/self/cwd")), "the postgres recipe requires Linux");
    require(
        !ownerOf(Path.of("/proc/self")).equals(0),
        "PostgreSQL does not run as root; start baton run as the owner of the data directory");
    require(
        request.get("BATON_ADDRESS").matches(".+:[0-9]+"),
        "the postgres recipe requires --address HOST:PORT, at which the other members reach this server");
    Path bin = findPrograms();
    Node node = findPaths(bin);
    Optional<String> manager = OtherManagers.describe(node.data.path());
    require(manager.isEmpty(), manager.orElse(""));
    if (Files.exists(node.configuration.userFile())) {
      checkSettings(node.configuration);
    }
    checkDirectory(node);
    return """
    stop-signal=INT
    synchronous=yes
    operations=detach restart reclone prepare progress
    env.BATON_POSTGRES_BIN=%s
    env.BATON_POSTGRES_DATA=%s
    env.BATON_POSTGRES_CONFIG=%s
    """
        .formatted(bin, node.data, node.configuration.userFile());
  }

  /**
   * Uses the programs beside the server. They have its version, and start faster than Debian's
   * wrappers.
   */
  private Path findPrograms() throws IOException {
    String program = command.get(0);
    Stream<Path> candidates =
        program.contains("/")
            ? Stream.of(Path.of(program))
            : Arrays.stream(request.get("PATH").split(":", -1))
                .map(entry -> Path.of(entry, program));
    Optional<Path> found =
        candidates
            .filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
            .findFirst();
    require(
        found.isPresent(),
        "cannot find "
            + program
            + "; give its full path, such as /usr/lib/postgresql/15/bin/postgres");
    Path server = found.orElseThrow().toRealPath();
    require(
        server.endsWith("postgres"),
        "the command must be the server program postgres, not " + program);
    Path bin = StateFiles.parentOf(server);
    for (String name : List.of("psql", "pg_controldata", "pg_rewind", "pg_basebackup")) {
      require(Files.isExecutable(bin.resolve(name)), "cannot find " + name + " in " + bin);
    }
    return bin;
  }

  private Node findPaths(Path bin) throws IOException, InterruptedException {
    ServerCommand parsed =
        ServerCommand.parse(command.subList(1, command.size()), request.get("PGDATA"));
    Path directory = Path.of(parsed.directory());
    Path userFile =
        parsed.configFile().isEmpty()
            ? directory.resolve("postgresql.conf")
            : Path.of(parsed.configFile());
    require(
        parsed.configFile().isEmpty() || Files.isReadable(userFile),
        "cannot read the configuration file " + userFile);
    userFile = userFile.toAbsolutePath().normalize();
    Configuration configuration =
        new Node(bin, create(directory), userFile, command, request, runner).configuration;
    var _ = configuration.version();
    if (Files.exists(userFile)) {
      directory = Path.of(configuration.userSetting("data_directory"));
    }
    return new Node(bin, create(directory), userFile, command, request, runner);
  }

  private static Path create(Path directory) throws IOException {
    try {
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(
            directory,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      return directory.toRealPath();
    } catch (IOException e) {
      throw new IOException("cannot create the data directory " + directory, e);
    }
  }

  private void checkDirectory(Node node) throws IOException, InterruptedException {
    DataDirectory data = node.data;
    require(
        ownerOf(data.path()).equals(ownerOf(Path.of("/proc/self")))
            && Files.isWritable(data.path()),
        "the data directory "
            + data
            + " must belong to the user "
            + System.getProperty("user.name"));
    stopStrayStandby(node);
    StartAction.requireNoOtherRecovery(data);
    Path lostAndFound = data.resolve("lost+found");
    require(
        !Files.exists(lostAndFound) || Files.isReadable(lostAndFound),
        "pg_basebackup and pg_rewind cannot read %s; remove it, or use a subdirectory for the data"
            .formatted(lostAndFound));
    require(
        !Files.isDirectory(data.wal(), LinkOption.NOFOLLOW_LINKS)
            || Files.getAttribute(data.wal(), "unix:dev")
                .equals(Files.getAttribute(data.path(), "unix:dev")),
        data.wal() + " is a mount point, which cannot be moved aside; use a symbolic link");
    if (!Files.exists(data.resolve("PG_VERSION")) && !Files.exists(data.state())) {
      for (String name : StateFiles.list(data.path())) {
        require(
            name.matches(CONFIGURATION_FILES)
                || (name.equals("pg_wal") && Files.isSymbolicLink(data.wal())),
            data + " is neither empty nor a PostgreSQL data directory: it contains " + name);
      }
    }
  }

  /**
   * Stops a member's server that another program has started, for example at boot. Any other
   * running server may be in use: one that is new to Baton, and one of another {@code baton run}.
   */
  private void stopStrayStandby(Node node) throws IOException, InterruptedException {
    Optional<ServerProcesses.Postmaster> running = node.processes.postmaster();
    if (running.isPresent()) {
      int pid = running.get().pid();
      require(
          Files.exists(node.data.state("postgresql.conf"))
              && node.data.controlHeader().state() != ClusterState.IN_PRODUCTION
              && Files.exists(node.data.resolve("standby.signal"))
              && !isSupervised(pid),
          "PostgreSQL is already running in %s with PID %d; stop it first"
              .formatted(node.data, pid));
      new Shutdown(node, request).stopForeignServer();
    }
  }

  private static boolean isSupervised(int pid) {
    int parent = ProcessInfo.of(pid).map(ProcessInfo::parent).orElse(0);
    return parent != 0
        && (ProcessInfo.read(parent, "cmdline").contains(GuardMain.class.getName())
            || isSupervised(parent));
  }

  private static void checkSettings(Configuration configuration)
      throws IOException, InterruptedException {
    for (Unusable setting : UNUSABLE) {
      if (configuration.userSetting(setting.name()).matches(setting.values())) {
        throw new IOException(configuration.sourceOf(setting.name()) + " " + setting.remedy());
      }
    }
  }

  private static Object ownerOf(Path path) throws IOException {
    return Files.getAttribute(path, "unix:uid");
  }

  private static void require(boolean condition, String problem) throws IOException {
    if (!condition) {
      throw new IOException(problem);
    }
  }
}
