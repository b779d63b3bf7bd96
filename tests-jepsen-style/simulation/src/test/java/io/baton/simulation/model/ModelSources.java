package io.baton.simulation.model;

import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the configurations, switches and rule numbers from a model's files. */
record ModelSources(Path directory) {
  static final ModelSources LEASES =
      new ModelSources(Checkout.root().resolve("tests-jepsen-style/model"));
  static final ModelSources CLAIMS = new ModelSources(LEASES.directory().resolve("claims"));
  static final ModelSources BOOTSTRAP = new ModelSources(LEASES.directory().resolve("bootstrap"));

  private static final Pattern RULE_OR_SWITCH =
      Pattern.compile("/\\* (Rules?(?: \\d|:).*?) \\*/|FOLLOWS\\(([A-Z]\\w+)\\)");

  List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".pml")).sorted().toList();
    }
  }

  List<String> configurations() throws IOException {
    return matches("defined\\((\\w+)\\)", read("configurations.pml"));
  }

  List<String> declaredSwitches() throws IOException {
    String declaration = matches("(?s)Nothing,(.*?)}", read("switches.pml")).get(0);
    return matches("(\\w+)", declaration.replaceAll("/\\*.*?\\*/", ""));
  }

  /** Returns each switch that the model uses, with the statement of the rule that precedes it. */
  Map<String, String> rulesBySwitch() throws IOException {
    Map<String, String> rules = new TreeMap<>();
    for (Path file : files()) {
      Matcher matcher = RULE_OR_SWITCH.matcher(Files.readString(file));
      String rule = "";
      while (matcher.find()) {
        if (matcher.group(1) != null) {
          rule = matcher.group(1);
        } else {
          rules.merge(matcher.group(2), rule, (first, next) -> first.isEmpty() ? next : first);
          rule = "";
        }
      }
    }
    return rules;
  }

  /** Returns the numbers in citations such as "Rule 7" and "rules 5 and 9". */
  List<String> citedRules() throws IOException {
    StringBuilder text = new StringBuilder(read("README.md"));
    for (Path file : files()) {
      text.append(Files.readString(file));
    }
    List<String> citations = matches("(?i)rules? (\\d+(?:(?:, | and | to )\\d+)*)", text);
    return matches("(\\d+)", String.join(" ", citations));
  }

  String read(String name) throws IOException {
    return Files.readString(directory.resolve(name));
  }

  /** Returns the first group of each match. */
  static List<String> matches(String regex, CharSequence text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
