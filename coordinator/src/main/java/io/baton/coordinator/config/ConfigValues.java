package io.baton.coordinator.config;

import io.baton.files.Expansion;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Located;
import io.baton.files.Mistakes;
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

/** What the sources say, key by key: the strongest of them counts. */
final class ConfigValues {
  private final ConfigSources sources;
  private final Mistakes mistakes;
  private final Map<ConfigKey, Located> values = new EnumMap<>(ConfigKey.class);
  private final Set<ConfigKey> unreadable = EnumSet.noneOf(ConfigKey.class);
  private final Set<ConfigKey> inFile = EnumSet.noneOf(ConfigKey.class);
  private final Map<String, String> origins = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private List<CoordinatorEntry> coordinators = List.of();

  private ConfigValues(ConfigSources sources, Mistakes mistakes) {
    this.sources = sources;
    this.mistakes = mistakes;
  }

  /** Reads all; a file that can't be read at all is the one thing that is said of it. */
  static ConfigValues read(ConfigSources sources, Mistakes mistakes)
      throws InvalidSettingsException {
    ConfigValues values = new ConfigValues(sources, mistakes);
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

  /** What is no mistake, and may be none of the writer's intentions either. */
  List<String> warnings() {
    return warnings;
  }

  // ------------------------------------------------------------------ sources, weakest first

  private void readDefaults() {
    for (ConfigKey key : ConfigKey.values()) {
      key.otherwise().ifPresent(value -> values.put(key, new Located(value, "default")));
    }
  }

  private void readFile() throws InvalidSettingsException {
    YamlFile file =
        new YamlFile(sources.fileName(), mistakes, new Expansion(sources.environment()));
    Optional<Node> root = file.parse(sources.text());
    if (root.isEmpty()) {
      mistakes.throwIfAny();
    }
    root.ifPresent(node -> walk(file, "", node));
  }

  private void walk(YamlFile file, String prefix, Node node) {
    String what = prefix.isEmpty() ? "the file" : prefix.substring(0, prefix.length() - 1);
    file.entries(what, node).forEach((name, entry) -> take(file, prefix + name, entry));
  }

  private void take(YamlFile file, String typed, YamlFile.Entry entry) {
    String path = Spelling.find(typed, known()).orElse(typed);
    Optional<ConfigKey> key = ConfigKey.of(path);
    if (key.isPresent()) {
      value(file, key.get(), entry);
    } else if (path.equals(ConfigKey.COORDINATORS)) {
      origins.put(ConfigKey.COORDINATORS, file.at(entry.node()));
      coordinators = new CoordinatorListReader(file, mistakes, origins).read(entry.node());
    } else if (ConfigKey.sections().contains(path)) {
      walk(file, path + ".", entry.node());
    } else {
      mistakes.add(entry.keyOrigin(), "unknown key '" + typed + "'" + suggestion(typed));
    }
  }

  private void value(YamlFile file, ConfigKey key, YamlFile.Entry entry) {
    if (!inFile.add(key)) {
      warnings.add(
          entry.keyOrigin() + ": " + key.path() + ": is given twice; the later one counts");
    }
    int before = mistakes.count();
    file.scalar(key.path(), entry.node()).ifPresent(value -> values.put(key, value));
    if (mistakes.count() > before) {
      unreadable.add(key);
    }
  }

  private void readEnvironment() {
    for (ConfigKey key : ConfigKey.values()) {
      String value = sources.environment().get(key.environment());
      if (value != null && !value.isEmpty()) {
        values.put(key, new Located(value, "environment " + key.environment()));
      }
    }
    sources.environment().keySet().stream()
        .sorted()
        .forEach(
            name -> ConfigKey.meantBy(name).ifPresent(key -> warnings.add(ignored(name, key))));
  }

  private static String ignored(String name, ConfigKey key) {
    return "environment "
        + name
        + ": there is no such setting, so it is ignored (did you mean '"
        + key.environment()
        + "'?)";
  }

  private void readFlags() {
    sources
        .flags()
        .forEach(
            (name, value) ->
                Spelling.find(name, ConfigKey.paths())
                    .flatMap(ConfigKey::of)
                    .ifPresentOrElse(
                        key -> values.put(key, new Located(value, "flag " + key.flag())),
                        () ->
                            mistakes.add(
                                "flag --" + name, "there is no such flag" + suggestion(name))));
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

  /** A host that is called like a coordinator is that coordinator. */
  private void defaultNodeId() {
    if (coordinators.stream().anyMatch(c -> c.id().equals(sources.hostname()))) {
      values.putIfAbsent(ConfigKey.NODE_ID, new Located(sources.hostname(), "hostname"));
    }
  }

  // ------------------------------------------------------------------ one of them

  /** A key's value; empty, and a mistake, where it is missing or can't be read. */
  <T> Optional<T> value(ConfigKey key, Function<String, T> parser) {
    Located value = values.get(key);
    if (value == null && unreadable.contains(key)) {
      return Optional.empty();
    }
    if (value == null) {
      mistakes.add(
          sources.fileName(),
          key.path()
              + ": is not set (in the file, as "
              + key.environment()
              + " or "
              + key.flag()
              + ")");
      return Optional.empty();
    }
    return mistakes.parse(key.path(), value, parser);
  }

  /** A value that is there. */
  Located located(ConfigKey key) {
    Located value = values.get(key);
    if (value == null) {
      throw new IllegalStateException(key + " has no value");
    }
    return value;
  }

  /** Whether somebody has set it. */
  boolean isSaid(ConfigKey key) {
    return inFile.contains(key) || !located(key).origin().equals("default");
  }

  /** Whether its value is the file's own. */
  boolean isOfFile(ConfigKey key) {
    return located(key).origin().startsWith(sources.fileName() + ":");
  }

  /** Where a key's value stands, or a coordinator's port. */
  String origin(String key) {
    return ConfigKey.of(key)
        .map(k -> located(k).origin())
        .orElseGet(() -> origins.getOrDefault(key, sources.fileName()));
  }

  /** Every value with its origin, one line each. */
  List<String> effective() {
    List<String> lines = new ArrayList<>();
    values.forEach(
        (key, value) ->
            lines.add(key.path() + "=" + key.shown(value.value()) + " (" + value.origin() + ")"));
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
