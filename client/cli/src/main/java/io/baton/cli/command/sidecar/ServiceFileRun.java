package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.operator.internal.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Runs {@code baton run -f}: combines the command line with a {@link ServiceFile}, and executes the
 * result.
 *
 * @param given the subcommand as the command line describes it
 */
record ServiceFileRun(CliContext context, RunCommand given, Path file) {
  void execute() throws InterruptedException {
    ServiceFile service = ServiceFile.forThisProcess(context, file);
    String name = service.group().name();
    if (!given.group.isEmpty() && !given.group.equals(name)) {
      throw CommandFailure.usage(file + " describes the group " + name + ", not " + given.group);
    }
    if (given.units.install || given.units.uninstall || given.member.createGroup.file != null) {
      throw CommandFailure.usage(
          "--file cannot be used with --install, --uninstall or --create-group; to install the"
              + " service, use: baton bundle service -f FILE");
    }
    checkUser(service.user());
    Predicate<String> isGiven = given.parsed()::hasMatchedOption;
    List<String> command = given.command.isEmpty() ? service.command() : given.command;
    RunCommand resolved = service.resolve(wordsBeforeCommand(name), isGiven, command);
    try {
      resolved.execute();
    } catch (CommandFailure failure) {
      throw service.locate(failure, isGiven, "");
    }
  }

  /** Returns the arguments of {@code baton} without the command, and with the group. */
  private List<String> wordsBeforeCommand(String group) {
    List<String> all =
        Objects.requireNonNull(given.spec).root().commandLine().getParseResult().originalArgs();
    List<String> words =
        new ArrayList<>(all.stream().takeWhile(word -> !word.equals("--")).toList());
    // The command has been taken for the group, or would be split by the file's options.
    if (!given.command.isEmpty() && all.size() - words.size() != given.command.size() + 1) {
      throw CommandFailure.usage("with --file, a command needs the form: GROUP -- COMMAND");
    }
    if (given.group.isEmpty()) {
      words.add(group);
    }
    return words;
  }

  /** The unit of an installed service sets the user. Elsewhere, only root would gain privileges. */
  private void checkUser(String user) {
    String current = System.getProperty("user.name", "");
    if (user.isEmpty() || user.equals(current)) {
      return;
    }
    if (current.equals("root")) {
      throw CommandFailure.usage(
          ("%1$s names the user %2$s, so its command must not run as root; run baton as %2$s, or"
                  + " install the service with: baton bundle service -f %1$s")
              .formatted(file, user));
    }
    context.notice("running as " + current + "; an installed service runs as " + user);
  }
}
