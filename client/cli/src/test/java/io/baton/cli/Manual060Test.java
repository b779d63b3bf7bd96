package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import io.baton.cli.spec.SpecFile;
import io.baton.coordinator.config.ConfigLoader;
import io.baton.coordinator.config.ConfigSources;
import io.baton.coordinator.config.DataPath;
import io.baton.coordinator.launch.ServerArguments;
import io.baton.files.InvalidSettingsException;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/**
 * Checks that the command lines, group files and configurations in the manual of 0.6.0 are still
 * accepted. The test of the same name in {@code examples/manual} runs that manual's programs.
 */
@Tag(Tier.GATE)
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
final class Manual060Test {
  // These two lists are the only exceptions. The changelog has the upgrade step for each.
  private static final List<String> REMOVED_FROM_THE_CLI =
      List.of(
          "baton bundle service --deadlines",
          "baton bundle service --lock-delay-scope",
          "baton group create --deadlines",
          "baton group create --lock-delay-scope",
          "baton group groups", // the reference's name for "baton group list"
          "baton group set --deadlines",
          "baton group set --lock-delay-scope",
          "baton history --all",
          "baton lock --wait-at-quota",
          "baton once --wait-at-quota",
          "baton proxy --patience",
          "baton run --exit-on-sighup");
  private static final List<String> REMOVED_KEYS =
      List.of(
          "node.exit-on-lost-disk",
          "node.force-access-changes",
          "node.grpc-health",
          "node.root-redirect",
          "node.stale-copy-warnings",
          "node.strict-status",
          "timing.delay-standby-renewals");

  /** A call at the start of a line, or after a prompt, ssh, kubectl exec, a variable or cron. */
  private static final String CALL =
      "(?m)(?:^ *|^\\$ |root@\\S+ | -- |=\\w+ |\\* .* /usr/bin/)(baton [^<\\n]*)";

  private final List<Page> manual = Page.manualOf(Release.V0_6_0);
  @TempDir private Path directory;

  @Test
  void everyCommandLineIsAccepted() throws ServerArguments.UsageException {
    List<String> lines = new ArrayList<>();
    for (Page page : manual) {
      Stream.of(
              page.shellCommands().stream(),
              page.blocks("crontab").stream(),
              page.blocks("text").stream().flatMap(String::lines).filter(l -> l.startsWith("$ ")))
          .flatMap(code -> code)
          .forEach(code -> matches(CALL, code).forEach(call -> lines.add(call.group(1))));
    }
    assertThat(lines).hasSizeGreaterThan(150);

    for (String line : lines) {
      if (line.startsWith("baton server ")) {
        List<String> words = Page.words(line);
        // The launcher script handles --prepare.
        if (!words.contains("--prepare")) {
          ServerArguments.parse(words.subList(1, words.size()));
        }
      } else {
        PagesTest.parse(line);
      }
    }
  }

  /** A command that is mentioned in a sentence may omit required arguments. */
  @Test
  void everyCommandInInlineCodeIsAccepted() {
    List<String> lines =
        manual.stream()
            .flatMap(page -> page.code().stream())
            .filter(code -> code.startsWith("baton ") && !code.startsWith("baton server"))
            .distinct()
            .toList();

    assertThat(lines).hasSizeGreaterThan(50).filteredOn(Manual060Test::isRefused).isEmpty();
  }

  private static boolean isRefused(String line) {
    try {
      PagesTest.parse(line);
      return false;
    } catch (ParameterException refusal) {
      return !(refusal instanceof MissingParameterException);
    }
  }

  @Test
  void everySubcommandAndOptionOfTheReferenceExists() {
    CommandLine baton = BatonCommand.commandLine(ProcessStreams.ofThisProcess());
    List<String> missing = new ArrayList<>();

    for (MatchResult section :
        matches("(?ms)^#+ (baton (?!server).+?)$(.*?)(?=^##|\\z)", reference("cli.md"))) {
      String name = section.group(1);
      CommandLine command = baton;
      for (String word : name.substring("baton ".length()).split(" ", -1)) {
        command = command == null ? null : command.getSubcommands().get(word);
      }
      if (command == null) {
        missing.add(name);
        continue;
      }
      for (MatchResult row : matches("(?m)^\\| `(-[^=`\\[]+)", section.group(2))) {
        for (String option : row.group(1).split(", ", -1)) {
          if (!command.getCommandSpec().optionsMap().containsKey(option)
              && !command.getCommandSpec().negatedOptionsMap().containsKey(option)) {
            missing.add(name + " " + option);
          }
        }
      }
    }

    assertThat(missing).containsExactlyInAnyOrderElementsOf(REMOVED_FROM_THE_CLI);
  }

  @Test
  void everyGroupFileIsAccepted() throws InvalidSettingsException {
    List<String> files = new ArrayList<>(yamlThatBeginsWith("group"));
    files.add(reference("groups.yaml"));
    for (String recipe : List.of("postgres", "redis", "valkey")) {
      files.add(Page.of(Release.V0_6_0.home().resolve("recipes/" + recipe + ".yaml")).text());
    }

    for (String file : files) {
      assertThat(SpecFile.read("groups.yaml", file, Map.of())).isNotEmpty();
    }
  }

  @Test
  void everyConfigurationIsAccepted() throws InvalidSettingsException {
    for (String part : yamlThatBeginsWith("backup|log|on-failover|timing")) {
      load(part, Map.of());
    }
  }

  @Test
  void everyKeyOfTheReferenceIsAcceptedWithItsDefault() {
    List<String> refused = new ArrayList<>();

    for (MatchResult key :
        matches("(?m)^\\| `(\\S+)` \\| `(\\S+)`", reference("configuration.md"))) {
      try {
        load("", Map.of(key.group(1), key.group(2)));
      } catch (InvalidSettingsException refusal) {
        refused.add(key.group(1));
      }
    }

    assertThat(refused).containsExactlyInAnyOrderElementsOf(REMOVED_KEYS);
  }

  /** Loads the manual's complete configuration with more lines and flags, as coordinator n1. */
  private void load(String lines, Map<String, String> flags) throws InvalidSettingsException {
    ConfigLoader.load(
        new ConfigSources(
            "baton.yaml",
            yamlThatBeginsWith("cluster").get(0) + lines,
            Map.of("HOOK_TOKEN", "token"),
            flags,
            "n1",
            new DataPath.BaseDirectories(directory, directory, directory, path -> false)));
  }

  private List<String> yamlThatBeginsWith(String keys) {
    List<String> files =
        manual.stream()
            .flatMap(page -> page.blocks("yaml").stream())
            .filter(block -> block.matches("(?s)(#[^\\n]*\\n)?(" + keys + "):.*"))
            .toList();
    assertThat(files).as(keys).isNotEmpty();
    return files;
  }

  private static String reference(String file) {
    return Page.of(Release.V0_6_0.sources().resolve("docs/reference").resolve(file)).text();
  }

  private static List<MatchResult> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }
}
