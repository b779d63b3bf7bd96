package io.baton.coordinator.config;

import io.baton.coordinator.logs.LogConfig;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The whole configuration of one coordinator.
 *
 * @param insecure accepts ports that others can reach although nothing protects them
 * @param coordinators all of them, this one included; on the first start only, later the replicated
 *     membership counts
 */
public record ServerConfig(
    String cluster,
    NodeConfig node,
    boolean insecure,
    List<CoordinatorEntry> coordinators,
    TimingConfig timing,
    LeaseConfig lease,
    AdvancedConfig advanced,
    Optional<TlsConfig> tls,
    Optional<BackupConfig> backup,
    ClientLimits limits,
    LogConfig log,
    HookConfig hooks) {
  public ServerConfig {
    coordinators = List.copyOf(coordinators);
    CoordinatorEntry own = entry(coordinators, node.id());
    if (!insecure && !requiresTls(tls)) {
      requireLoopback(own, "api", own.api().bind());
      requireLoopback(own, "http", own.http().bind());
      requireLoopback(own, "raft", own.raft().bind());
    }
  }

  /** This node's entry of the list. */
  public CoordinatorEntry own() {
    return entry(coordinators, node.id());
  }

  private static boolean requiresTls(Optional<TlsConfig> tls) {
    return tls.filter(set -> set.mode() == TlsMode.REQUIRE).isPresent();
  }

  /** Whom it believes; reads the files of TLS, if it has any. */
  public TrustSettings readTrust() throws IOException {
    return tls.isPresent() ? tls.get().read() : TrustSettings.NONE;
  }

  /** Whether others than this machine are served without a proof of who they are. */
  public boolean exposed() {
    if (requiresTls(tls)) {
      return false;
    }
    CoordinatorEntry own = own();
    return !own.api().bind().isLoopback()
        || !own.http().bind().isLoopback()
        || !own.raft().bind().isLoopback();
  }

  private static CoordinatorEntry entry(List<CoordinatorEntry> coordinators, String id) {
    return coordinators.stream()
        .filter(c -> c.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                new ConflictingSettingsException(
                    "node.id: '"
                        + id
                        + "' is none of the coordinators "
                        + coordinators.stream().map(CoordinatorEntry::id).toList(),
                    ConfigKey.NODE_ID.path()));
  }

  /** No TLS means no exposure. */
  private static void requireLoopback(CoordinatorEntry own, String port, HostPort bind) {
    if (!bind.isLoopback()) {
      throw new ConflictingSettingsException(
          "coordinators."
              + port
              + ": "
              + bind
              + " is not a loopback address, and nothing protects the port yet: whoever reaches it"
              + " controls the cluster; require TLS, or set 'insecure: true' to accept that",
          CoordinatorListReader.originKey(own.id(), port));
    }
  }
}
