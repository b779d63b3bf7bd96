package io.baton.coordinator.launch;

import io.baton.coordinator.Main;
import io.baton.coordinator.backup.BackupDirectory;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.BootstrapOrder;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.files.InvalidSettingsException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Runs the checks of {@code baton server --check} for {@code baton install}, and verifies that the
 * data directory does not belong to another coordinator. It changes nothing. The CLI looks this
 * tool up by name, so it does not depend on any server class.
 *
 * <p>The arguments are the root of the file system, the configuration file, and a directory with
 * the certificates to check in place of the configured ones. The output has a line {@code
 * NAME=VALUE} for each setting that an installation depends on.
 */
public final class ConfigCheckTool implements ToolProvider {
  /** Creates the tool. Called by the service loader. */
  public ConfigCheckTool() {}

  @Override
  public String name() {
    return "baton-config-check";
  }

  @Override
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    Path root = Path.of(arguments[0]);
    Path certificates = Path.of(arguments[2]);
    try {
      ServerConfig config = load(arguments[1]);
      Path data = below(root, config.node().dataDir());
      DataDirectory.requireUsableBy(data, config.cluster(), config.node().id());
      var _ =
          Main.validate(
              load(
                  arguments[1],
                  "--tls.ca=" + certificates.resolve("ca.crt"),
                  "--tls.cert=" + certificates.resolve("tls.crt"),
                  "--tls.key=" + certificates.resolve("tls.key")));
      print(config, DataDirectory.wasUsed(data), out);
      Path backups = below(root, config.backup().directory());
      out.println("has-backups=" + BackupDirectory.newest(backups, config).isPresent());
      return 0;
    } catch (InvalidSettingsException e) {
      e.mistakes().forEach(err::println);
    } catch (IOException | ServerArguments.UsageException e) {
      err.println(e.getMessage());
    }
    return 1;
  }

  private static Path below(Path root, Path path) {
    return root.resolve(Path.of("/").relativize(path.toAbsolutePath()));
  }

  private static ServerConfig load(String file, String... flags)
      throws InvalidSettingsException, ServerArguments.UsageException {
    List<String> arguments = new ArrayList<>(List.of("--config", file));
    arguments.addAll(List.of(flags));
    return Main.load(ServerArguments.parse(arguments)).config();
  }

  private static void print(ServerConfig config, boolean hasData, PrintWriter out) {
    CoordinatorEntry own = config.localEntry();
    out.println("cluster=" + config.cluster());
    out.println("id=" + own.id());
    out.println("has-data=" + hasData);
    out.println("api=" + own.api().bind());
    out.println("http=" + own.http().bind());
    out.println("raft=" + own.raft().bind());
    out.println("bootstrap-order=" + BootstrapOrder.file(config.node().dataDir()));
    if (!config.backup().directory().startsWith(config.node().dataDir())) {
      out.println("backups=" + config.backup().directory());
    }
    config
        .tls()
        .ifPresent(tls -> {
          out.println("ca.crt=" + tls.ca());
          out.println("tls.crt=" + tls.cert());
          out.println("tls.key=" + tls.key());
        });
  }
}
