package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.command.HelpSection;
import io.baton.cli.output.ProcessStreams;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates {@code cli.md} from picocli's model and the server's usage text. */
final class CliPage {
  private static final String INTRODUCTION =
      """
      This page lists every subcommand of the `baton` CLI with its arguments, options and defaults. The option
      `--help` prints the same information. See also the [exit codes](errors.md#cli-exit-codes) and the
      [environment variables](environment.md).
      """;

  private static final String SERVER_KEYS =
      """
      The [configuration reference](configuration.md) lists the keys.
      """;

  private static final int SYNOPSIS_WIDTH = 100;

  private CliPage() {}

  static String render() {
    CommandSpec root = BatonCommand.commandLine(ProcessStreams.ofThisProcess()).getCommandSpec();
    Markdown page = Markdown.page("CLI reference", INTRODUCTION, "the CLI's help texts");
    page.heading(2, "Subcommands");
    page.table(
        List.of("Task", "Subcommands"),
        Stream.of(HelpSection.values()).map(task -> List.of(task.title(), links(task))).toList());
    page.heading(2, "Global options")
        .paragraph("Every subcommand except `baton server` accepts these options.");
    arguments(page, "Option", root.options());
    children(root).forEach(command -> section(page, command, 2));
    return page.toString();
  }

  private static String links(HelpSection task) {
    return task.subcommands().stream()
        .map(name -> Markdown.link("baton " + name))
        .collect(Collectors.joining(", "));
  }

  private static void section(Markdown page, CommandSpec command, int level) {
    page.heading(level, command.qualifiedName());
    lines(command.usageMessage().description()).forEach(page::paragraph);
    if (command.qualifiedName().equals("baton server")) {
      server(page);
      return;
    }
    page.codeBlock(synopsis(command));
    subcommands(page, command);
    arguments(page, "Argument", command.positionalParameters());
    arguments(page, "Option", command.options());
    lines(command.usageMessage().footer()).forEach(page::paragraph);
    children(command).forEach(child -> section(page, child, level + 1));
  }

  /** Describes the server, which parses its own arguments without picocli. */
  private static void server(Markdown page) {
    Class<?> arguments = Internals.type("io.baton.coordinator.launch.ServerArguments");
    page.codeBlock((String) Internals.constant(arguments, "USAGE")).paragraph(SERVER_KEYS);
  }

  private static void subcommands(Markdown page, CommandSpec parent) {
    page.table(
        List.of("Subcommand", "Description"),
        children(parent)
            .map(command ->
                List.of(
                    Markdown.link(command.qualifiedName()),
                    lines(command.usageMessage().description()).findFirst().orElse("")))
            .toList());
  }

  private static void arguments(Markdown page, String kind, List<? extends ArgSpec> arguments) {
    page.table(
        List.of(kind, "Description"),
        arguments.stream()
            .filter(argument -> !argument.hidden() && !argument.inherited())
            .map(argument -> List.of(label(argument), description(argument)))
            .toList());
  }

  private static String label(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return code(argument.paramLabel());
    }
    String names = String.join(", ", option.names());
    if (option.arity().max() == 0) {
      return code(option.negatable() ? names + ", " + negation(option) : names);
    }
    String value = "=" + option.paramLabel();
    return code(names + (option.arity().min() == 0 ? "[" + value + "]" : value));
  }

  private static String negation(OptionSpec option) {
    CommandSpec command = option.command();
    return command.negatableOptionTransformer().makeNegative(option.longestName(), command);
  }

  private static String description(ArgSpec argument) {
    String text = lines(argument.description()).collect(Collectors.joining(" "));
    return argument.isOption() && argument.required() ? text + " Required." : text;
  }

  private static String synopsis(CommandSpec command) {
    command.usageMessage().width(SYNOPSIS_WIDTH).abbreviateSynopsis(true);
    return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF))
        .synopsis(0)
        .replace("\r\n", "\n");
  }

  private static Stream<CommandSpec> children(CommandSpec parent) {
    return parent.subcommands().values().stream().map(CommandLine::getCommandSpec).distinct();
  }

  /** Converts picocli's help texts, which are format strings, to non-empty lines of Markdown. */
  private static Stream<String> lines(String... formats) {
    return String.join("\n", formats)
        .replace("%n", "\n")
        .replace("%%", "%")
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> Markdown.escape(line.strip()));
  }
}
