package io.baton.coordinator.config;

import io.baton.coordinator.logs.LogConfig;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The complete configuration of one coordinator.
 *
 * @param insecure whether ports may be externally reachable without TLS being required
 * @param coordinators all coordinators, including this one. The list defines the membership only at
 *     the first start; afterwards the replicated membership applies.
 * @param bootstrapAdmin the admin account of a new cluster, which then enforces access control. It
 *     is present if and only if TLS is required.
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
    BackupConfig backup,
    ClientLimits limits,
    LogConfig log,
    HookConfig hooks,
    Optional<String> bootstrapAdmin) {
  private static final String DEFAULT_ADMIN = "admin";

  public ServerConfig {
    coordinators = List.copyOf(coordinators);
    CoordinatorEntry localEntry = entry(coordinators, node.id());
    if (bootstrapAdmin.isPresent() && !requiresTls(tls)) {
      throw new ConflictingSettingsException(
          "bootstrap.admin: access control needs certificates and 'tls.mode: require'",
          ConfigKey.BOOTSTRAP_ADMIN.path());
    }
    if (bootstrapAdmin.isEmpty() && requiresTls(tls)) {
      bootstrapAdmin = Optional.of(DEFAULT_ADMIN);
    }
    if (!insecure && !requiresTls(tls)) {
      requireLoopback(localEntry, "api", localEntry.api().bind());
      requireLoopback(localEntry, "http", localEntry.http().bind());
      requireLoopback(localEntry, "raft", localEntry.raft().bind());
    }
  }

  /** Returns this node's entry in the list of coordinators. */
  public CoordinatorEntry localEntry() {
    return entry(coordinators, node.id());
  }

  /** Returns whether this coordinator has certificates, but also serves plaintext. */
  public boolean isTlsOptional() {
    return tls.isPresent() && !requiresTls(tls);
  }

  private static boolean requiresTls(Optional<TlsConfig> tls) {
    return tls.filter(set -> set.mode() == TlsMode.REQUIRE).isPresent();
  }

  /** Returns the trust settings, reading the TLS files if any are configured. */
  public TrustSettings readTrust(Credentials.Demand transportCheck) throws IOException {
    return tls.isPresent() ? tls.get().read(transportCheck) : TrustSettings.NONE;
  }

  /** Returns whether clients on other machines can be served without authentication. */
  public boolean isExposed() {
    if (requiresTls(tls)) {
      return false;
    }
    CoordinatorEntry localEntry = localEntry();
    return !localEntry.api().bind().isLoopback()
        || !localEntry.http().bind().isLoopback()
        || !localEntry.raft().bind().isLoopback();
  }

  private static CoordinatorEntry entry(List<CoordinatorEntry> coordinators, String id) {
    return coordinators.stream()
        .filter(c -> c.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new ConflictingSettingsException(
                "node.id: '"
                    + id
                    + "' is not one of the coordinators "
                    + coordinators.stream().map(CoordinatorEntry::id).toList(),
                ConfigKey.NODE_ID.path()));
  }

  /** Rejects a non-loopback address, because a port without TLS must not be exposed by accident. */
  private static void requireLoopback(CoordinatorEntry localEntry, String port, HostPort bind) {
    if (!bind.isLoopback()) {
      throw new ConflictingSettingsException(
          "coordinators."
              + port
              + ": "
              + bind
              + " is not a loopback address and TLS is not required, so anyone who can reach the"
              + " port controls the cluster; require TLS, or set 'insecure: true' to accept the"
              + " risk (as a flag, --insecure=true)",
          CoordinatorListReader.originKey(localEntry.id(), port));
    }
  }
}
