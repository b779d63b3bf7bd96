package io.baton.jepsen.hangs;

import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** One program of the catalog. The catalog's README describes the keys. */
record CatalogEntry(Map<?, ?> keys) {
  static final Path DIRECTORY = Checkout.root().resolve("tests-jepsen-style/hangs");

  /** What the test does to cause the hang. */
  enum Fault {
    TRIGGER,
    DEMOTION,
    PROMOTION,
    STOP,
    FREEZE,
    IDLE_CLIENT
  }

  /** Returns the entries of a file whose whole names match the regular expression. */
  static List<CatalogEntry> read(String file, String names) throws IOException {
    String text = Files.readString(DIRECTORY.resolve(file));
    List<?> entries = (List<?>) new Load(LoadSettings.builder().build()).loadFromString(text);
    return entries.stream()
        .map(entry -> new CatalogEntry((Map<?, ?>) entry))
        .filter(entry -> entry.name().matches(names))
        .toList();
  }

  String name() {
    return text("name", "");
  }

  String language() {
    return words("run").get(0);
  }

  /** Returns the file or class, and its arguments. */
  List<String> arguments() {
    List<String> run = words("run");
    return run.subList(1, run.size());
  }

  boolean embedsAgent() {
    return language().equals("java") || language().equals("spring");
  }

  List<String> options() {
    return words("options");
  }

  /** Returns the group's settings, without those that detect hangs. */
  Map<Object, Object> settings(Duration ttl) {
    Map<Object, Object> settings = new LinkedHashMap<>();
    if (keys.get("settings") instanceof Map<?, ?> own) {
      settings.putAll(own);
    }
    settings.put("ttl", ttl.toSeconds() + "s");
    return settings;
  }

  /** Returns the group's settings with {@code max-silence} and the checks. */
  Map<Object, Object> settings(Duration ttl, Duration maxSilence) {
    Map<Object, Object> settings = settings(ttl);
    settings.put("max-silence", maxSilence.toSeconds() + "s");
    if (keys.containsKey("checks")) {
      settings.put("checks", keys.get("checks"));
    }
    return settings;
  }

  Optional<Duration> checksTime() {
    return Optional.ofNullable((Integer) keys.get("checks-time")).map(Duration::ofSeconds);
  }

  int slots() {
    return keys.get("settings") instanceof Map<?, ?> own && own.get("slots") instanceof Integer n
        ? n
        : 1;
  }

  boolean hasStandby() {
    return !text("members", "2").equals("1");
  }

  boolean usesDatabase() {
    return keys.containsKey("database");
  }

  boolean isFenced() {
    return text("database", "").equals("fenced");
  }

  boolean isSilent() {
    return Boolean.parseBoolean(text("silent", "false"));
  }

  Fault fault() {
    return Fault.valueOf(text("fault", "trigger").replace('-', '_').toUpperCase(Locale.ROOT));
  }

  Pattern evidence() {
    return Pattern.compile((String) keys.get("evidence"));
  }

  private List<String> words(String key) {
    return keys.containsKey(key) ? List.of(text(key, "").split(" ", -1)) : List.of();
  }

  private String text(String key, String otherwise) {
    return keys.containsKey(key) ? keys.get(key).toString() : otherwise;
  }
}
