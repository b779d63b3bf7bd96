package io.baton.coordinator.wiring;

import io.baton.coordinator.backup.BackupDirectory;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.raft.voters.ClusterBootstrapper;
import io.baton.coordinator.rpc.BootstrapEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Connects the bootstrap RPC to the data directory and to the scheduled backups. */
record BootstrapTarget(ClusterBootstrapper bootstrapper, ServerConfig config)
    implements BootstrapEndpoint.Target {
  @Override
  public boolean needsOrder() {
    return bootstrapper.needsOrder();
  }

  @Override
  public Optional<Path> newestBackup() throws IOException {
    return BackupDirectory.newest(config.backup().directory(), config);
  }

  @Override
  public boolean order() throws IOException {
    return bootstrapper.order();
  }
}
