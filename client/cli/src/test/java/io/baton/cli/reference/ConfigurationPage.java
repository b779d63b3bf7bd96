package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import java.util.List;

/** Generates the table of keys in {@code configuration.md}. */
final class ConfigurationPage {
  private ConfigurationPage() {}

  static String render(String page) {
    List<List<String>> rows =
        ServerKey.all().stream()
            .map(key -> List.of(code(key.path()), code(key.defaultValue()), key.description()))
            .toList();
    return GeneratedRegions.fill(
        page, name -> new Markdown().table(List.of("Key", "Default", "Description"), rows));
  }
}
