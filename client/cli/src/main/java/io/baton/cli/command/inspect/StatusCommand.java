package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.command.VersionCommand;
import io.baton.cli.text.ClusterStatusText;
import io.baton.cli.text.HealthStatus;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.cli.text.StatusVerdict;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.RaiseLevelRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton status}. */
@Command(
    name = "status",
    description = "Show the coordinators, groups and members, and any problems.",
    footer = {
      "",
      "Exit codes with --check: 0 OK, 10 WARNING (something needs attention), 11 DOWN (a group has"
          + " no working member or blocks writes, or the cluster cannot decide), 1 another error, 2"
          + " invalid arguments, 3 no coordinator reachable, 4 no quorum, 5 a precondition failed, 6 no"
          + " such group, 7 no response in time, 8 access denied, 130 interrupted."
    })
public final class StatusCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only this group.")
  String group = "";

  @Option(
      names = "--check",
      description =
          "Print only the health, the problems and the notes, and report the health in the exit code.")
  boolean check;

  @Option(
      names = "--ignore",
      split = ",",
      paramLabel = "CODE",
      description = "Treat the problems with these codes as notes, which do not affect the health.")
  List<String> ignore = new ArrayList<>();

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    List<ProblemCode> ignored = ignore.stream().map(StatusCommand::problemCode).toList();
    Operator operator = context.operator(cluster);
    GetStatusResponse fullStatus;
    boolean timedOut = false;
    try {
      fullStatus =
          showsOnlyProblems()
              ? new PagedLister(cluster, read.local).statusWithProblems(VersionCommand.version())
              : fetchStatus(operator, read.local);
    } catch (CommandFailure failure) {
      fullStatus = localStatusAfter(failure, cluster);
      timedOut = true;
    }
    GetStatusResponse status = group.isEmpty() ? fullStatus : filterByGroup(fullStatus);
    StatusDiagnosis found =
        StatusDiagnosis.of(
            status,
            ProblemJobs.read(operator, status),
            respondingCoordinators(cluster, fullStatus));
    StatusDiagnosis diagnosis = (timedOut ? found.afterTimeout() : found).ignoring(ignored);
    StatusVerdict verdict =
        group.isEmpty()
            ? StatusVerdict.ofCluster(diagnosis)
            : StatusVerdict.ofGroup(diagnosis, status.getGroups(0));
    int possibleLevel = check ? 0 : possibleLevel(cluster, fullStatus);
    context.printPlain(
        () -> StatusJson.of(diagnosis, verdict, possibleLevel),
        display ->
            check ? verdict.text() : ClusterStatusText.render(diagnosis, possibleLevel, display));
    return check ? exitCode(verdict.health()) : ExitCode.OK;
  }

  private boolean showsOnlyProblems() {
    return check && group.isEmpty() && !context.isMachineReadable();
  }

  /**
   * Asks a coordinator that cannot commit for what it can still tell. If it has a leader, a check
   * goes on with that status. Otherwise, this throws the failure with the problems added.
   */
  private GetStatusResponse localStatusAfter(CommandFailure failure, ClusterClient cluster) {
    boolean timedOut = failure.code() == ExitCode.OUTCOME_OPEN;
    if (!timedOut && failure.code() != ExitCode.NO_LEADER) {
      throw failure;
    }
    GetStatusResponse local;
    try {
      local = context.operator(cluster).localStatus();
    } catch (CommandFailure unknown) {
      throw failure;
    }
    boolean leaderless = ProblemFacts.of(local, List.of()).isLeaderless();
    if (check && timedOut && !leaderless && !read.local) {
      return local;
    }
    if (!leaderless && local.getExtendedSessions() == 0) {
      throw failure;
    }
    StatusDiagnosis diagnosis =
        StatusDiagnosis.of(local, List.of(), respondingCoordinators(cluster, local));
    List<String> lines = new ArrayList<>(failure.lines());
    lines.addAll(StatusVerdict.ofCluster(diagnosis).lines());
    throw new CommandFailure(check && leaderless ? ExitCode.NO_LEADER : failure.code(), lines);
  }

  /**
   * Returns the feature level that the cluster could be raised to, or 0 if there is none or it
   * cannot be determined.
   */
  private int possibleLevel(ClusterClient cluster, GetStatusResponse status) {
    if (read.local || status.getLatestLevel() <= status.getFeatureLevel()) {
      return 0;
    }
    RaiseLevelRequest request = RaiseLevelRequest.newBuilder().setValidateOnly(true).build();
    try {
      int possible = context.operator(cluster).cluster().raiseFeatureLevel(request).getPossible();
      return possible > status.getFeatureLevel() ? possible : 0;
    } catch (CommandFailure unknown) {
      return 0;
    }
  }

  private static ProblemCode problemCode(String id) {
    return Stream.of(ProblemCode.values())
        .filter(code -> code.id().equals(id.strip()))
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.usage(
                "--ignore: '"
                    + id
                    + "' is not a problem code. If an earlier release had it, the changelog names the code"
                    + " that replaces it; for the current ones, see the findings of: baton status -o json"));
  }

  private static ExitCode exitCode(HealthStatus health) {
    return switch (health) {
      case OK -> ExitCode.OK;
      case WARNING -> ExitCode.WARNING;
      case DOWN, DELETING -> ExitCode.DOWN;
      case UNKNOWN -> ExitCode.NO_LEADER;
    };
  }

  /**
   * A group that has never had a member is no alarm for the cluster. If it is asked for by name, it
   * is down, because scripts use that to wait for its first member.
   */
  private GetStatusResponse filterByGroup(GetStatusResponse status) {
    List<Group> named =
        status.getGroupsList().stream().filter(g -> g.getName().equals(group)).toList();
    if (named.isEmpty()) {
      String limit =
          status.getLimitedToGroupsCount() == 0
              ? ""
              : "; this account is limited to the groups "
                  + String.join(", ", status.getLimitedToGroupsList());
      throw new CommandFailure(
          ExitCode.NOT_FOUND, "there is no group " + group + limit + "; see: baton groups");
    }
    List<Member> members =
        status.getMembersList().stream().filter(m -> m.getGroup().equals(group)).toList();
    return status.toBuilder()
        .clearGroups()
        .addGroups(named.get(0).toBuilder().clearUnused())
        .clearMembers()
        .addAllMembers(members)
        .build();
  }

  static GetStatusResponse fetchStatus(Operator operator, boolean local) {
    return local ? operator.localStatus() : operator.status();
  }

  static Set<String> respondingCoordinators(ClusterClient cluster, GetStatusResponse status) {
    List<String> addresses =
        status.getCoordinatorsList().stream().map(Coordinator::getApiAddress).toList();
    return Set.copyOf(cluster.reachableAddresses(addresses));
  }

  /** Names the group itself, because picocli does not always parse this command. */
  @Override
  protected List<String> namedGroups() {
    return group.isEmpty() ? List.of() : List.of(group);
  }
}
