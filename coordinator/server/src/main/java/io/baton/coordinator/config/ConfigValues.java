package io.baton.coordinator.config;

import io.baton.files.Expansion;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Located;
import io.baton.files.Mistakes;
import io.baton.files.Placeholders;
import io.baton.files.Spelling;
import io.baton.files.YamlFile;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.Node;

/** The raw value of each configuration key, taken from the source with the highest precedence. */
final class ConfigValues {
  /** The maximum number of keys and values in the file. That many fit in any usable heap. */
  private static final int MAX_NODES = 50_000;

  private final ConfigSources sources;
  private final Mistakes mistakes;
  private final Map<ConfigKey, Located> values = new EnumMap<>(ConfigKey.class);
  private final Set<ConfigKey> unreadable = EnumSet.noneOf(ConfigKey.class);
  private final Set<ConfigKey> inFile = EnumSet.noneOf(ConfigKey.class);
  private final Map<String, String> origins = new LinkedHashMap<>();
  private final List<String> warnings;
  private List<CoordinatorEntry> coordinators = List.of();

  private ConfigValues(ConfigSources sources, Mistakes mistakes, List<String> warnings) {
    this.warnings = warnings;
    this.sources = sources;
    this.mistakes = mistakes;
  }

  /**
   * Reads all sources.
   *
   * @throws InvalidSettingsException if the file cannot be parsed at all; no other errors are
   *     reported in that case
   */
  static ConfigValues read(ConfigSources sources, Mistakes mistakes, List<String> warnings)
      throws InvalidSettingsException {
    ConfigValues values = new ConfigValues(sources, mistakes, warnings);
    values.readDefaults();
    values.readFile();
    values.readEnvironment();
    values.readFlags();
    values.defaultNodeId();
    return values;
  }

  List<CoordinatorEntry> coordinators() {
    return coordinators;
  }

  boolean listsCoordinators() {
    return origins.containsKey(ConfigKey.COORDINATORS);
  }

  /** Returns the findings that are not errors, but are probably unintended. */
  List<String> warnings() {
    return warnings;
  }

  // Sources, from lowest to highest precedence

  private void readDefaults() {
    for (ConfigKey key : ConfigKey.values()) {
      key.defaultValue().ifPresent(value -> values.put(key, new Located(value, "default")));
    }
  }

  private void readFile() throws InvalidSettingsException {
    YamlFile file =
        new YamlFile(sources.fileName(), mistakes, new Expansion(sources.environment()), MAX_NODES);
    Optional<Node> root = file.parse(sources.text());
    if (root.isEmpty()) {
      mistakes.throwIfAny();
    }
    root.ifPresent(node -> walk(file, "", node));
  }

  private void walk(YamlFile file, String prefix, Node node) {
    String sectionName = prefix.isEmpty() ? "the file" : prefix.substring(0, prefix.length() - 1);
    file.entries(sectionName, node).forEach((name, entry) -> readEntry(file, prefix + name, entry));
  }

  private void readEntry(YamlFile file, String givenKey, YamlFile.Entry entry) {
    String path = Spelling.find(givenKey, known()).orElse(givenKey);
    Optional<ConfigKey> key = ConfigKey.of(path);
    if (key.isPresent()) {
      value(file, key.get(), entry);
    } else if (path.equals(ConfigKey.COORDINATORS)) {
      origins.put(ConfigKey.COORDINATORS, file.at(entry.node()));
      coordinators = new CoordinatorListReader(file, mistakes, origins).read(entry.node());
    } else if (ConfigKey.sections().contains(path)) {
      walk(file, path + ".", entry.node());
    } else {
      mistakes.add(entry.keyOrigin(), "unknown key '" + givenKey + "'" + suggestion(givenKey));
    }
  }

  private void value(YamlFile file, ConfigKey key, YamlFile.Entry entry) {
    if (!inFile.add(key)) {
      mistakes.add(entry.keyOrigin(), key.path() + ": is given twice");
    }
    int before = mistakes.count();
    Placeholders rejected =
        key == ConfigKey.HOOK_COMMAND ? Placeholders.IN_COMMAND : Placeholders.IN_SETTING;
    file.scalar(key.path(), entry.node(), rejected).ifPresent(value -> values.put(key, value));
    if (mistakes.count() > before) {
      unreadable.add(key);
    }
  }

  private void readEnvironment() {
    for (ConfigKey key : ConfigKey.values()) {
      String value =
          Expansion.withoutCarriageReturn(
              sources.environment().getOrDefault(key.environmentVariable(), ""));
      if (!value.isEmpty()) {
        values.put(key, new Located(value, "environment " + key.environmentVariable()));
      }
    }
    sources.environment().keySet().stream()
        .sorted()
        .forEach(name ->
            ConfigKey.suggestFor(name)
                .ifPresent(key -> warnings.add(ignoredVariableWarning(name, key))));
  }

  private static String ignoredVariableWarning(String name, ConfigKey key) {
    return "environment "
        + name
        + ": unknown setting, ignored (did you mean '"
        + key.environmentVariable()
        + "'?)";
  }

  private void readFlags() {
    sources
        .flags()
        .forEach((name, value) ->
            Spelling.find(name, ConfigKey.paths())
                .flatMap(ConfigKey::of)
                .ifPresentOrElse(
                    key -> values.put(key, new Located(value, "flag " + key.flag())),
                    () -> mistakes.add("flag --" + name, "unknown flag" + suggestion(name))));
  }

  private static String suggestion(String path) {
    return Spelling.suggestion(path, known());
  }

  private static List<String> known() {
    List<String> known = new ArrayList<>(ConfigKey.paths());
    known.add(ConfigKey.COORDINATORS);
    known.addAll(ConfigKey.sections());
    return known;
  }

  /** Uses the host name as the default node id if a coordinator has that id. */
  private void defaultNodeId() {
    if (coordinators.stream().anyMatch(c -> c.id().equals(sources.hostname()))) {
      values.putIfAbsent(ConfigKey.NODE_ID, new Located(sources.hostname(), "hostname"));
    }
  }

  // Access to individual values

  /** Parses the value of a key. If it is missing or invalid, records an error and returns empty. */
  <T> Optional<T> value(ConfigKey key, Function<String, T> parser) {
    Located value = values.get(key);
    if (value == null && unreadable.contains(key)) {
      return Optional.empty();
    }
    if (value == null) {
      mistakes.add(
          sources.fileName(),
          key.path()
              + ": is not set (set it in the file, or with "
              + key.environmentVariable()
              + " or "
              + key.flag()
              + ")");
      return Optional.empty();
    }
    return mistakes.parse(key.path(), value, parser);
  }

  /** Returns the raw value of a key, which must have one. */
  Located located(ConfigKey key) {
    Located value = values.get(key);
    if (value == null) {
      throw new IllegalStateException(key + " has no value");
    }
    return value;
  }

  /** Returns whether the key was set explicitly. */
  boolean isSet(ConfigKey key) {
    return inFile.contains(key) || !located(key).origin().equals("default");
  }

  /** Returns whether the key's effective value comes from the file. */
  boolean isFromFile(ConfigKey key) {
    return located(key).origin().startsWith(sources.fileName() + ":");
  }

  /** Returns the origin of a key's value or of a coordinator's port. */
  String origin(String key) {
    return ConfigKey.of(key)
        .map(k -> located(k).origin())
        .orElseGet(() -> origins.getOrDefault(key, sources.fileName()));
  }

  /** Returns every value with its origin, one per line. */
  List<String> effective() {
    List<String> lines = new ArrayList<>();
    values.forEach((key, value) ->
        lines.add(key.path() + "=" + key.redact(value.value()) + " (" + value.origin() + ")"));
    lines.add(
        ConfigKey.COORDINATORS
            + "="
            + String.join(",", coordinators.stream().map(CoordinatorEntry::id).toList())
            + " ("
            + origin(ConfigKey.COORDINATORS)
            + ")");
    return lines;
  }
}
