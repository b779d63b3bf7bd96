package io.baton.coordinator.launch;

import io.baton.coordinator.Main;
import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupFile;
import io.baton.coordinator.backup.BackupFormatter;
import io.baton.coordinator.backup.BackupRestorer;
import io.baton.coordinator.backup.DataDirectoryReader;
import io.baton.coordinator.backup.RestoreOptions;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryOwner;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.disk.UnfinishedRestore;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.raft.digest.Quarantine;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.wiring.RaftWiring;
import io.baton.files.InvalidSettingsException;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements the file operations of {@code baton snapshot verify}, {@code baton snapshot restore}
 * and {@code baton recover}. The CLI looks this tool up by name, so it does not depend on any
 * server class.
 *
 * <p>The arguments are the action, the backup file, optionally {@code --alone}, {@code
 * --min-lock-epoch=N} and {@code --vouched-by=NAME}, and the arguments of {@code baton server}. An
 * action that starts with {@code plan-} is a dry run: it prints what would happen and changes
 * nothing.
 *
 * <p>{@code --alone} is stored in the data directory. A server setting could stay in a
 * configuration, and bootstrap a second cluster after a lost disk.
 */
public final class RecoveryTool implements ToolProvider {
  private static final int EXIT_FAILURE = 1;
  private static final int EXIT_USAGE = 2;
  private static final int EXIT_REFUSED = 5;
  private static final String ALONE = "--alone";
  private static final String VOUCHED_BY = "--vouched-by=";
  private static final String MIN_LOCK_EPOCH = "--min-lock-epoch=";

  /** Creates the tool. Called by the service loader. */
  public RecoveryTool() {}

  @Override
  public String name() {
    return "baton-recovery";
  }

  @Override
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    Path file = Path.of(arguments[1]).toAbsolutePath().normalize();
    List<String> server = new ArrayList<>(List.of(arguments).subList(2, arguments.length));
    RestoreOptions options = takeOptions(server);
    try {
      switch (arguments[0]) {
        case "verify" -> BackupFormatter.contents(read(file)).forEach(out::println);
        case "plan-restore" -> plan(read(file), config(server), options, out);
        case "restore" -> restore(file, config(server), options, out);
        case "plan-recover" ->
            plan(
                BackupFile.read(salvage(file, config(server), out::println)),
                config(server),
                options,
                out);
        case "recover" -> recover(file, config(server), options, out);
        default -> throw new IllegalArgumentException(arguments[0]);
      }
      return 0;
    } catch (InvalidSettingsException e) {
      e.mistakes().forEach(err::println);
      return EXIT_USAGE;
    } catch (ServerArguments.UsageException e) {
      err.println(e.getMessage());
      return EXIT_USAGE;
    } catch (UnusableDirectoryException e) {
      err.println(e.getMessage());
      return EXIT_REFUSED;
    } catch (FileSystemException e) {
      err.println(FileErrors.format(file, e));
      return EXIT_FAILURE;
    } catch (IOException | IllegalStateException e) {
      err.println(e.getMessage());
      return EXIT_FAILURE;
    }
  }

  /** Removes this tool's own options from the arguments, and returns them. */
  private static RestoreOptions takeOptions(List<String> arguments) {
    return new RestoreOptions(
        arguments.remove(ALONE),
        takeValue(arguments, VOUCHED_BY).orElse(""),
        takeValue(arguments, MIN_LOCK_EPOCH).map(Long::parseLong).orElse(0L));
  }

  private static Optional<String> takeValue(List<String> arguments, String prefix) {
    Optional<String> option =
        arguments.stream().filter(each -> each.startsWith(prefix)).findFirst();
    option.ifPresent(arguments::remove);
    return option.map(each -> each.substring(prefix.length()));
  }

  private static ServerConfig config(List<String> arguments)
      throws ServerArguments.UsageException, InvalidSettingsException {
    ServerArguments parsed = ServerArguments.parse(arguments);
    if ("-".equals(parsed.config())) {
      throw new ServerArguments.UsageException(
          "--config: this subcommand reads the configuration twice, so it cannot use standard input");
    }
    return Main.load(parsed).config();
  }

  private static Backup read(Path file) throws IOException {
    try {
      return BackupFile.read(file);
    } catch (IOException e) {
      throw new IOException(FileErrors.format(file, e), e);
    }
  }

  private static void plan(
      Backup backup, ServerConfig config, RestoreOptions options, PrintWriter out)
      throws IOException {
    requireSupported(backup, options);
    requireRestorable(backup, config);
    Path data = config.node().dataDir();
    BackupFormatter.contents(backup).forEach(out::println);
    BackupFormatter.describeRestoreEffects(backup, options, Instant.now().getEpochSecond())
        .forEach(out::println);
    out.println("Voters:    " + (options.alone() ? config.node().id() + " alone" : ids(config)));
    if (!options.alone()) {
      warnOfOtherVoters(backup, config, out);
    }
    out.println(
        "Directory: "
            + data
            + " (coordinator "
            + config.node().id()
            + ")"
            + (DataDirectory.holdsData(data) ? "; its current contents will be moved aside" : ""));
  }

  /** A running cluster does not use the configured list, so nothing else shows that it is stale. */
  private static void warnOfOtherVoters(Backup backup, ServerConfig config, PrintWriter out) {
    List<String> last =
        backup.state().coordinators().values().stream()
            .filter(each -> !each.retired())
            .map(CoordinatorInfo::id)
            .sorted()
            .toList();
    if (!last.equals(config.coordinators().stream().map(CoordinatorEntry::id).sorted().toList())) {
      out.println(
          "Warning:   the cluster last had the coordinators "
              + String.join(", ", last)
              + ", but will wait for all of the voters above. If that list is outdated, correct"
              + " it in every configuration, or with: baton bundle layout "
              + String.join(" ", last));
    }
  }

  private static void requireSupported(Backup backup, RestoreOptions options) throws IOException {
    if (options.shortensWait() && StateRestorer.awaitsEarlierRestore(backup.state())) {
      throw new UnusableDirectoryException(
          "--old-cluster-is-down cannot shorten the wait, because the data is from a cluster that"
              + " was still waiting after an earlier restore; omit the option");
    }
  }

  /**
   * Checks that the backup can be restored with this configuration. In particular, the original
   * cluster must be stopped, because two clusters with the same id would each have an active
   * member.
   */
  private static void requireRestorable(Backup backup, ServerConfig config) throws IOException {
    if (!backup.clusterName().equals(config.cluster())) {
      throw new UnusableDirectoryException(
          "the backup is from cluster "
              + backup.clusterName()
              + ", but the configuration is for cluster "
              + config.cluster());
    }
    TrustSettings trust = RaftWiring.readTrust(config);
    if (backup.state().access().enforced() && !trust.requiresAuthentication()) {
      throw new UnusableDirectoryException(
          "access control is enabled in the backup, but the configuration does not require TLS. Set"
              + " tls.ca, tls.cert and tls.key first. You can use a new CA: baton certs init");
    }
    Path data = config.node().dataDir();
    if (DataDirectory.holdsData(data) && !DataDirectory.wasUsed(data)) {
      throw new UnusableDirectoryException(
          data + " is not empty and is not a Baton data directory");
    }
    Map<String, String> idByAddress = new TreeMap<>();
    Stream.concat(
            backup.state().coordinators().values().stream(),
            RaftWiring.coordinators(config).stream())
        .filter(each -> !each.retired())
        .forEach(each -> idByAddress.put(each.apiAddress(), each.id()));
    try (PeerClients peers = new PeerClients(RaftWiring.of(config), trust)) {
      List<String> running = peers.findServing(backup.state().cluster().id(), idByAddress);
      if (!running.isEmpty()) {
        throw new UnusableDirectoryException(
            "this cluster is still running at "
                + String.join(", ", running)
                + "; stop all of its coordinators first. If a majority still have their disks, use"
                + " 'baton coordinator rejoin' or 'baton coordinator replace' instead, which loses no data");
      }
    }
  }

  private static void restore(
      Path file, ServerConfig config, RestoreOptions options, PrintWriter out) throws IOException {
    Backup backup = read(file);
    requireSupported(backup, options);
    requireRestorable(backup, config);
    Path data = config.node().dataDir();
    DirectoryOwner owner = DirectoryOwner.creating(data);
    try (owner) {
      UnfinishedRestore.begin(data, backup.checksum());
      if (DataDirectory.holdsData(data)) {
        out.println("Moved the previous contents to " + DataDirectory.setAside(data) + ".");
      }
      BackupRestorer.restore(backup, data, config.node().id(), options);
    }
    UnfinishedRestore.finish(data);
    if (options.alone()) {
      printHowToGrow(config, out);
    } else {
      out.println(
          "Restored "
              + config.node().id()
              + ". Restore the same file on every coordinator ("
              + ids(config)
              + "):");
      out.println(
          "  baton snapshot restore "
              + file
              + " --config FILE"
              + (options.shortensWait() ? " --old-cluster-is-down" : "")
              + (options.minLockEpoch() == 0 ? "" : " " + MIN_LOCK_EPOCH + options.minLockEpoch()));
      out.print("Then start all of them. ");
    }
    out.println("Never start a coordinator from an older data directory again.");
  }

  private static void printHowToGrow(ServerConfig config, PrintWriter out) {
    String self = config.node().id();
    out.println(
        "Restored " + self + " as the only coordinator. Start it with the same configuration.");
    if (config.coordinators().size() > 1) {
      out.println("To add the others later, start them with empty data directories, and run:");
    }
    for (CoordinatorInfo other : RaftWiring.coordinators(config)) {
      if (!other.id().equals(self)) {
        out.printf(
            "  baton coordinator add %s --api %s --http %s --raft %s%n",
            other.id(), other.apiAddress(), other.httpAddress(), other.raftAddress());
      }
    }
  }

  private static String ids(ServerConfig config) {
    return config.coordinators().stream()
        .map(CoordinatorEntry::id)
        .collect(Collectors.joining(", "));
  }

  private static void recover(
      Path file, ServerConfig config, RestoreOptions options, PrintWriter out) throws IOException {
    byte[] bytes = salvage(file, config, line -> {});
    PrivateFile.write(file, to -> to.write(bytes));
    restore(file, config, options, out);
  }

  /** Returns the contents for the file, which only an interrupted recovery may have written. */
  private static byte[] salvage(Path file, ServerConfig config, Consumer<String> output)
      throws IOException {
    Path data = config.node().dataDir();
    if (wasSalvagedBefore(file, config)) {
      output.accept("Continuing the interrupted recovery from " + file + ".");
      return Files.readAllBytes(file);
    }
    if (Files.exists(file) || file.startsWith(data)) {
      throw new UnusableDirectoryException(
          file
              + " already exists or is inside the data directory; choose another file with --to. If"
              + " an interrupted recovery wrote this file, continue with 'baton snapshot restore'");
    }
    return readDirectory(config, output);
  }

  private static boolean wasSalvagedBefore(Path file, ServerConfig config) {
    Path data = config.node().dataDir();
    if (!Files.isRegularFile(file) || file.startsWith(data)) {
      return false;
    }
    try {
      String checksum = read(file).checksum();
      return UnfinishedRestore.checksum(data).equals(Optional.of(checksum))
          || BackupFile.read(readDirectory(config, line -> {})).checksum().equals(checksum);
    } catch (IOException unreadable) {
      return false;
    }
  }

  private static byte[] readDirectory(ServerConfig config, Consumer<String> output)
      throws IOException {
    Path data = config.node().dataDir();
    UnfinishedRestore.requireNone(data);
    if (!DataDirectory.wasUsed(data)) {
      throw new UnusableDirectoryException(
          data
              + " is not a Baton data directory; run this command on a coordinator whose disk"
              + " survived");
    }
    DirectoryOwner owner = DirectoryOwner.of(data);
    FileChannel lock = DataDirectory.lock(data);
    try (owner;
        lock) {
      DataDirectoryReader reader =
          new DataDirectoryReader(
              RaftWiring.of(config), damage -> output.accept("Damaged:   " + damage));
      if (Quarantine.hasLostChanges(data)) {
        output.accept(
            "Note:      this disk has changes that the majority has lost; prefer it, whatever its term");
      } else if (Quarantine.appliesTo(data)) {
        output.accept(
            "Damaged:   this state differed from the majority's; prefer another coordinator's disk or backup");
      }
      byte[] bytes = reader.salvage();
      output.accept("Term:      " + reader.term());
      return bytes;
    }
  }
}
