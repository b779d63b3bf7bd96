package io.baton.coordinator.wiring;

import io.baton.coordinator.config.AdvancedConfig;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.peer.RaftTrialHandshake;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts the server configuration to a {@link RaftConfig}, so that the Raft layer does not depend
 * on configuration files and flags.
 */
public final class RaftWiring {
  /**
   * Limits the log that a restart replays after the snapshot. Replaying this many bytes takes a JVM
   * that has just started about half a second.
   */
  private static final long MAX_REPLAY_BYTES = 1 << 20;

  private RaftWiring() {}

  /** Reads the TLS files, if any, and accepts only certificates that also work on the Raft port. */
  public static TrustSettings readTrust(ServerConfig config) throws IOException {
    return config.readTrust(RaftTrialHandshake::check);
  }

  public static RaftConfig of(ServerConfig config) {
    CoordinatorEntry own = config.localEntry();
    HostPort bind = own.raft().bind();
    return new RaftConfig(
        config.cluster(),
        own.id(),
        bind.host(),
        bind.port(),
        config.coordinators().stream().map(RaftWiring::peer).toList(),
        own.peers().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().toString())),
        Map.of(),
        config.node().dataDir(),
        new RaftConfig.Elections(
            (int) config.timing().electionMin().toMillis(),
            (int) config.timing().electionMax().toMillis()),
        retention(config.advanced().snapshots()),
        new RaftConfig.Preferences(config.node().autoRejoin(), config.node().avoidLeadership()));
  }

  private static RaftConfig.Addresses peer(CoordinatorEntry entry) {
    return new RaftConfig.Addresses(
        entry.id(), entry.raft().advertise().toString(), entry.api().advertise().toString());
  }

  private static RaftConfig.Retention retention(AdvancedConfig.SnapshotRules snapshots) {
    return new RaftConfig.Retention(
        snapshots.entries(),
        snapshots.interval(),
        Math.min(snapshots.logBytes(), MAX_REPLAY_BYTES),
        snapshots.keptEntries(),
        (int) snapshots.segmentBytes(),
        snapshots.keptEntriesConfigured());
  }

  /**
   * Returns all configured coordinators. Their directory ids are empty, and are filled in at
   * bootstrap.
   */
  public static List<CoordinatorInfo> coordinators(ServerConfig config) {
    return config.coordinators().stream().map(RaftWiring::coordinator).toList();
  }

  private static CoordinatorInfo coordinator(CoordinatorEntry entry) {
    return new CoordinatorInfo(
        entry.id(),
        "",
        entry.api().advertise().toString(),
        entry.raft().advertise().toString(),
        entry.http().advertise().toString(),
        false);
  }
}
