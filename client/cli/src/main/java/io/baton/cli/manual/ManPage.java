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

/** The help of one verb in roff, the language of man pages. Pure. */
final class ManPage {
  /** Help breaks its lines there; man breaks them where the reader's terminal ends. */
  private static final int UNBROKEN = 10_000;

  private final CommandSpec verb;
  private final List<String> lines = new ArrayList<>();

  private ManPage(CommandSpec verb, String version, LocalDate date) {
    this.verb = verb;
    String title = escaped(name(verb).toUpperCase(Locale.ROOT));
    lines.add(".TH %s 1 %s \"Baton %s\" \"Baton Manual\"".formatted(title, date, version));
    // Options are not to be hyphenated, nor spread out to fill a line.
    lines.addAll(List.of(".nh", ".ad l", ".SH NAME"));
    lines.add(escaped(name(verb) + " - " + summary(verb)));
  }

  /** As man finds it: {@code baton-group-create}. */
  static String name(CommandSpec verb) {
    return verb.qualifiedName("-");
  }

  /** The page of a verb that picocli parses. */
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

  /** The page of a verb that has a help of its own, which is shown as it is. */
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
      lines.add(".SH VERBS");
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

  /** The texts of a help are formats, in which {@code %n} ends a line. */
  private static List<String> texts(String... formats) {
    return String.join("\n", formats)
        .replace("%n", "\n")
        .replace("%%", "%")
        .lines()
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .toList();
  }

  /** So that it is shown as it is, and what is copied from the page can be typed. */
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
