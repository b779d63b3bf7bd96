package io.baton.cli.command.sidecar;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.cli.command.Subcommand;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.guard.Containment;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.InheritedEnvironment;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The base class of the subcommands that join a group only to run commands under locks. */
abstract class MemberSubcommand extends Subcommand implements Callable<Integer> {
  /** The exit code of a shell. */
  static final int CANNOT_EXECUTE = 126;

  @Parameters(
      index = "0",
      paramLabel = "GROUP",
      description = "Group to join. It must exist, unless --create-group is given.")
  String group = "";

  @Option(
      names = "--member",
      paramLabel = "ID",
      description =
          "This process's member id, which no other running process may use. Default: the host name"
              + " and a random suffix.")
  String memberId = "";

  @Mixin CreateGroupOption createGroup = new CreateGroupOption();

  @Mixin ContainmentOption containment = new ContainmentOption();

  @Mixin CrashWitnessOption crashWitness = new CrashWitnessOption();

  @Spec CommandSpec spec = CommandSpec.create();

  /** What a subcommand does as a member of the group. */
  interface Work {
    /** Returns the exit code. Throws an {@link IOException} if the command cannot be started. */
    int run(CommandMember member) throws IOException, InterruptedException;
  }

  /** Returns when the JVM started, which on a busy machine is seconds before it joins. */
  static Instant processStart() {
    return Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
  }

  final void requireLinux() {
    if (!System.getProperty("os.name", "").equals("Linux")) {
      throw CommandFailure.usage(spec.qualifiedName() + " needs Linux");
    }
  }

  /**
   * Joins the group, does the work, and leaves. Returns the process's exit code.
   *
   * @param inheritance what the commands inherit
   */
  final int asMember(OnShutdown onShutdown, InheritedEnvironment inheritance, Work work)
      throws InterruptedException {
    Containment level = containment.level();
    // Cron does not read shell profiles. Missing endpoints are not an outage to wait out.
    context.requireConfiguredOrReachable();
    JobWarnings.enable();
    try (CommandMember member = join(inheritance, level, onShutdown)) {
      reportCrashes(member, member.agent());
      return run(member, work, onShutdown != OnShutdown.STOP_COMMAND);
    }
  }

  /** Has a crash of this process reported for the agent, unless that is turned off. */
  final void reportCrashes(CommandMember member, Agent agent) {
    if (!crashWitness.off) {
      member.reportCrashes(agent);
    }
  }

  /** Returns this process's member id. */
  final String memberId() {
    if (memberId.isEmpty()) {
      memberId = Agent.generateMemberId(null);
    }
    return memberId;
  }

  /** Returns the variables that tell a command who runs it. */
  final Map<String, String> memberVariables() {
    return Map.of("BATON_GROUP", group, "BATON_MEMBER", memberId());
  }

  final AgentBuilder agentBuilder(String id) {
    return Agent.builder().endpoints(context.endpoints()).group(group).member(id);
  }

  private CommandMember join(
      InheritedEnvironment inheritance, Containment level, OnShutdown onShutdown)
      throws InterruptedException {
    try {
      return new CommandMember(
          createGroup.applyTo(agentBuilder(memberId()), context, group),
          inheritance,
          level,
          onShutdown,
          context::notice);
    } catch (IOException | IllegalArgumentException | IllegalStateException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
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

  /** Returns the value, and reports an invalid one as a usage error of the given argument. */
  static <T> T valid(String argument, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      // The Java API's messages begin with its own name for the argument.
      throw CommandFailure.usage(
          argument + ": " + String.valueOf(e.getMessage()).replaceFirst("^\\w+: ", ""));
    }
  }
}
