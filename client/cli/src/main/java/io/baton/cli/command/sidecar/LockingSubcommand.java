package io.baton.cli.command.sidecar;

import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.guard.Containment;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Spawner;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The base class of the subcommands that run a command under a lock, and return its exit code. */
abstract class LockingSubcommand implements Callable<Integer> {
  // The exit codes of a shell.
  private static final int CANNOT_EXECUTE = 126;
  private static final int COMMAND_NOT_FOUND = 127;

  final CliContext context;

  @Parameters(
      index = "0",
      paramLabel = "GROUP",
      description = "Group to join. It must exist, unless --create-group is given.")
  String group = "";

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description = "Name of the job or lock within the group.")
  String name = "";

  @Parameters(
      index = "2..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments, after --. No shell is involved.")
  List<String> command = List.of();

  @Option(
      names = "--member",
      paramLabel = "ID",
      description =
          "This process's member id, which no other running process may use. Default: the host name"
              + " and a random suffix.")
  String memberId = "";

  @Mixin CreateGroupOption createGroup = new CreateGroupOption();

  @Mixin ContainmentOption containment = new ContainmentOption();

  @Spec CommandSpec spec = CommandSpec.create();

  /** What a subcommand does as a member of the group. */
  interface Work {
    /** Returns the exit code. Throws an {@link IOException} if the command cannot be started. */
    int run(CommandMember member) throws IOException, InterruptedException;
  }

  LockingSubcommand(CliContext context) {
    this.context = context;
  }

  /** Joins the group, does the work, and leaves. Returns the process's exit code. */
  final int asMember(OnShutdown onShutdown, Work work) throws InterruptedException {
    Containment level = containment.level();
    requireNameBeforeCommand();
    if (!System.getProperty("os.name", "").equals("Linux")) {
      throw new CommandFailure(ExitCode.USAGE, spec.qualifiedName() + " needs Linux");
    }
    String program = command.get(0);
    try {
      // A machine that lacks the program must not use up a due time.
      var _ = Spawner.locate(program, InheritedEnvironment.fromLauncher());
    } catch (IOException e) {
      context.notice(cannotExecute(program, e));
      return program.contains("/") && new File(program).exists()
          ? CANNOT_EXECUTE
          : COMMAND_NOT_FOUND;
    }
    // Cron does not read shell profiles. Missing endpoints are not an outage to wait out.
    context.requireConfiguredOrReachable();
    JobWarnings.enable();
    try (CommandMember member = join(level, onShutdown)) {
      return run(member, work, onShutdown == OnShutdown.AWAIT_COMMAND);
    }
  }

  private static String cannotExecute(String program, IOException failure) {
    String message =
        String.valueOf(failure.getMessage())
            .replace("execute " + program, "execute \"" + program + "\"");
    return program.contains(" ")
        ? message + "; pass the program and its arguments as separate words, or use sh -c"
        : message;
  }

  /** Without this check, {@code baton lock GROUP -- sudo reboot} would run {@code reboot}. */
  private void requireNameBeforeCommand() {
    List<String> words = arguments();
    int separator = words.indexOf("--");
    if (separator >= 0 && words.size() - separator - 1 != command.size()) {
      throw new CommandFailure(
          ExitCode.USAGE,
          "expected exactly GROUP and NAME before --; see: " + spec.qualifiedName() + " --help");
    }
  }

  /** Returns the whole command line, without the name of the program. */
  final List<String> arguments() {
    return spec.root().commandLine().getParseResult().originalArgs();
  }

  private CommandMember join(Containment level, OnShutdown onShutdown) throws InterruptedException {
    String id = memberId.isEmpty() ? Agent.generateMemberId(null) : memberId;
    try {
      return new CommandMember(
          createGroup.applyTo(
              Agent.builder().endpoints(context.endpoints()).group(group).member(id),
              context,
              group),
          new Program(command, Map.of("BATON_GROUP", group, "BATON_MEMBER", id)),
          level,
          onShutdown,
          context::notice);
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
  }

  private int run(CommandMember member, Work work, boolean daemon) {
    MemberProblems problems = new MemberProblems(context::notice, member::leave, daemon);
    member.observeProblem(problems);
    JobWarnings warnings = JobWarnings.redirectTo(this::onJobWarning);
    try (warnings) {
      return work.run(member);
    } catch (IOException e) {
      context.notice(String.valueOf(e.getMessage()));
      return CANNOT_EXECUTE;
    } catch (JobsUnavailableException e) {
      return endedWaiting(member, problems, e.code(), e);
    } catch (LocksUnavailableException e) {
      return endedWaiting(member, problems, e.code(), e);
    } catch (InterruptedException e) {
      return endedWaiting(member, problems, ProblemCode.CLOSED, e);
    }
  }

  /** Returns the exit code for the signal that has ended the wait, or fails if there was none. */
  private int endedWaiting(
      CommandMember member, MemberProblems problems, ProblemCode code, Exception cause) {
    if (member.shutdownSignal().isPresent()) {
      return ExitStatus.killedBy(member.shutdownSignal().orElseThrow()).shellCode();
    }
    String message = String.valueOf(cause.getMessage());
    AgentProblem problem =
        member.agent().problems().stream()
            .filter(each -> each.code() == code)
            .findFirst()
            .orElse(new AgentProblem(code, message));
    throw problems.failure().orElse(new CommandFailure(problems.exitCode(problem), message));
  }

  /** Receives a warning of the agent about a job, such as a failed or missed run. */
  void onJobWarning(String warning) {}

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

  /** Returns the value, and reports an invalid one as a usage error of the given argument. */
  static <T> T valid(String argument, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      // The Java API's messages begin with its own name for the argument.
      throw new CommandFailure(
          ExitCode.USAGE,
          argument + ": " + String.valueOf(e.getMessage()).replaceFirst("^\\w+: ", ""));
    }
  }
}
