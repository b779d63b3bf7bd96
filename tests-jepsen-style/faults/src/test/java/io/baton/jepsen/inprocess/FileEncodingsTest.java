package io.baton.jepsen.inprocess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.GsonBuilder;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecFile;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ConfigSources;
import io.baton.coordinator.config.DataPath;
import io.baton.coordinator.config.ServerConfig;
import io.baton.files.InvalidSettingsException;
import io.baton.files.YamlText;
import io.baton.proto.v1.GroupSpec;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Checks that server configuration files and group spec files are parsed correctly in the many
 * forms in which people, editors, templates and other systems save them. Each form must have the
 * same meaning as the canonical file, or be refused with the cause.
 */
final class FileEncodingsTest {
  private static final String GROUP =
      """
      # who works
      group: orders
      mode: n-active
      slots: 4
      ttl: 5s
      lock-delay: 10m
      cool-down: 90s
      on-coordinator-loss: hold-if-fenced
      members:
        m1: {priority: 10, weight: 2}
      checks:
        d1: {disk: /var/lib, min-free: 2GB, interval: 2s}
      """;

  private static final String SERVER =
      """
      # the same everywhere
      cluster: prod
      node:
        id: n1
        data-dir: /var/lib/baton
      coordinators:
        - {id: n1, api: "127.0.0.1:7000", http: "127.0.0.1:7001", raft: "127.0.0.1:7002"}
      timing:
        election-timeout: 1s..2s
      lease:
        max-ttl: 10m
      advanced:
        disk-watermark: 2GB
        kept-entries: 10000
      """;

  private static final Pattern KEY = Pattern.compile("(?m)^( *)([a-z][a-z-]*):");
  private static final Pattern VALUE =
      Pattern.compile("(?m)^( *(?!coordinators|members|checks)[a-z][a-z-]*: )([^ {#\"\\n]+)$");

  private static Map<String, Function<String, byte[]>> forms() {
    Map<String, Function<String, byte[]>> forms = new LinkedHashMap<>();
    encoded(forms, "UTF-8 with a BOM", text -> ("\ufeff" + text).getBytes(UTF_8));
    encoded(forms, "UTF-16", text -> ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
    encoded(forms, "UTF-16, big-endian", text -> text.getBytes(StandardCharsets.UTF_16));
    Map<String, UnaryOperator<String>> texts = new LinkedHashMap<>();
    texts.put("CRLF line endings", text -> text.replace("\n", "\r\n"));
    texts.put("CR line endings", text -> text.replace('\n', '\r'));
    texts.put("no final newline", String::strip);
    texts.put("empty lines", text -> "\n\n" + text.replace("\n", "\n\n"));
    texts.put("trailing spaces", text -> text.replace("\n", "  \n"));
    texts.put("a leading document marker", text -> "---\n" + text);
    texts.put("a trailing document marker", text -> text + "---\n");
    texts.put("a document end marker", text -> text + "...\n");
    texts.put("a leading empty document", text -> "# none\n---\n" + text);
    texts.put("uppercase keys", text -> keys(text, key -> key.toUpperCase(Locale.ROOT)));
    texts.put("keys with underscores", text -> keys(text, key -> key.replace('-', '_')));
    texts.put("camelCase keys", text -> keys(text, FileEncodingsTest::camelCase));
    texts.put("keys in quotes", text -> keys(text, key -> '"' + key + '"'));
    texts.put("a space before the colon", text -> keys(text, key -> key + " "));
    texts.put("values in double quotes", text -> values(text, value -> '"' + value + '"'));
    texts.put("values in single quotes", text -> values(text, value -> "'" + value + "'"));
    texts.put("comments after values", text -> values(text, value -> value + " # as always"));
    texts.put("non-breaking spaces in comments", text -> text.replace("# ", "#\u00a0"));
    texts.put("a tab after the colon", text -> text.replace(": ", ":\t"));
    texts.put("wider indentation", text -> text.replace("\n  ", "\n      "));
    texts.put("uppercase units", text -> units(text, unit -> unit.toUpperCase(Locale.ROOT)));
    texts.put("a space before the unit", text -> units(text, unit -> " " + unit));
    texts.put("spelled-out units", text -> units(text, FileEncodingsTest::spelledOut));
    texts.put(
        "durations with two units", text -> text.replace("90s", "1m30s").replace("10m", "9m60s"));
    texts.put("sizes in GiB", text -> text.replace("2GB", "2GiB"));
    texts.put("sizes with a decimal point", text -> text.replace("2GB", "0.001953125TB"));
    texts.put("numbers in scientific notation", text -> text.replace("10000", "1e+04"));
    texts.put("enum values in mixed case", text -> text.replace("n-active", "N_Active"));
    texts.put("empty settings", text -> text + "keepalive:\nflap-budget: null\nzones:\n");
    texts.put("entries in reverse order", FileEncodingsTest::reversed);
    texts.put("JSON", FileEncodingsTest::json);
    texts.forEach((name, form) -> forms.put(name, text -> form.apply(text).getBytes(UTF_8)));
    return forms;
  }

  /** Returns the forms that are refused, by the cause that the message must name. */
  private static Map<String, Function<String, byte[]>> refusedForms() {
    return Map.of(
        "1:2: contains a control character (U+0000): save the file as UTF-8",
        text -> text.getBytes(StandardCharsets.UTF_16LE),
        "1:4: contains a character that is not valid UTF-8",
        text -> ("# f\u00fcr alle\n" + text).getBytes(Charset.forName("windows-1252")),
        "(U+001A)",
        text -> (text + "\u001a").getBytes(UTF_8),
        "typographic quotes",
        text -> values(text, value -> "\u201c" + value + "\u201d").getBytes(UTF_8),
        "(NO-BREAK SPACE): replace it with a plain space",
        text -> text.replace(": ", ":\u00a0").getBytes(UTF_8),
        ":1: contains U+00A0",
        text -> text.replace("\n  ", "\n\u00a0\u00a0").getBytes(UTF_8),
        "(ZERO WIDTH SPACE): delete it",
        text -> text.replace(": ", ": \u200b").getBytes(UTF_8));
  }

  private static void encoded(
      Map<String, Function<String, byte[]>> forms, String name, Function<String, byte[]> form) {
    forms.put(name, form);
  }

  // ------------------------------------------------------------------ tests

  @TestFactory
  Stream<DynamicTest> aGroupSpecFileMeansTheSameInEveryForm() throws InvalidSettingsException {
    GroupSpec canonical = group(GROUP.getBytes(UTF_8));
    return forms().entrySet().stream()
        .map(form ->
            DynamicTest.dynamicTest(
                form.getKey(),
                () -> assertThat(group(form.getValue().apply(GROUP))).isEqualTo(canonical)));
  }

  @TestFactory
  Stream<DynamicTest> aServerConfigFileMeansTheSameInEveryForm() throws InvalidSettingsException {
    ServerConfig canonical = server(SERVER.getBytes(UTF_8));
    return forms().entrySet().stream()
        .filter(form -> !form.getKey().equals("empty settings"))
        .map(form ->
            DynamicTest.dynamicTest(
                form.getKey(),
                () -> assertThat(server(form.getValue().apply(SERVER))).isEqualTo(canonical)));
  }

  @Test
  void everyOtherFormIsRefusedWithTheFileAndTheCause() {
    refusedForms()
        .forEach((cause, form) -> {
          assertThatThrownBy(() -> group(form.apply(GROUP)))
              .hasMessageStartingWith("groups.yaml:")
              .hasMessageContaining(cause);
          assertThatThrownBy(() -> server(form.apply(SERVER)))
              .hasMessageStartingWith("baton.yaml:")
              .hasMessageContaining(cause);
        });
  }

  @Test
  void everyFormChangesAtLeastOneFile() {
    assertThat(forms()).hasSizeGreaterThan(30);
    forms()
        .forEach((name, form) -> {
          boolean changes =
              !new String(form.apply(GROUP), UTF_8).equals(GROUP)
                  || !new String(form.apply(SERVER), UTF_8).equals(SERVER);
          assertThat(changes).as(name).isTrue();
        });
  }

  private static GroupSpec group(byte[] file) throws InvalidSettingsException {
    List<GroupFile> groups =
        SpecFile.read("groups.yaml", YamlText.decode("groups.yaml", file), Map.of());
    assertThat(groups).extracting(GroupFile::name).containsExactly("orders");
    return groups.get(0).spec();
  }

  private static ServerConfig server(byte[] file) throws InvalidSettingsException {
    Path here = Path.of("/etc/baton");
    DataPath.BaseDirectories places = new DataPath.BaseDirectories(here, here, here, path -> false);
    return ConfigLoader.load(
            new ConfigSources(
                "baton.yaml",
                YamlText.decode("baton.yaml", file),
                Map.of(),
                Map.of(),
                "host",
                places))
        .config();
  }

  // ------------------------------------------------------------------ transformations

  private static String keys(String text, UnaryOperator<String> style) {
    return KEY.matcher(text)
        .replaceAll(key ->
            Matcher.quoteReplacement(
                key.group(1)
                    + (key.group(2).length() < 3 ? key.group(2) : style.apply(key.group(2)))
                    + ":"));
  }

  private static String camelCase(String key) {
    return Pattern.compile("-([a-z])")
        .matcher(key)
        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  private static String values(String text, UnaryOperator<String> style) {
    return VALUE
        .matcher(text)
        .replaceAll(line -> Matcher.quoteReplacement(line.group(1) + style.apply(line.group(2))));
  }

  private static String units(String text, UnaryOperator<String> style) {
    return Pattern.compile("(?<=: )([0-9]+)(s|m|GB)\\b(?!\\.)")
        .matcher(text)
        .replaceAll(value -> value.group(1) + style.apply(value.group(2)));
  }

  private static String spelledOut(String unit) {
    return switch (unit) {
      case "s" -> " seconds";
      case "m" -> " minutes";
      default -> " gib";
    };
  }

  /** Reverses the order of the top-level entries, keeping each entry's indented lines with it. */
  private static String reversed(String text) {
    List<String> entries = new ArrayList<>(List.of(text.split("\\n(?=\\S)")));
    Collections.reverse(entries);
    return entries.stream().map(String::strip).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String json(String text) {
    Object read = new Load(LoadSettings.builder().build()).loadFromString(text);
    return new GsonBuilder().setPrettyPrinting().create().toJson(read);
  }
}
