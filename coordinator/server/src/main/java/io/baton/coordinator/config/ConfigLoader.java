package io.baton.coordinator.config;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.logs.LogConfig;
import io.baton.coordinator.logs.LogLevels;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Located;
import io.baton.files.Mistakes;
import io.baton.files.Quantities;
import io.baton.files.YamlText;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Loads and validates a coordinator's configuration, and reports all errors at once. */
public final class ConfigLoader {
  /** Matches a range such as {@code 300ms..600ms}, and other common ways to write one. */
  private static final Pattern RANGE =
      Pattern.compile("(.+?)\\s*(?:\\.\\.+|\\bto\\b|[-\u2013\u2026])\\s*(.+)");

  private static final int MAX_VALUE = 999_999_999;

  private final ConfigSources sources;
  private final Mistakes mistakes;
  private final ConfigValues values;

  private ConfigLoader(ConfigSources sources, Mistakes mistakes, ConfigValues values) {
    this.sources = sources;
    this.mistakes = mistakes;
    this.values = values;
  }

  /**
   * A valid configuration.
   *
   * @param effective every value with its origin, one per line
   * @param warnings findings that are not errors but need the operator's attention
   */
  public record LoadedConfig(ServerConfig config, List<String> effective, List<String> warnings) {}

  /**
   * Loads the configuration.
   *
   * @throws InvalidSettingsException if it is invalid; the exception lists all errors
   */
  public static LoadedConfig load(ConfigSources sources) throws InvalidSettingsException {
    List<String> warnings = new ArrayList<>();
    Mistakes mistakes = new Mistakes();
    return new ConfigLoader(sources, mistakes, ConfigValues.read(sources, mistakes, warnings))
        .load();
  }

  private LoadedConfig load() throws InvalidSettingsException {
    Optional<ServerConfig> config = assemble();
    if (!mistakes.none()) {
      values.warnings().forEach(warning -> mistakes.add("", warning));
    }
    mistakes.throwIfAny();
    return new LoadedConfig(
        config.orElseThrow(() ->
            new IllegalStateException("no configuration was built, but no error was recorded")),
        values.effective(),
        values.warnings());
  }

  private Optional<ServerConfig> assemble() {
    Optional<String> cluster = values.value(ConfigKey.CLUSTER, ConfigLoader::name);
    Optional<String> id = values.value(ConfigKey.NODE_ID, ConfigLoader::name);
    Optional<Path> dataDir = values.value(ConfigKey.NODE_DATA_DIR, this::directory);
    Optional<Boolean> autoRejoin = values.value(ConfigKey.NODE_AUTO_REJOIN, Quantities::bool);
    Optional<Boolean> avoidLeadership =
        values.value(ConfigKey.NODE_AVOID_LEADERSHIP, Quantities::bool);
    Optional<Boolean> statusPage = values.value(ConfigKey.NODE_STATUS_PAGE, Quantities::bool);
    Optional<Boolean> insecure = values.value(ConfigKey.INSECURE, Quantities::bool);
    Optional<TimingConfig> timing =
        values.value(ConfigKey.ELECTION_TIMEOUT, Function.identity()).flatMap(this::timing);
    Optional<LeaseConfig> lease = lease();
    Optional<AdvancedConfig> advanced = advanced();
    Optional<TlsConfig> tls = tls();
    Optional<BackupConfig> backup = backup(dataDir);
    Optional<LogConfig> log = log();
    Optional<HookConfig> hooks = hooks();
    Optional<String> admin = parseIfSet(ConfigKey.BOOTSTRAP_ADMIN, ConfigLoader::accountName);
    ClientLimits limits =
        new ClientLimits(
            limit(ConfigKey.MOST_CONNECTIONS),
            limit(ConfigKey.MOST_STREAMS),
            limit(ConfigKey.MOST_RATE),
            limit(ConfigKey.MOST_SESSIONS),
            limit(ConfigKey.MOST_GROUPS),
            limit(ConfigKey.MOST_MEMBERS),
            new ClientLimits.PerAccount(
                limit(ConfigKey.SESSIONS_PER_ACCOUNT),
                limit(ConfigKey.LOCKS_PER_ACCOUNT),
                limit(ConfigKey.JOBS_PER_ACCOUNT)));
    if (!values.listsCoordinators() && mistakes.none()) {
      mistakes.add(sources.fileName(), "coordinators: the list is missing");
    }
    if (!mistakes.none()) {
      return Optional.empty();
    }
    return buildValidated(() ->
        new ServerConfig(
            cluster.orElseThrow(),
            new NodeConfig(
                id.orElseThrow(),
                dataDir.orElseThrow(),
                autoRejoin.orElseThrow(),
                avoidLeadership.orElseThrow(),
                statusPage.orElseThrow()),
            insecure.orElseThrow(),
            values.coordinators(),
            timing.orElseThrow(),
            lease.orElseThrow(),
            advanced.orElseThrow(),
            tls,
            backup.orElseThrow(),
            limits,
            log.orElseThrow(),
            hooks.orElseThrow(),
            admin));
  }

  private Optional<TimingConfig> timing(String range) {
    Located value = values.located(ConfigKey.ELECTION_TIMEOUT);
    Matcher matcher = RANGE.matcher(range);
    if (!matcher.matches()) {
      mistakes.add(
          value.origin(),
          ConfigKey.ELECTION_TIMEOUT.path()
              + ": '"
              + range
              + "' is not a range (write 300ms..600ms)");
      return Optional.empty();
    }
    String name = ConfigKey.ELECTION_TIMEOUT.path();
    Optional<Duration> min =
        mistakes.parse(name, new Located(matcher.group(1), value.origin()), Quantities::duration);
    Optional<Duration> max =
        mistakes.parse(name, new Located(matcher.group(2), value.origin()), Quantities::duration);
    return min.isPresent() && max.isPresent()
        ? buildValidated(() -> new TimingConfig(min.get(), max.get()))
        : Optional.empty();
  }

  private Optional<LeaseConfig> lease() {
    Optional<Duration> max = values.value(ConfigKey.MAX_TTL, Quantities::duration);
    Optional<Duration> defaultTtl = values.value(ConfigKey.DEFAULT_TTL, Quantities::duration);
    return max.isPresent() && defaultTtl.isPresent()
        ? buildValidated(() -> new LeaseConfig(max.get(), defaultTtl.get()))
        : Optional.empty();
  }

  private Optional<AdvancedConfig> advanced() {
    Optional<AdvancedConfig.SnapshotRules> snapshots = snapshots();
    Optional<AdvancedConfig.Disk> disk = disk();
    Optional<Integer> queue = values.value(ConfigKey.CORE_QUEUE, ConfigLoader::positive);
    return snapshots.isPresent() && disk.isPresent() && queue.isPresent()
        ? Optional.of(new AdvancedConfig(snapshots.get(), disk.get(), queue.get()))
        : Optional.empty();
  }

  private Optional<AdvancedConfig.SnapshotRules> snapshots() {
    Optional<Integer> entries = values.value(ConfigKey.SNAPSHOT_ENTRIES, ConfigLoader::positive);
    Optional<Duration> interval = values.value(ConfigKey.SNAPSHOT_INTERVAL, Quantities::duration);
    Optional<Long> logSize = values.value(ConfigKey.SNAPSHOT_LOG_SIZE, Quantities::bytes);
    Optional<Integer> kept = values.value(ConfigKey.KEPT_ENTRIES, ConfigLoader::positive);
    Optional<Long> segment = values.value(ConfigKey.SEGMENT_SIZE, Quantities::bytes);
    boolean all =
        entries.isPresent()
            && interval.isPresent()
            && logSize.isPresent()
            && kept.isPresent()
            && segment.isPresent();
    return all
        ? buildValidated(() ->
            new AdvancedConfig.SnapshotRules(
                entries.get(),
                interval.get(),
                logSize.get(),
                kept.get(),
                segment.get(),
                values.isSet(ConfigKey.KEPT_ENTRIES)))
        : Optional.empty();
  }

  private Optional<AdvancedConfig.Disk> disk() {
    Optional<Long> watermark = values.value(ConfigKey.DISK_WATERMARK, Quantities::bytes);
    Optional<Long> floor = values.value(ConfigKey.DISK_FLOOR, Quantities::bytes);
    return watermark.isPresent() && floor.isPresent()
        ? buildValidated(() -> new AdvancedConfig.Disk(watermark.get(), floor.get()))
        : Optional.empty();
  }

  /**
   * Reads the TLS settings. An operator who sets any TLS key expects TLS, so incomplete settings
   * are an error and never result in plaintext.
   */
  private Optional<TlsConfig> tls() {
    List<ConfigKey> files = List.of(ConfigKey.TLS_CA, ConfigKey.TLS_CERT, ConfigKey.TLS_KEY);
    Optional<ConfigKey> firstSetKey =
        Stream.concat(
                files.stream(), Stream.of(ConfigKey.TLS_MODE, ConfigKey.TLS_COORDINATOR_NAMES))
            .filter(values::isSet)
            .findFirst();
    if (firstSetKey.isEmpty()) {
      return Optional.empty();
    }
    List<Path> paths = new ArrayList<>();
    for (ConfigKey file : files) {
      path(file)
          .ifPresentOrElse(
              paths::add,
              () ->
                  mistakes.add(
                      values.located(firstSetKey.get()).origin(),
                      file.path() + ": is not set, but is required for TLS"));
    }
    List<String> names =
        List.of(values.located(ConfigKey.TLS_COORDINATOR_NAMES).value().strip().split("\\s*,\\s*"));
    return values
        .value(ConfigKey.TLS_MODE, ConfigLoader::mode)
        .filter(mode -> paths.size() == files.size())
        .map(mode -> new TlsConfig(paths.get(0), paths.get(1), paths.get(2), mode, names));
  }

  private static TlsMode mode(String text) {
    return Arrays.stream(TlsMode.values())
        .filter(mode -> mode.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("'" + text + "' is not one of accept, prefer, require"));
  }

  private Optional<BackupConfig> backup(Optional<Path> dataDir) {
    Optional<Duration> interval = values.value(ConfigKey.BACKUP_INTERVAL, Quantities::longDuration);
    Optional<Path> chosen = path(ConfigKey.BACKUP_DIR);
    int keep =
        parseIfSet(ConfigKey.BACKUP_KEEP, ConfigLoader::positive)
            .orElse(chosen.isPresent() ? BackupConfig.KEEP : BackupConfig.KEEP_IN_DATA_DIRECTORY);
    return chosen
        .or(() -> dataDir.map(data -> data.resolve(DataDirectory.BACKUPS)))
        .flatMap(directory ->
            interval.flatMap(
                every -> buildValidated(() -> new BackupConfig(directory, every, keep))));
  }

  private Optional<LogConfig> log() {
    Optional<LogLevels> levels = values.value(ConfigKey.LOG_LEVEL, LogLevels::parse);
    int events = limit(ConfigKey.LOG_EVENTS_PER_SECOND);
    Map<String, Boolean> formats = new TreeMap<>(Map.of("text", false, "json", true));
    return values
        .value(ConfigKey.LOG_FORMAT, text -> Quantities.choice(text, formats))
        .flatMap(json -> levels.map(parsedLevels -> new LogConfig(parsedLevels, json, events)));
  }

  private Optional<HookConfig> hooks() {
    int before = mistakes.count();
    Optional<String> command = parseIfSet(ConfigKey.HOOK_COMMAND, String::strip);
    Optional<URI> url = parseIfSet(ConfigKey.HOOK_URL, HookConfig::url);
    String authorization = parseIfSet(ConfigKey.HOOK_AUTHORIZATION, String::strip).orElse("");
    Optional<Duration> timeout = values.value(ConfigKey.HOOK_TIMEOUT, Quantities::duration);
    Optional<Boolean> planned = values.value(ConfigKey.HOOK_PLANNED, Quantities::bool);
    return mistakes.count() > before
        ? Optional.empty()
        : buildValidated(() ->
            new HookConfig(
                command, url, authorization, timeout.orElseThrow(), planned.orElseThrow()));
  }

  private <T> Optional<T> parseIfSet(ConfigKey key, Function<String, T> parser) {
    return values.located(key).value().isBlank() ? Optional.empty() : values.value(key, parser);
  }

  private Optional<Path> path(ConfigKey key) {
    return parseIfSet(key, text -> resolve(key, text));
  }

  private Path resolve(ConfigKey key, String text) {
    if (text.equals("-")) {
      throw new IllegalArgumentException(
          "cannot be standard input or output; for a file named '-', write ./-");
    }
    DataPath resolved = DataPath.of(text, values.isFromFile(key), sources.baseDirectories());
    if (!resolved.warning().isEmpty()) {
      values.warnings().add(key.path() + ": " + resolved.warning());
    }
    return resolved.path();
  }

  /**
   * Reads a positive integer. If it is invalid, records an error, which fails the load, and returns
   * a placeholder.
   */
  private int limit(ConfigKey key) {
    return values.value(key, ConfigLoader::positive).orElse(MAX_VALUE);
  }

  private static String name(String text) {
    if (!StateLimits.isName(text)) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid name: " + StateLimits.NAME_RULE);
    }
    return text;
  }

  private static String accountName(String text) {
    if (!text.matches("[A-Za-z0-9][A-Za-z0-9._@:/ -]{0,252}")) {
      throw new IllegalArgumentException("'" + text + "' is not the name in a certificate");
    }
    return text.strip();
  }

  private Path directory(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("is empty");
    }
    Path directory = resolve(ConfigKey.NODE_DATA_DIR, text);
    // Release 0.6.0 dropped such characters, so the data may be in a directory that looks the same.
    if (YamlText.isEasilyMistaken(text) && !Files.isDirectory(directory)) {
      throw new IllegalArgumentException(
          "has an unusual space, an invisible character or typographic quotes, and no directory has that exact name."
              + " Write the name of the existing directory, or create this one for a new coordinator");
    }
    return directory;
  }

  private static int positive(String text) {
    long number = Quantities.wholeNumber(text);
    if (number < 1 || number > MAX_VALUE) {
      throw new IllegalArgumentException("'" + text + "' is not between 1 and " + MAX_VALUE);
    }
    return (int) number;
  }

  /**
   * Constructs a record whose constructor checks that its values are consistent. If they are not,
   * records an error and returns empty.
   */
  private <T> Optional<T> buildValidated(Supplier<T> record) {
    try {
      return Optional.of(record.get());
    } catch (ConflictingSettingsException e) {
      List<String> keys = e.keys();
      StringBuilder message = new StringBuilder(String.valueOf(e.getMessage()));
      for (String other : keys.subList(1, keys.size())) {
        message.append(" (").append(other).append(": ").append(values.origin(other)).append(')');
      }
      mistakes.add(values.origin(keys.get(0)), message.toString());
      return Optional.empty();
    }
  }
}
