package io.baton.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Verifies that the man pages and the shell completion match the help. */
final class ManualGeneratorTest {
  private static final LocalDate DAY = LocalDate.of(2026, 1, 2);
  private static final String SERVER_HELP =
      """
      Usage: baton server --config FILE

        --config FILE   the configuration
        --KEY=VALUE     sets a key
        --dev           to try things out
      """;
  private static final Map<String, String> FILES = ManualGenerator.files("1.2.3", DAY, SERVER_HELP);

  @Test
  void everySubcommandHasAPageWithItsOptions() {
    requirePages(BatonCommand.commandLine(ProcessStreams.ofThisProcess()));

    assertThat(FILES).containsKeys("man/man1/baton.1", "man/man1/baton-group-create.1");
    assertThat(FILES.get("man/man1/baton.1"))
        .containsSubsequence(".SH EXAMPLE", ".SS Run programs", "baton\\-run");
  }

  private static void requirePages(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName("-");
    if (name.equals("baton-server")) {
      return;
    }
    String page = FILES.getOrDefault("man/man1/" + name + ".1", "").replace("\\-", "-");
    for (OptionSpec option : command.getCommandSpec().options()) {
      assertThat(page).as(name).contains(String.join(", ", option.names()) + "\\fR");
    }
    assertThat(page).as(name).doesNotContain("${", "%n");
    command.getSubcommands().values().forEach(ManualGeneratorTest::requirePages);
  }

  @Test
  void theServersPageAndCompletionComeFromItsOwnHelp() {
    String completion = FILES.getOrDefault("bash-completion/completions/baton", "");
    int begin = completion.indexOf("function _picocli_baton_server()");

    assertThat(FILES.get("man/man1/baton-server.1"))
        .contains("\\-\\-config FILE   the configuration")
        .doesNotContain("endpoints");
    assertThat(completion.substring(begin, completion.indexOf("\n}", begin)))
        .contains("--config", "--dev")
        .doesNotContain("--KEY", "--endpoints");
  }

  @Test
  void escapesRoffSpecialCharacters() {
    CommandSpec command = CommandSpec.create().name("odd");
    command.usageMessage().description("Is odd.", ".hidden 'a' C:\\ 100%% …%nnext");
    command.addOption(
        OptionSpec.builder("-n", "--number")
            .paramLabel("N")
            .type(int.class)
            .description("How many.")
            .build());
    command.addOption(OptionSpec.builder("--secret").hidden(true).build());

    assertThat(ManPage.of(new CommandLine(command).getCommandSpec(), "1.2.3", DAY))
        .isEqualTo(
            """
            .TH ODD 1 2026-01-02 "Baton 1.2.3" "Baton Manual"
            .nh
            .ad l
            .SH NAME
            odd \\- Is odd.
            .SH SYNOPSIS
            odd [\\-n=N]
            .SH DESCRIPTION
            Is odd.
            .PP
            \\&.hidden \\(aqa\\(aq C:\\e 100% \\[u2026]
            .PP
            next
            .SH OPTIONS
            .TP
            \\fB\\-n, \\-\\-number\\fR=\\fIN\\fR
            How many.
            """);
  }
}
