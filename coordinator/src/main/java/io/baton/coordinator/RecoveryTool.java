package io.baton.coordinator;

import io.baton.coordinator.backup.Backup;
import io.baton.coordinator.backup.BackupFile;
import io.baton.coordinator.backup.BackupFormatter;
import io.baton.coordinator.backup.BackupRestorer;
import io.baton.coordinator.backup.DataDirectoryReader;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.raft.PeerClients;
import io.baton.coordinator.security.TrustSettings;
import io.baton.files.InvalidSettingsException;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code baton snapshot verify}, {@code snapshot restore} and {@code recover} do to files. The
 * command finds it by its name, and so knows no class of the server.
 *
 * <p>Arguments: the action, the backup file, and those of {@code baton server}. An action that
 * begins with {@code plan-} says what the other would do, and changes nothing.
 */
public final class RecoveryTool implements ToolProvider {
  private static final int FAILED = 1;
  private static final int MISUSED = 2;
  private static final int REFUSED = 5;

  /** For the service loader. */
  public RecoveryTool() {}

  @Override
  public String name() {
    return "baton-recovery";
  }

  @Override
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    Path file = Path.of(arguments[1]).toAbsolutePath().normalize();
    List<String> server = List.of(arguments).subList(2, arguments.length);
    try {
      switch (arguments[0]) {
        case "verify" -> BackupFormatter.contents(read(file)).forEach(out::println);
        case "plan-restore" -> plan(read(file), config(server), out);
        case "restore" -> restore(file, config(server), out);
        case "plan-recover" ->
            plan(BackupFile.read(salvage(file, config(server), out::println)), config(server), out);
        case "recover" -> recover(file, config(server), out);
        default -> throw new IllegalArgumentException(arguments[0]);
      }
      return 0;
    } catch (InvalidSettingsException e) {
      e.mistakes().forEach(err::println);
      return MISUSED;
    } catch (ServerArguments.UsageException e) {
      err.println(e.getMessage());
      return MISUSED;
    } catch (UnusableDirectoryException e) {
      err.println(e.getMessage());
      return REFUSED;
    } catch (FileSystemException e) {
      err.println(FileErrors.at(file, e));
      return FAILED;
    } catch (IOException | IllegalStateException e) {
      err.println(e.getMessage());
      return FAILED;
    }
  }

  private static ServerConfig config(List<String> arguments)
      throws ServerArguments.UsageException, InvalidSettingsException {
    return Main.load(ServerArguments.parse(arguments)).config();
  }

  private static Backup read(Path file) throws IOException {
    try {
      return BackupFile.read(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new IOException(FileErrors.at(file, e), e);
    }
  }

  private static void plan(Backup backup, ServerConfig config, PrintWriter out) throws IOException {
    requireFit(backup, config);
    Path data = config.node().dataDir();
    BackupFormatter.contents(backup).forEach(out::println);
    BackupFormatter.consequences(backup, Instant.now().getEpochSecond()).forEach(out::println);
    out.println(
        "Directory: "
            + data
            + ", of "
            + config.node().id()
            + (DataDirectory.holdsData(data) ? "; what it holds is moved aside" : ""));
  }

  /** Two clusters of one id would each have an active. */
  private static void requireFit(Backup backup, ServerConfig config) throws IOException {
    if (!backup.clusterName().equals(config.cluster())) {
      throw new UnusableDirectoryException(
          "the backup is of cluster "
              + backup.clusterName()
              + ", the configuration of "
              + config.cluster());
    }
    TrustSettings trust = config.readTrust();
    if (backup.state().access().enforced() && !trust.requiresProof()) {
      throw new UnusableDirectoryException(
          "access control is on in this cluster, and the configuration does not require TLS: give"
              + " it tls.ca, tls.cert and tls.key first. A new authority will do: baton certs"
              + " init");
    }
    Path data = config.node().dataDir();
    if (DataDirectory.holdsData(data) && !DataDirectory.wasUsed(data)) {
      throw new UnusableDirectoryException(data + " holds files, and is no data directory");
    }
    Map<String, String> known = new TreeMap<>();
    Stream.concat(
            backup.state().coordinators().values().stream(),
            RaftWiring.coordinators(config).stream())
        .filter(each -> !each.retired())
        .forEach(each -> known.put(each.apiAddress(), each.id()));
    try (PeerClients peers = new PeerClients(RaftWiring.of(config), trust)) {
      List<String> running = peers.serving(backup.state().cluster().id(), known);
      if (!running.isEmpty()) {
        throw new UnusableDirectoryException(
            "this cluster still runs at "
                + String.join(", ", running)
                + ": stop all of its coordinators first. While a majority has its disks, baton"
                + " coordinator replace loses nothing");
      }
    }
  }

  private static void restore(Path file, ServerConfig config, PrintWriter out) throws IOException {
    Backup backup = read(file);
    requireFit(backup, config);
    Path data = config.node().dataDir();
    if (DataDirectory.holdsData(data)) {
      out.println("What was there is in " + DataDirectory.setAside(data) + ".");
    }
    BackupRestorer.restore(backup, data, config.node().id());
    out.println(
        config.node().id()
            + " is restored. Each of "
            + config.coordinators().stream()
                .map(CoordinatorEntry::id)
                .collect(Collectors.joining(", "))
            + " needs this same file:");
    out.println("  baton snapshot restore " + file + " --config FILE");
    out.println("Then start them all. Never start a coordinator from an older directory again.");
  }

  private static void recover(Path file, ServerConfig config, PrintWriter out) throws IOException {
    byte[] bytes = salvage(file, config, said -> {});
    PrivateFile.write(file, to -> to.write(bytes));
    restore(file, config, out);
  }

  private static byte[] salvage(Path file, ServerConfig config, Consumer<String> say)
      throws IOException {
    Path data = config.node().dataDir();
    if (Files.exists(file) || file.startsWith(data)) {
      throw new UnusableDirectoryException(
          file
              + " exists already, or lies in the data directory: name another with --to. If a"
              + " recovery broke off after it was written, go on by baton snapshot restore");
    }
    if (!DataDirectory.wasUsed(data)) {
      throw new UnusableDirectoryException(
          data + " is no data directory: run this where a disk is left");
    }
    FileChannel lock = DataDirectory.lock(data);
    try (lock) {
      DataDirectoryReader disk =
          new DataDirectoryReader(
              RaftWiring.of(config), damage -> say.accept("Damaged:   " + damage));
      byte[] bytes = disk.salvage();
      say.accept("Term:      " + disk.term());
      return bytes;
    }
  }
}
