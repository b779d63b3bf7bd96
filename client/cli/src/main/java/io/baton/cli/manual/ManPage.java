package io.baton.cli.manual;

import static java.util.Objects.requireNonNull;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.command.HelpSection;
import io.baton.cli.command.RootHelp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders one subcommand's help as a man page in roff. Does no I/O.
 *
 * <p>picocli's generator writes AsciiDoc, so a release would also need Asciidoctor.
 */
final class ManPage {
  /**
   * A help width at which picocli does not wrap lines, because man wraps them to the reader's
   * terminal.
   */
  private static final int UNWRAPPED_WIDTH = 10_000;

  private final CommandSpec command;
  private final List<String> lines = new ArrayList<>();

  private ManPage(CommandSpec command, String version, LocalDate date) {
    this.command = command;
    String title = escape(name(command).toUpperCase(Locale.ROOT));
    lines.add(".TH %s 1 %s \"Baton %s\" \"Baton Manual\"".formatted(title, date, version));
    // Turn off hyphenation and justification, so that options stay intact.
    lines.addAll(List.of(".nh", ".ad l", ".SH NAME"));
    lines.add(escape(name(command) + " - " + summary(command)));
  }

  /** Returns the page's name, such as {@code baton-group-create}. */
  static String name(CommandSpec command) {
    return command.qualifiedName("-");
  }

  /** Renders the page of a subcommand that picocli parses. */
  static String of(CommandSpec command, String version, LocalDate date) {
    ManPage page = new ManPage(command, version, date);
    page.paragraphs("SYNOPSIS", page.synopsis());
    page.paragraphs("DESCRIPTION", command.usageMessage().description());
    if (command.userObject() instanceof BatonCommand) {
      page.addExample();
      page.addSubcommandsByTask();
    } else {
      page.addSubcommands();
    }
    page.arguments("ARGUMENTS", command.positionalParameters());
    page.arguments("OPTIONS", command.options());
    page.paragraphs("NOTES", command.usageMessage().footer());
    return page.finish();
  }

  /** Renders the page of a subcommand that has its own help text, which is included verbatim. */
  static String of(CommandSpec command, String help, String version, LocalDate date) {
    ManPage page = new ManPage(command, version, date);
    page.lines.addAll(List.of(".SH DESCRIPTION", ".nf"));
    help.lines().map(ManPage::escape).forEach(page.lines::add);
    page.lines.add(".fi");
    return page.finish();
  }

  private String synopsis() {
    int width = command.usageMessage().width();
    command.usageMessage().width(UNWRAPPED_WIDTH);
    String synopsis = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
    command.usageMessage().width(width);
    return synopsis.strip().replace("%", "%%");
  }

  private void paragraphs(String heading, String... paragraphs) {
    List<String> texts = texts(paragraphs);
    if (!texts.isEmpty()) {
      lines.add(".SH " + heading);
      lines.add(texts.stream().map(ManPage::escape).collect(Collectors.joining("\n.PP\n")));
    }
  }

  private void addExample() {
    lines.addAll(List.of(".SH EXAMPLE", ".nf"));
    RootHelp.EXAMPLE.lines().map(ManPage::escape).forEach(lines::add);
    lines.add(".fi");
  }

  private void addSubcommandsByTask() {
    lines.add(".SH SUBCOMMANDS");
    for (HelpSection section : HelpSection.values()) {
      lines.add(".SS " + section.title());
      section.subcommands().forEach(this::addSubcommand);
    }
  }

  private void addSubcommands() {
    if (!command.subcommands().isEmpty()) {
      lines.add(".SH SUBCOMMANDS");
    }
    command.subcommands().keySet().forEach(this::addSubcommand);
  }

  private void addSubcommand(String name) {
    CommandSpec subcommand = requireNonNull(command.subcommands().get(name)).getCommandSpec();
    lines.addAll(List.of(".TP", reference(subcommand), escape(summary(subcommand))));
  }

  private void arguments(String heading, List<? extends ArgSpec> all) {
    List<? extends ArgSpec> shown = all.stream().filter(argument -> !argument.hidden()).toList();
    if (!shown.isEmpty()) {
      lines.add(".SH " + heading);
    }
    for (ArgSpec argument : shown) {
      lines.add(".TP");
      lines.add(label(argument));
      lines.add(escape(String.join(" ", texts(argument.description()))));
    }
  }

  private static String label(ArgSpec argument) {
    String value = "\\fI" + escape(argument.paramLabel()) + "\\fR";
    if (!(argument instanceof OptionSpec option)) {
      return value;
    }
    String names = "\\fB" + escape(String.join(", ", option.names())) + "\\fR";
    if (option.arity().max() == 0) {
      return names;
    }
    return option.arity().min() == 0 ? names + "[=" + value + "]" : names + "=" + value;
  }

  private String finish() {
    if (command.parent() != null) {
      lines.add(".SH SEE ALSO");
      lines.add(reference(command.parent()));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String reference(CommandSpec other) {
    return "\\fB" + escape(name(other)) + "\\fR(1)";
  }

  private static String summary(CommandSpec command) {
    return texts(command.usageMessage().description()).stream().findFirst().orElse("");
  }

  /**
   * Converts picocli help strings, which are format strings, into non-empty lines. {@code %n} ends
   * a line.
   */
  private static List<String> texts(String... formats) {
    return String.join("\n", formats)
        .replace("%n", "\n")
        .replace("%%", "%")
        .lines()
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** Escapes text so that roff renders it literally, and commands can be copied from the page. */
  private static String escape(String text) {
    StringBuilder roff = new StringBuilder(text.startsWith(".") ? "\\&" : "");
    text.codePoints()
        .forEach(next ->
            roff.append(
                switch (next) {
                  case '\\' -> "\\e";
                  case '-' -> "\\-";
                  case '\'' -> "\\(aq";
                  case '`' -> "\\(ga";
                  case '~' -> "\\(ti";
                  case '^' -> "\\(ha";
                  default -> next < 128 ? Character.toString(next) : "\\[u%04X]".formatted(next);
                }));
    return roff.toString();
  }
}
