package io.baton.cli.command.sidecar;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.command.CliContext;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecFile;
import io.baton.files.Expansion;
import io.baton.files.InputLimit;
import io.baton.files.InvalidSettingsException;
import io.baton.files.Mistakes;
import io.baton.files.Spelling;
import io.baton.files.YamlFile;
import io.baton.files.YamlText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.CoordinatorLoss;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * A group file with one group and a {@link RunSection}, which says how the members run. {@code
 * baton run}, {@code baton bundle service} and {@code baton install} all read the same text.
 */
public final class ServiceFile {
  /** Leaves room for the credentials in a bundle, and for the escapes of JSON. */
  private static final int MAX_CHARS = 100_000;

  /** Finds the options that an error message names. */
  private static final Pattern OPTION = Pattern.compile("(?:^|--)([a-z][a-z-]*)");

  private final CliContext context;
  private final String name;
  private final String text;
  private final GroupFile group;
  private final RunSection run;

  private ServiceFile(
      CliContext context,
      String name,
      String text,
      Map<String, String> environment,
      boolean skipsVariables) {
    this.context = context;
    this.name = name;
    this.text = text;
    Map<String, String> variables = new HashMap<>(environment);
    variables.putIfAbsent("HOSTNAME", context.streams().host());
    Mistakes mistakes = new Mistakes();
    YamlFile yaml = new YamlFile(name, mistakes, new Expansion(variables));
    CommandLine parser = BatonCommand.commandLine(context.streams(), "run");
    run = new RunSection(yaml, mistakes, parser, skipsVariables);
    try {
      List<GroupFile> groups = SpecFile.read(name, text, environment);
      if (groups.size() > 1) {
        throw CommandFailure.usage(
            groups.get(1).origin()
                + ": a service file has one group, but a second one starts here");
      }
      group = groups.getFirst();
      for (Node root :
          yaml.parseAll(text).stream().flatMap(each -> YamlFile.items(each).stream()).toList()) {
        yaml.entries(name, root)
            .forEach((key, entry) ->
                Spelling.find(key, List.of(SpecFile.RUN)).ifPresent(_ -> run.read(entry.node())));
      }
      // Otherwise, baton apply would take the policy away again.
      if (options().contains("--survive-outages")
          && group.spec().getFailover().getOnCoordinatorLoss()
              != CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE) {
        mistakes.add(
            run.origins.getOrDefault("survive-outages", name),
            "run.survive-outages: needs on-coordinator-loss: hold-if-peers-agree in the group");
      }
      mistakes.throwIfAny();
    } catch (InvalidSettingsException invalid) {
      throw new CommandFailure(ExitCode.USAGE, invalid.mistakes());
    }
  }

  /** Reads the file that this process runs. */
  static ServiceFile forThisProcess(CliContext context, Path file) {
    return new ServiceFile(
        context, file.toString(), load(file), context.streams().environment(), false);
  }

  /** Reads a file for other machines, and checks whatever does not depend on them. */
  public static ServiceFile forBundle(CliContext context, Path file) {
    ServiceFile service =
        new ServiceFile(
            context, file.toString(), load(file), context.streams().environment(), true);
    if (service.text.length() > MAX_CHARS) {
      throw CommandFailure.usage(file + ": a bundle takes at most " + MAX_CHARS + " characters");
    }
    if (service.hasRunSection()
        && service.run.words.size() == service.run.origins.size()
        && service.values("recipe").stream().noneMatch(recipe -> recipe.contains("/"))) {
      service.check(List.of());
    }
    return service;
  }

  /**
   * Reads and checks the file of a bundle, as its service will.
   *
   * @param environment the service's variables
   * @param options the options of {@code baton run} that override the file on this machine
   */
  public static ServiceFile forInstallation(
      CliContext context, String text, Map<String, String> environment, List<String> options) {
    ServiceFile service =
        new ServiceFile(context, "the bundle's service file", text, environment, false);
    service.check(options);
    return service;
  }

  private static String load(Path file) {
    try {
      return YamlText.decode(file.toString(), InputLimit.SMALL_FILE.read(file));
    } catch (InvalidSettingsException invalid) {
      throw new CommandFailure(ExitCode.USAGE, invalid.mistakes());
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(file + ": no such file");
    } catch (IOException e) {
      throw CommandFailure.usage("cannot read " + file + ": " + e);
    }
  }

  private void check(List<String> options) {
    List<String> words = new ArrayList<>(List.of("run", group.name()));
    words.addAll(options);
    Predicate<String> isGiven =
        key -> options.stream().anyMatch(each -> each.matches("(?s)--(no-)?" + key + "(=.*)?"));
    RunCommand command = resolve(words, isGiven, command());
    try {
      command.check();
    } catch (CommandFailure failure) {
      throw locate(failure, isGiven, name);
    }
  }

  /**
   * Returns the subcommand for a command line and this file.
   *
   * @param words the arguments of {@code baton}, without a command
   * @param isGiven whether the command line has the option with this key, which then wins
   */
  RunCommand resolve(List<String> words, Predicate<String> isGiven, List<String> command) {
    List<String> all = new ArrayList<>(words);
    all.addAll(options(isGiven.negate()));
    all.add("--");
    all.addAll(command);
    CommandLine line = BatonCommand.commandLine(context.streams(), "run");
    try {
      var _ = line.parseArgs(all.toArray(String[]::new));
    } catch (ParameterException e) {
      throw CommandFailure.usage(name + ": " + e.getMessage());
    }
    RunCommand resolved = Objects.requireNonNull(line.getSubcommands().get("run")).getCommand();
    resolved.member.service = group;
    return resolved;
  }

  /**
   * Begins a usage error with the position of the first key that it names.
   *
   * @param otherwise what to begin with if it names none, or an empty string
   */
  CommandFailure locate(CommandFailure failure, Predicate<String> isGiven, String otherwise) {
    String message = String.valueOf(failure.getMessage());
    String origin =
        OPTION
            .matcher(message)
            .results()
            .map(option -> option.group(1))
            .filter(key -> run.origins.containsKey(key) && !isGiven.test(key))
            .map(key -> Objects.requireNonNull(run.origins.get(key)))
            .findFirst()
            .orElse(otherwise);
    return failure.code() != ExitCode.USAGE || origin.isEmpty()
        ? failure
        : CommandFailure.usage(origin + ": " + message);
  }

  public String text() {
    return text;
  }

  public GroupFile group() {
    return group;
  }

  public boolean hasRunSection() {
    return !run.origins.isEmpty();
  }

  public List<String> command() {
    return run.words.getOrDefault(RunSection.COMMAND, List.of());
  }

  /** Returns the user, or an empty string if the file names none. */
  public String user() {
    return String.join("", run.words.getOrDefault(RunSection.USER, List.of()));
  }

  /** Returns the options as arguments of {@code baton run}, such as {@code --zone=a}. */
  public List<String> options() {
    return options(_ -> true);
  }

  private List<String> options(Predicate<String> wanted) {
    return run.words.entrySet().stream()
        .filter(entry -> !List.of(RunSection.COMMAND, RunSection.USER).contains(entry.getKey()))
        .filter(entry -> wanted.test(entry.getKey()))
        .flatMap(entry -> entry.getValue().stream())
        .toList();
  }

  /** Returns the values of an option. */
  public List<String> values(String key) {
    return options(key::equals).stream()
        .map(word -> word.substring(word.indexOf('=') + 1))
        .toList();
  }
}
