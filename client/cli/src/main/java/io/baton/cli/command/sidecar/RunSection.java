package io.baton.cli.command.sidecar;

import io.baton.cli.spec.SpecFile;
import io.baton.files.Located;
import io.baton.files.Mistakes;
import io.baton.files.Placeholders;
import io.baton.files.YamlFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Reads the section {@code run} of a service file. Its keys are the options of {@code baton run},
 * and their values go through that subcommand's parser, so that there is no second list.
 */
final class RunSection {
  static final String COMMAND = "command";
  static final String USER = "user";

  /** The options that say what to do with a service, and do not describe one. */
  private static final Set<String> NO_KEYS = Set.of("file", "create-group", "install", "uninstall");

  private final YamlFile yaml;
  private final Mistakes mistakes;
  private final CommandLine parser;
  private final CommandSpec run;
  private final boolean skipsVariables;

  /** The values of {@link #COMMAND} and {@link #USER}, and the arguments for any other key. */
  final Map<String, List<String>> words = new LinkedHashMap<>();

  /** The position of each key. */
  final Map<String, String> origins = new LinkedHashMap<>();

  /**
   * @param parser the parser of {@code baton}, with the subcommand {@code run}
   * @param skipsVariables whether to leave out a value with a variable, which is another machine's
   */
  RunSection(YamlFile yaml, Mistakes mistakes, CommandLine parser, boolean skipsVariables) {
    this.yaml = yaml;
    this.mistakes = mistakes;
    this.parser = parser;
    run = Objects.requireNonNull(parser.getSubcommands().get("run")).getCommandSpec();
    this.skipsVariables = skipsVariables;
  }

  void read(Node section) {
    List<String> keys = new ArrayList<>(List.of(COMMAND, USER));
    run.options().stream()
        .filter(option -> !option.inherited())
        .map(option -> option.longestName().substring(2))
        .filter(key -> !NO_KEYS.contains(key))
        .forEach(keys::add);
    yaml.settings(SpecFile.RUN, section, SpecFile.RUN + ".", keys)
        .forEach((key, entry) -> {
          origins.put(key, entry.keyOrigin());
          if (contains(entry.node(), "$${")) {
            mistakes.add(
                entry.keyOrigin(),
                "run."
                    + key
                    + ": $${ is not an escape; for a literal ${NAME}, write ${DOLLAR:-$}{NAME}");
          } else if (!(skipsVariables && contains(entry.node(), "${"))) {
            words.put(key, read(key, SpecFile.RUN + "." + key, entry.node()));
          }
        });
  }

  private List<String> read(String key, String path, Node node) {
    if (key.equals(COMMAND)) {
      return command(path, node);
    }
    if (key.equals(USER)) {
      return yaml.scalar(path, node).stream()
          .flatMap(user -> mistakes.parse(path, user, RunSection::user).stream())
          .toList();
    }
    OptionSpec option = run.findOption(key);
    return values(option, path, node).stream()
        .flatMap(value -> mistakes.parse(path, value, text -> arguments(option, text)).stream())
        .flatMap(List::stream)
        .toList();
  }

  private List<String> command(String path, Node node) {
    if (YamlFile.isScalar(node)) {
      refuseLine(path + ": expected a list", node);
      return List.of();
    }
    List<String> command =
        yaml.values(path, node, Placeholders.IN_COMMAND).stream().map(Located::value).toList();
    // The program of a bundle is on another machine, where the installation checks it.
    if (!skipsVariables
        && !command.isEmpty()
        && UnsplitCommand.isLine(command.getFirst(), System.getenv().getOrDefault("PATH", ""))) {
      refuseLine(path + ": the first item has spaces, and is not an existing file", node);
    }
    return command;
  }

  /** Suggests the text as it is written, because a variable's value may be a secret. */
  private void refuseLine(String problem, Node node) {
    List<String> written = texts(node);
    mistakes.add(yaml.at(node), problem + "; write " + UnsplitCommand.corrected(written));
  }

  private List<Located> values(OptionSpec option, String path, Node node) {
    if (option.typeInfo().isMap()) {
      List<Located> pairs = new ArrayList<>();
      yaml.entries(path, node)
          .forEach((name, entry) ->
              yaml.scalar(path + "." + name, entry.node())
                  // An empty variable differs from one that is inherited or unset.
                  .or(() ->
                      Optional.of(new Located("", entry.keyOrigin()))
                          .filter(_ -> option.longestName().equals("--environment")))
                  .ifPresent(
                      text -> pairs.add(new Located(name + "=" + text.value(), text.origin()))));
      return pairs;
    }
    if (option.isMultiValue() && !YamlFile.isScalar(node)) {
      return yaml.values(path, node);
    }
    boolean isShellLine = option.paramLabel().endsWith("LINE");
    return yaml
        .scalar(path, node, isShellLine ? Placeholders.IN_COMMAND : Placeholders.IN_SETTING)
        .stream()
        .toList();
  }

  private List<String> arguments(OptionSpec option, String value) {
    String name = option.longestName();
    if (option.typeInfo().isBoolean()) {
      return switch (value) {
        case "true" -> List.of(name);
        case "false" -> option.negatable() ? List.of("--no-" + name.substring(2)) : List.of();
        default -> throw new IllegalArgumentException("'" + value + "' is not true or false");
      };
    }
    try {
      var _ = parser.parseArgs("run", name + "=" + value);
      return List.of(name + "=" + value);
    } catch (ParameterException e) {
      throw new IllegalArgumentException(
          Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    }
  }

  private static String user(String name) {
    if (!name.matches("[A-Za-z0-9_][A-Za-z0-9._@-]*")) {
      throw new IllegalArgumentException("'" + name + "' is not the name of a user");
    }
    return name;
  }

  private static boolean contains(Node node, String part) {
    return texts(node).stream().anyMatch(text -> text.contains(part));
  }

  /** Returns a value, or those of a list or a mapping, without expanding their variables. */
  private static List<String> texts(Node node) {
    List<Node> values =
        node instanceof MappingNode mapping
            ? mapping.getValue().stream().map(tuple -> tuple.getValueNode()).toList()
            : YamlFile.items(node);
    return values.stream()
        .map(each -> each instanceof ScalarNode text ? text.getValue() : "")
        .toList();
  }
}
