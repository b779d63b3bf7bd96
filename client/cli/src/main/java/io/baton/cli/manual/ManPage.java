package io.baton.cli.manual;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders one subcommand's help as a man page in roff. Does no I/O.
 */
final class ManPage {
  /**
   * A help width at which picocli does not wrap lines, because man wraps them to the reader's terminal.
   */
  private static final int UNBROKEN = 10_000;

  private final CommandSpec verb;
  private final List<String> lines = new ArrayList<>();

  private ManPage(CommandSpec verb, String version, LocalDate date) {
    this.verb = verb;
    String title = escaped(name(verb).toUpperCase(Locale.ROOT));
    lines.add(".TH %s 1 %s \"Baton %s\" \"Baton Manual\"".formatted(title, date, version));
    // Turn off hyphenation and justification, so that options stay intact.
    lines.addAll(List.of(".nh", ".ad l", ".SH NAME"));
    lines.add(escaped(name(verb) + " - " + summary(verb)));
  }

  /**
   * Returns the page's name, such as {@code baton-group-create}.
   */
  static String name(CommandSpec verb) {
    return verb.qualifiedName("-");
  }

  /**
   * Renders the page of a subcommand that picocli parses.
   */
  static String of(CommandSpec verb, String version, LocalDate date) {
    ManPage page = new ManPage(verb, version, date);
    page.paragraphs("SYNOPSIS", page.synopsis());
    page.paragraphs("DESCRIPTION", verb.usageMessage().description());
    page.verbs();
    page.arguments("ARGUMENTS", verb.positionalParameters());
    page.arguments("OPTIONS", verb.options());
    page.paragraphs("NOTES", verb.usageMessage().footer());
    return page.ended();
  }

  /**
   * Renders the page of a subcommand that has its own help text, which is included verbatim.
   */
  static String of(CommandSpec verb, String help, String version, LocalDate date) {
    ManPage page = new ManPage(verb, version, date);
    page.lines.addAll(List.of(".SH DESCRIPTION", ".nf"));
    help.lines().map(ManPage::escaped).forEach(page.lines::add);
    page.lines.add(".fi");
    return page.ended();
  }

  private String synopsis() {
    int width = verb.usageMessage().width();
    verb.usageMessage().width(UNBROKEN);
    String synopsis = new Help(verb, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
    verb.usageMessage().width(width);
    return synopsis.strip().replace("%", "%%");
  }

  private void paragraphs(String heading, String... paragraphs) {
    List<String> texts = texts(paragraphs);
    if (!texts.isEmpty()) {
      lines.add(".SH " + heading);
      lines.add(texts.stream().map(ManPage::escaped).collect(Collectors.joining("\n.PP\n")));
    }
  }

  private void verbs() {
    if (!verb.subcommands().isEmpty()) {
      lines.add(".SH SUBCOMMANDS");
    }
    for (CommandLine below : verb.subcommands().values()) {
      lines.add(".TP");
      lines.add(reference(below.getCommandSpec()));
      lines.add(escaped(summary(below.getCommandSpec())));
    }
  }

  private void arguments(String heading, List<? extends ArgSpec> all) {
    List<? extends ArgSpec> shown = all.stream().filter(argument -> !argument.hidden()).toList();
    if (!shown.isEmpty()) {
      lines.add(".SH " + heading);
    }
    for (ArgSpec argument : shown) {
      lines.add(".TP");
      lines.add(label(argument));
      lines.add(escaped(String.join(" ", texts(argument.description()))));
    }
  }

  private static String label(ArgSpec argument) {
    String value = "\\fI" + escaped(argument.paramLabel()) + "\\fR";
    if (!(argument instanceof OptionSpec option)) {
      return value;
    }
    String names = "\\fB" + escaped(String.join(", ", option.names())) + "\\fR";
    if (option.arity().max() == 0) {
      return names;
    }
    return option.arity().min() == 0 ? names + "[=" + value + "]" : names + "=" + value;
  }

  private String ended() {
    if (verb.parent() != null) {
      lines.add(".SH SEE ALSO");
      lines.add(reference(verb.parent()));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String reference(CommandSpec other) {
    return "\\fB" + escaped(name(other)) + "\\fR(1)";
  }

  private static String summary(CommandSpec verb) {
    return texts(verb.usageMessage().description()).stream().findFirst().orElse("");
  }

  /**
   * Converts picocli help strings, which are format strings, into non-empty lines. {@code %n} ends a line.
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

  /**
   * Escapes text so that roff renders it literally, and commands can be copied from the page.
   */
  private static String escaped(String text) {
    StringBuilder roff = new StringBuilder(text.startsWith(".") ? "\\&" : "");
    text.codePoints()
        .forEach(
            next ->
                roff.append(
                    switch (next) {
                      case '\\' -> "\\e";
                      case '-' -> "\\-";
                      case '\'' -> "\\(aq";
                      case '`' -> "\\(ga";
                      case '~' -> "\\(ti";
                      case '^' -> "\\(ha";
                      default ->
                          next < 128 ? Character.toString(next) : "\\[u%04X]".formatted(next);
                    }));
    return roff.toString();
  }
}
