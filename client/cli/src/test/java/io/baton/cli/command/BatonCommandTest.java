package io.baton.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.output.ProcessStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

class BatonCommandTest {
  @Test
  void loadsEverySubcommandWhoseNameIsAmongTheArguments() {
    assertThat(subcommands("--endpoints", "status", "members"))
        .containsExactly("status", "members");
  }

  @Test
  void loadsAllSubcommandsForHelpOrAnUnknownName() {
    assertThat(subcommands("stauts")).containsExactlyElementsOf(HelpSection.allSubcommands());
    assertThat(subcommands("--help", "status")).isEqualTo(subcommands("stauts"));
  }

  @Test
  void helpIsWrittenInWholeSentences() {
    List<CommandLine> all =
        new ArrayList<>(List.of(BatonCommand.commandLine(ProcessStreams.ofThisProcess())));
    for (int i = 0; i < all.size(); i++) {
      UsageMessageSpec usage = all.get(i).getCommandSpec().usageMessage();
      String name = all.get(i).getCommandSpec().qualifiedName();
      assertThat(usage.description()[0]).as(name).matches("[A-Z].*\\.");
      Stream.of(usage.description(), usage.footer())
          .flatMap(Stream::of)
          .forEach(line -> assertThat(line).as(name).matches("(?s).*[.:]|.*baton .*|"));
      all.addAll(all.get(i).getSubcommands().values());
    }
    assertThat(all).hasSizeGreaterThan(35);
  }

  @Test
  void translatesAliasesAndSuggestsCorrections() {
    assertThat(ArgumentAliases.translate("help", "drain")).containsExactly("drain", "--help");
    assertThat(ArgumentAliases.translate("--version")).containsExactly("version");
    assertThat(BatonCommand.unknownSubcommandMessage("stauts"))
        .endsWith("'stauts' (did you mean 'baton status'?)");
    assertThat(BatonCommand.unknownSubcommandMessage("ls"))
        .endsWith("(did you mean 'baton status'?)");
    assertThat(BatonCommand.unknownSubcommandMessage("uncordon"))
        .endsWith("(did you mean 'baton undrain'?)");
    assertThat(BatonCommand.unknownSubcommandMessage("sing"))
        .isEqualTo("unknown subcommand 'sing'");
    assertThat(ArgumentAliases.findTypographicDash("status", "\u2013check"))
        .contains("'\u2013check' starts with a dash instead of two hyphens; use --check");
    assertThat(ArgumentAliases.findTypographicDash("ack", "g", "--reason", "\u2013x")).isEmpty();
    assertThat(ArgumentAliases.findTypographicDash("run", "g", "--", "x", "\u2013y")).isEmpty();
  }

  private static Set<String> subcommands(String... arguments) {
    return BatonCommand.commandLine(ProcessStreams.ofThisProcess(), arguments)
        .getSubcommands()
        .keySet();
  }
}
