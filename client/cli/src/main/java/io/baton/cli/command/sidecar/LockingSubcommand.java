package io.baton.cli.command.sidecar;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.job.LockedCommand;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Spawner;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of the subcommands that run a command under a lock, and return its exit code. */
abstract class LockingSubcommand extends MemberSubcommand {
  /** The exit code of a shell. */
  private static final int COMMAND_NOT_FOUND = 127;

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description = "Name of the job or lock within the group.")
  String name = "";

  @Parameters(
      index = "2..*",
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments, after --. No shell is involved.")
  List<String> command = List.of();

  @Option(
      names = {"-c", "--command"},
      paramLabel = "LINE",
      description =
          "A shell line to run in place of COMMAND, with all its pipes, redirections and further"
              + " commands. Quote it. The shell is $SHELL, or else /bin/sh.")
  @Nullable String line;

  /** What a subcommand does with its command as a member of the group. */
  interface CommandWork {
    /** Returns the exit code. Throws an {@link IOException} if the command cannot be started. */
    int run(CommandMember member, LockedCommand command) throws IOException, InterruptedException;
  }

  /** Joins the group, does the work, and leaves. Returns the process's exit code. */
  final int withCommand(OnShutdown onShutdown, CommandWork work) throws InterruptedException {
    List<String> words = commandWords();
    requireLinux();
    String program = words.getFirst();
    InheritedEnvironment inheritance;
    try {
      inheritance = InheritedEnvironment.fromLauncher();
      // A machine that lacks the program must not use up a due time.
      var _ = Spawner.locate(program, inheritance);
    } catch (IOException e) {
      context.notice(cannotExecute(program, e));
      return program.contains("/") && new File(program).exists()
          ? CANNOT_EXECUTE
          : COMMAND_NOT_FOUND;
    }
    return asMember(
        onShutdown,
        inheritance,
        member ->
            work.run(
                member, member.runners().take().command(new Program(words, memberVariables()))));
  }

  /** Returns the program and its arguments. */
  final List<String> commandWords() {
    requireNameBeforeCommand();
    if (command.isEmpty() == (line == null)) {
      throw CommandFailure.usage(
          "specify either -- COMMAND or -c LINE; see: " + spec.qualifiedName() + " --help");
    }
    if (line == null) {
      return command;
    }
    if (line.isBlank()) {
      throw CommandFailure.usage("-c: the line is empty");
    }
    // The user of a service often has a shell such as nologin.
    String shell = context.streams().environment().getOrDefault("SHELL", "");
    return List.of(shell.endsWith("sh") ? shell : Program.SHELL, "-c", line);
  }

  private static String cannotExecute(String program, IOException failure) {
    String message =
        String.valueOf(failure.getMessage())
            .replace("execute " + program, "execute \"" + program + "\"");
    return program.contains(" ")
        ? message
            + "; pass the program and its arguments as separate words, or a shell line with -c"
        : message;
  }

  /** Without this check, {@code baton lock GROUP -- sudo reboot} would run {@code reboot}. */
  private void requireNameBeforeCommand() {
    List<String> words = arguments();
    int separator = words.indexOf("--");
    if (separator >= 0 && words.size() - separator - 1 != command.size()) {
      throw CommandFailure.usage(
          "expected exactly GROUP and NAME before --; see: " + spec.qualifiedName() + " --help");
    }
  }

  /** Returns the whole command line, without the name of the program. */
  final List<String> arguments() {
    return spec.root().commandLine().getParseResult().originalArgs();
  }

  /** Returns the command's exit code, or fails if there is none because the lock was lost. */
  final int exitCode(Optional<ProgramExit> exit) {
    if (exit.isEmpty()) {
      throw new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          "lost the lock \""
              + name
              + "\", so the command was stopped; see: baton history "
              + group);
    }
    return exit.get().status().shellCode();
  }
}
