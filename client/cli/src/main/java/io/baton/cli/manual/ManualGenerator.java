package io.baton.cli.manual;

import static java.util.Objects.requireNonNull;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates a man page for each subcommand and the completion script for bash and zsh, in the
 * layout of a {@code share} directory.
 */
public final class ManualGenerator {
  /** Matches a line of the server's help that describes a flag. */
  private static final Pattern FLAG =
      Pattern.compile("^ +(--[a-z][a-z.-]*)(?: ([A-Z:]+))? ", Pattern.MULTILINE);

  private ManualGenerator() {}

  /**
   * Writes the files. The arguments are the output directory, the version, the release date, and
   * the output of {@code baton server --help}. That output is needed because the server does not
   * use picocli.
   */
  public static void main(String[] arguments) throws IOException {
    Map<String, String> files = files(arguments[1], LocalDate.parse(arguments[2]), arguments[3]);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = Path.of(arguments[0], file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }

  /** Returns the content of each file, keyed by its relative path. */
  static Map<String, String> files(String version, LocalDate date, String serverHelp) {
    CommandLine command = BatonCommand.commandLine(ProcessStreams.ofThisProcess());
    CommandSpec server = requireNonNull(command.getSubcommands().get("server")).getCommandSpec();
    Map<String, String> files = new TreeMap<>();
    addPages(command.getCommandSpec(), version, date, files);
    files.put(pathOf(server), ManPage.of(server, serverHelp, version, date));
    replaceOptions(server, serverHelp);
    files.put("bash-completion/completions/baton", AutoComplete.bash("baton", command));
    return files;
  }

  private static void addPages(
      CommandSpec spec, String version, LocalDate date, Map<String, String> files) {
    files.put(pathOf(spec), ManPage.of(spec, version, date));
    for (CommandLine subcommand : spec.subcommands().values()) {
      addPages(subcommand.getCommandSpec(), version, date, files);
    }
  }

  private static String pathOf(CommandSpec spec) {
    return "man/man1/" + ManPage.name(spec) + ".1";
  }

  /**
   * Replaces the inherited global options, which the server does not accept, with the flags from
   * the server's help.
   */
  private static void replaceOptions(CommandSpec server, String help) {
    List.copyOf(server.options()).forEach(server::remove);
    for (Matcher flag = FLAG.matcher(help); flag.find(); ) {
      Class<?> type =
          flag.group(2) == null
              ? boolean.class
              : flag.group(2).equals("FILE") ? Path.class : String.class;
      server.addOption(OptionSpec.builder(flag.group(1)).type(type).build());
    }
  }
}
