package io.baton.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.output.ProcessStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RootHelpTest {
  private static final CommandLine ROOT =
      BatonCommand.commandLine(ProcessStreams.ofThisProcess(), "--help");
  private static final String HELP = ROOT.getUsageMessage(CommandLine.Help.Ansi.OFF);

  @Test
  void everySubcommandIsInExactlyOneSection() throws IOException {
    String factory =
        Files.readString(Path.of("src/main/java/io/baton/cli/command/BatonCommand.java"));

    assertThat(HelpSection.allSubcommands())
        .containsExactlyInAnyOrderElementsOf(matches("case \"([a-z-]+)\" ->", factory));
  }

  @Test
  void listsEachSubcommandUnderItsTask() {
    for (HelpSection section : HelpSection.values()) {
      assertThat(matches("(?s)\n" + section.title() + ":(\n.*?)\n\n", HELP))
          .singleElement()
          .extracting(rows -> matches("\n  ([a-z-]+) ", rows))
          .isEqualTo(section.subcommands());
    }
    assertThat(HELP).contains("--endpoints", "Exit codes:");
  }

  @Test
  void beginsWithAnExampleThatTheParserAccepts() {
    List<String> commands = matches("(?m)^  baton ([^&#\n]+)", HELP.split("Usage:", 2)[0]);

    assertThat(commands).hasSizeGreaterThan(3).first().asString().startsWith("server --dev");
    for (String command : commands.subList(1, commands.size())) {
      String[] words = command.strip().split(" ", -1);
      CommandLine line = BatonCommand.commandLine(ProcessStreams.ofThisProcess(), words);
      assertThat(line.parseArgs(words).hasSubcommand()).as(command).isTrue();
    }
  }

  @Test
  void theHelpOfASubcommandKeepsItsLayout() {
    assertThat(ROOT.getSubcommands().get("group").getUsageMessage(CommandLine.Help.Ansi.OFF))
        .startsWith("Usage: baton group")
        .contains("  create ")
        .doesNotContain("Example:");
  }

  @Test
  void runPresentsEachModeWithItsOwnOptions() {
    CommandLine run = ROOT.getSubcommands().get("run");
    String help = run.getUsageMessage(CommandLine.Help.Ansi.OFF);

    assertThat(matches("(?m)^(\\w+ mode| {6}--[a-z-]+)", help))
        .map(String::strip)
        .doesNotHaveDuplicates()
        .containsSubsequence(
            "Cold mode",
            "Unit mode",
            "--install",
            "API mode",
            "--api-socket",
            "Warm mode",
            "--on-active",
            "Recipe mode",
            "--recipe",
            "--restarts",
            "--member");
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
