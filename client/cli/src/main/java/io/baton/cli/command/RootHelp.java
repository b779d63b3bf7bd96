package io.baton.cli.command;

import static java.util.Objects.requireNonNull;

import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out {@code baton --help}: an example, the subcommands by task, and then the options. */
public final class RootHelp {
  /** A first failover. The man page shows it too. */
  public static final String EXAMPLE =
      """
      baton server --dev &                     # start a temporary coordinator
      baton group create jobs
      baton run jobs --member a -- ./worker &  # a runs the worker
      baton run jobs --member b -- ./worker &  # b stands by
      baton switchover jobs                    # b takes over
      baton status
      """;

  private static final String EXAMPLE_KEY = "example";
  private static final int INDENT = 2;

  private RootHelp() {}

  /** Changes the layout of this help only. The subcommands keep picocli's. */
  static void applyTo(UsageMessageSpec usage) {
    usage.sectionMap().put(EXAMPLE_KEY, help -> "\nExample:\n" + EXAMPLE.indent(INDENT) + "\n");
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, RootHelp::subcommands);
    usage.optionListHeading("%nGlobal options:%n");
    usage.sectionKeys(
        List.of(
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            EXAMPLE_KEY,
            UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
            UsageMessageSpec.SECTION_KEY_SYNOPSIS,
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            UsageMessageSpec.SECTION_KEY_FOOTER));
  }

  private static String subcommands(Help help) {
    int longestName = help.subcommands().keySet().stream().mapToInt(String::length).max().orElse(0);
    int nameWidth = INDENT + longestName;
    int summaryWidth = help.commandSpec().usageMessage().width() - nameWidth;
    StringBuilder text = new StringBuilder();
    for (HelpSection section : HelpSection.values()) {
      TextTable table =
          TextTable.forColumns(
              help.colorScheme(),
              new Column(nameWidth, INDENT, Column.Overflow.SPAN),
              new Column(summaryWidth, INDENT, Column.Overflow.WRAP));
      for (String name : section.subcommands()) {
        Help subcommand = requireNonNull(help.subcommands().get(name));
        String summary = subcommand.commandSpec().usageMessage().description()[0];
        table.addRowValues(help.colorScheme().commandText(name), help.colorScheme().text(summary));
      }
      text.append('\n').append(section.title()).append(":\n").append(table);
    }
    return text.toString();
  }
}
