package io.baton.cli.doctor;

import io.baton.health.GroupHealth;
import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Derives the problems that every display shows, from what the doctor has learned.
 *
 * <p>Other problems are the doctor's alone. They are measured from the caller's machine.
 */
final class PublishedProblems {

  private PublishedProblems() {}

  static List<Problem> of(ClusterFacts facts) {
    Optional<GetStatusResponse> status = facts.roster().status();
    if (status.isEmpty()) {
      return List.of();
    }
    boolean confirmed = facts.confirmedStatus().isPresent();
    ProblemFacts known =
        new ProblemFacts(
            confirmed
                ? status.get()
                : status.get().toBuilder().setLocal(true).clearLeaderId().build(),
            facts.problemJobs(),
            Optional.of(unreachable(facts)));
    return Problems.of(known).all().stream()
        // QuorumCheck knows why there is no leader.
        .filter(problem -> problem.code() != ProblemCode.NO_LEADER)
        .map(PublishedProblems::asReleased)
        .toList();
  }

  /**
   * A group's setting has never changed the doctor's exit code, and a rolling change always has.
   */
  private static Problem asReleased(Problem problem) {
    return switch (problem.code()) {
      case GROUP_SETTING -> problem.withSeverity(Severity.NOTE);
      case EVEN_NUMBER, VERSIONS_DIFFER, SETTINGS_DIFFER -> problem.withSeverity(Severity.WARNING);
      default -> problem;
    };
  }

  /** A coordinator that only this machine cannot reach is {@link PortCheck}'s finding. */
  private static Map<String, String> unreachable(ClusterFacts facts) {
    return facts.roster().coordinators().stream()
        .filter(coordinator -> !facts.isRunning(coordinator))
        .collect(Collectors.toMap(Coordinator::getId, down -> error(facts.roster(), down)));
  }

  private static String error(ClusterRoster roster, Coordinator coordinator) {
    return roster
        .contact(coordinator.getApiAddress())
        .map(contact ->
            contact.hello().isPresent() ? "a different coordinator does" : contact.errorText())
        .orElse("not contacted");
  }

  /** Counts the groups. All their problems are published ones. */
  static CheckReport groups(ClusterFacts facts) {
    String measured =
        facts
            .confirmedStatus()
            .map(status ->
                MeasurementFormat.count(status.getGroupsCount(), "group")
                    + ", "
                    + status.getGroupsList().stream().filter(GroupHealth::isDown).count()
                    + " with no active member")
            .orElse("");
    return new CheckReport(Area.GROUPS, measured, List.of());
  }
}
