package io.baton.coordinator.config;

import io.baton.coordinator.logs.LogConfig;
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
 * and one flag. The list of coordinators can be set only in the file. The constants' comments
 * appear in docs/reference/configuration.md.
 */
enum ConfigKey {
  /** The name of the cluster. Coordinators reject a peer that belongs to another cluster. */
  CLUSTER("cluster", null),
  /** The id of this coordinator's entry in {@code coordinators}. The default is the host name. */
  NODE_ID("node.id", null),
  /**
   * The data directory. It must be on a local disk, and no other process may use it. The
   * coordinator makes it private to its owner. {@code ~} is the user's home directory. A relative
   * path is resolved against the configuration file's directory.
   */
  NODE_DATA_DIR("node.data-dir", null),
  /** Lets this coordinator rejoin after a lost disk without an operator. */
  NODE_AUTO_REJOIN("node.auto-rejoin", "false"),
  /** Keeps leadership away from this coordinator. */
  NODE_AVOID_LEADERSHIP("node.avoid-leadership", "false"),
  /** Whether the HTTP port serves the status page. */
  NODE_STATUS_PAGE("node.status-page", "true"),
  /**
   * Allows listening on non-loopback addresses without TLS. Anyone who can reach the ports then
   * controls the cluster.
   */
  INSECURE("insecure", "false"),
  /** The PEM file with the trusted CAs. It is reloaded when it changes. */
  TLS_CA("tls.ca", ""),
  /** The PEM file with this coordinator's certificate. It is reloaded when it changes. */
  TLS_CERT("tls.cert", ""),
  /** The PEM file with the certificate's key. It is reloaded when it changes. */
  TLS_KEY("tls.key", ""),
  /**
   * Whether TLS is required. {@code accept} and {@code prefer} are intermediate steps for enabling
   * TLS on a running cluster. A new cluster cannot be bootstrapped with them.
   */
  TLS_MODE("tls.mode", "require"),
  /** Comma-separated patterns for the certificate names that identify coordinators. */
  TLS_COORDINATOR_NAMES("tls.coordinator-names", "coordinator-*"),
  /**
   * How long a follower waits for the leader before it starts an election. Increase it if the
   * coordinators are in different data centers.
   */
  ELECTION_TIMEOUT(TimingConfig.ELECTION, "300ms..600ms"),
  /** The maximum TTL of any group, and the limit of extensions. It is fixed at bootstrap. */
  MAX_TTL(LeaseConfig.MAX, "60s"),
  /**
   * The TTL of a session that has not joined a group. A group without a TTL setting uses 5 s,
   * regardless of this key.
   */
  DEFAULT_TTL(LeaseConfig.DEFAULT, "5s"),
  /** The number of log entries after which a snapshot is taken. */
  SNAPSHOT_ENTRIES("advanced.snapshot-entries", "50000"),
  /** The time after which a snapshot is taken. */
  SNAPSHOT_INTERVAL("advanced.snapshot-interval", "10m"),
  /**
   * The amount of log data after which a snapshot is taken. It is taken earlier if the log exceeds
   * both 1 MB and the size of the state.
   */
  SNAPSHOT_LOG_SIZE("advanced.snapshot-log-size", "128MB"),
  /**
   * The number of log entries kept after a snapshot, so that a coordinator can catch up from the
   * log after a short outage. If the key is not set, fewer are kept if they would exceed about 16
   * MB, because a restart reads them all.
   */
  KEPT_ENTRIES("advanced.kept-entries", "20000"),
  /** The size of one Raft log file. */
  SEGMENT_SIZE(AdvancedConfig.SEGMENT, "8MB"),
  /** The free disk space below which the cluster rejects changes. */
  DISK_WATERMARK(AdvancedConfig.WATERMARK, "256MB"),
  /** The free disk space below which the coordinator exits. */
  DISK_FLOOR(AdvancedConfig.FLOOR, "64MB"),
  /**
   * The maximum number of queued requests of each priority. Further requests are rejected with an
   * overload error.
   */
  CORE_QUEUE("advanced.core-queue", "20000"),
  /**
   * The name of the first admin account, {@code admin} if unset. A new cluster that requires TLS
   * enforces access control from its first moment. The key has no effect after bootstrap or in a
   * restore.
   */
  BOOTSTRAP_ADMIN("bootstrap.admin", ""),
  /**
   * The directory for scheduled backups, which belongs on another disk. The default is {@code
   * backups} in the data directory.
   */
  BACKUP_DIR("backup.dir", ""),
  /** The time between scheduled backups. */
  BACKUP_INTERVAL("backup.interval", "1h"),
  /**
   * The number of scheduled backups to keep. The default is 48, or 3 without {@code backup.dir}.
   */
  BACKUP_KEEP("backup.keep", ""),
  /** The log levels by component, such as {@code info,raft=debug}. */
  LOG_LEVEL("log.level", ""),
  /** The log format: {@code text} or {@code json}. */
  LOG_FORMAT("log.format", "text"),
  /** The most events that are logged in one second. The rest are only in the history. */
  LOG_EVENTS_PER_SECOND(
      "log.events-per-second", Integer.toString(LogConfig.DEFAULT_EVENTS_PER_SECOND)),
  /**
   * A command line for {@code /bin/sh}, which runs as the coordinator's user. Write its variables
   * without braces, because variables with braces are expanded when the configuration is loaded.
   */
  HOOK_COMMAND(HookConfig.COMMAND, ""),
  /**
   * The webhook URL. It must respond with a 2xx status. The request uses the JVM's trust store and
   * proxy settings.
   */
  HOOK_URL(HookConfig.URL, ""),
  /**
   * The value of the request's {@code Authorization} header. Neither this value nor the URL is
   * logged.
   */
  HOOK_AUTHORIZATION(HookConfig.AUTHORIZATION, ""),
  /**
   * The timeout of one attempt, at most {@code 1m}. A command that times out is killed, along with
   * its child processes.
   */
  HOOK_TIMEOUT(HookConfig.TIMEOUT, "10s"),
  /**
   * Also call the hooks after planned handovers: a switchover, a drain, or a member that leaves.
   */
  HOOK_PLANNED("on-failover.planned", "false"),
  /**
   * The maximum number of connections from one address to one coordinator. Another 16 are accepted
   * only to return the error, and any more are closed.
   */
  MOST_CONNECTIONS("limits.connections", Integer.toString(ClientLimits.DEFAULT.connections())),
  /** The maximum number of open calls and streams per client. */
  MOST_STREAMS("limits.streams", Integer.toString(ClientLimits.DEFAULT.streams())),
  /**
   * The maximum number of new calls per second per client. Rejected calls are counted by address.
   */
  MOST_RATE("limits.rate", Integer.toString(ClientLimits.DEFAULT.rate())),
  /** The maximum number of sessions in the cluster. */
  MOST_SESSIONS("limits.sessions", Integer.toString(ClientLimits.DEFAULT.sessions())),
  /** The maximum number of groups in the cluster. */
  MOST_GROUPS("limits.groups", Integer.toString(ClientLimits.DEFAULT.groups())),
  /** The maximum number of members per group. */
  MOST_MEMBERS("limits.members", Integer.toString(ClientLimits.DEFAULT.members())),
  /** The maximum number of sessions of one account. */
  SESSIONS_PER_ACCOUNT(
      "limits.sessions-per-account", Integer.toString(ClientLimits.PerAccount.DEFAULT.sessions())),
  /**
   * The maximum number of lock claims of one account, including those in their minimum hold time.
   */
  LOCKS_PER_ACCOUNT(
      "limits.locks-per-account", Integer.toString(ClientLimits.PerAccount.DEFAULT.locks())),
  /** The maximum number of run records that one account has created. */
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
        .flatMap(known ->
            Arrays.stream(values()).filter(k -> k.environmentVariable().equals(known)).findFirst());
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
