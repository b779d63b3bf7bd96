package io.baton.coordinator.config;

import io.baton.coordinator.security.ClientLimits;
import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All single-valued configuration keys and their defaults. Each key has one environment variable
 * and one flag. The list of coordinators can be set only in the file.
 */
enum ConfigKey {
  CLUSTER("cluster", null),
  NODE_ID("node.id", null),
  NODE_DATA_DIR("node.data-dir", null),
  NODE_AUTO_REJOIN("node.auto-rejoin", "false"),
  NODE_AVOID_LEADERSHIP("node.avoid-leadership", "false"),
  INSECURE("insecure", "false"),
  TLS_CA("tls.ca", ""),
  TLS_CERT("tls.cert", ""),
  TLS_KEY("tls.key", ""),
  TLS_MODE("tls.mode", "require"),
  TLS_COORDINATOR_NAMES("tls.coordinator-names", "coordinator-*"),
  ELECTION_TIMEOUT(TimingConfig.ELECTION, "300ms..600ms"),
  DELAY_STANDBY_RENEWALS("timing.delay-standby-renewals", "true"),
  MAX_TTL(LeaseConfig.MAX, "60s"),
  DEFAULT_TTL(LeaseConfig.DEFAULT, "5s"),
  SNAPSHOT_ENTRIES("advanced.snapshot-entries", "50000"),
  SNAPSHOT_INTERVAL("advanced.snapshot-interval", "10m"),
  SNAPSHOT_LOG_SIZE("advanced.snapshot-log-size", "128MB"),
  KEPT_ENTRIES("advanced.kept-entries", "20000"),
  SEGMENT_SIZE(AdvancedConfig.SEGMENT, "8MB"),
  DISK_WATERMARK(AdvancedConfig.WATERMARK, "256MB"),
  DISK_FLOOR(AdvancedConfig.FLOOR, "64MB"),
  CORE_QUEUE("advanced.core-queue", "20000"),
  BACKUP_DIR("backup.dir", ""),
  BACKUP_INTERVAL("backup.interval", "1h"),
  BACKUP_KEEP("backup.keep", "48"),
  LOG_LEVEL("log.level", ""),
  LOG_FORMAT("log.format", "text"),
  HOOK_COMMAND(HookConfig.COMMAND, ""),
  HOOK_URL(HookConfig.URL, ""),
  HOOK_AUTHORIZATION(HookConfig.AUTHORIZATION, ""),
  HOOK_TIMEOUT(HookConfig.TIMEOUT, "10s"),
  HOOK_PLANNED("on-failover.planned", "false"),
  MOST_CONNECTIONS("limits.connections", Integer.toString(ClientLimits.DEFAULT.connections())),
  MOST_STREAMS("limits.streams", Integer.toString(ClientLimits.DEFAULT.streams())),
  MOST_RATE("limits.rate", Integer.toString(ClientLimits.DEFAULT.rate())),
  MOST_SESSIONS("limits.sessions", Integer.toString(ClientLimits.DEFAULT.sessions())),
  MOST_GROUPS("limits.groups", Integer.toString(ClientLimits.DEFAULT.groups())),
  MOST_MEMBERS("limits.members", Integer.toString(ClientLimits.DEFAULT.members())),
  SESSIONS_PER_ACCOUNT(
      "limits.sessions-per-account", Integer.toString(ClientLimits.PerAccount.DEFAULT.sessions())),
  LOCKS_PER_ACCOUNT(
      "limits.locks-per-account", Integer.toString(ClientLimits.PerAccount.DEFAULT.locks())),
  JOBS_PER_ACCOUNT(
      "limits.jobs-per-account", Integer.toString(ClientLimits.PerAccount.DEFAULT.jobs()));

  /** The key of the list of coordinators. */
  static final String COORDINATORS = "coordinators";

  private static final String PREFIX = "BATON_";

  private final String path;
  private final @Nullable String defaultValue;

  ConfigKey(String path, @Nullable String defaultValue) {
    this.path = path;
    this.defaultValue = defaultValue;
  }

  String path() {
    return path;
  }

  Optional<String> defaultValue() {
    return Optional.ofNullable(defaultValue);
  }

  /** Returns the value for logging, masked if it may contain a secret. */
  String redact(String value) {
    return (this == HOOK_URL || this == HOOK_AUTHORIZATION) && !value.isEmpty() ? "***" : value;
  }

  /**
   * Returns the key's environment variable, such as {@code BATON_NODE_DATA_DIR} for {@code
   * node.data-dir}.
   */
  String environmentVariable() {
    return PREFIX + path.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
  }

  String flag() {
    return "--" + path;
  }

  /**
   * Returns the key that an unknown environment variable was probably meant to set, as with {@code
   * BATON_DATA_DIR} or {@code BATON_LEASE_MAXTTL}.
   */
  static Optional<ConfigKey> suggestFor(String variable) {
    if (!variable.startsWith(PREFIX)
        || Arrays.stream(values()).anyMatch(key -> key.environmentVariable().equals(variable))) {
      return Optional.empty();
    }
    String suffix = variable.substring(PREFIX.length() - 1);
    List<String> all = Arrays.stream(values()).map(ConfigKey::environmentVariable).toList();
    return Spelling.find(variable, all)
        .or(() -> all.stream().filter(known -> known.endsWith(suffix)).findFirst())
        .flatMap(
            known ->
                Arrays.stream(values())
                    .filter(k -> k.environmentVariable().equals(known))
                    .findFirst());
  }

  static Optional<ConfigKey> of(String path) {
    return Arrays.stream(values()).filter(k -> k.path.equals(path)).findFirst();
  }

  static List<String> paths() {
    return Arrays.stream(values()).map(ConfigKey::path).toList();
  }

  /** Returns the section names, which are the parts of the keys before the dot. */
  static Set<String> sections() {
    return paths().stream()
        .filter(path -> path.indexOf('.') > 0)
        .map(path -> path.substring(0, path.indexOf('.')))
        .collect(Collectors.toUnmodifiableSet());
  }
}
