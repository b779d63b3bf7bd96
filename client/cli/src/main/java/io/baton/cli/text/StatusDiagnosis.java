package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.List;
import java.util.Set;

/**
 * The health and the problems that the CLI derives from a status response.
 *
 * @param subject a description of the diagnosed cluster or group
 * @param problems the problems, each with the command to try
 */
public record StatusDiagnosis(String subject, HealthStatus health, List<String> problems) {
  /**
   * Diagnoses the cluster, including all its groups.
   *
   * @param responding the API addresses at which a coordinator responded to this client
   */
  public static StatusDiagnosis ofCluster(GetStatusResponse status, Set<String> responding) {
    return new StatusDiagnosis(
        "cluster " + status.getClusterName() + ", groups: " + status.getGroupsCount(),
        HealthStatus.of(status, responding),
        ProblemFinder.of(status, responding));
  }

  /** Diagnoses one group. */
  public static StatusDiagnosis ofGroup(GetStatusResponse status, Group group) {
    ActiveSummary actives = ActiveSummary.of(status, group);
    String active = actives.held() == 0 ? "" : ", active: " + actives.names();
    return new StatusDiagnosis(
        "group " + group.getName() + (HealthStatus.isUnknown(status) ? "" : active),
        HealthStatus.of(status, group),
        ProblemFinder.ofGroup(status, group));
  }

  /** Describes the first problem of a group that has any, without the advice. */
  public static String firstProblem(GetStatusResponse status, Group group) {
    return ProblemFinder.find(status, group).get(0).description();
  }

  /**
   * Returns the output of {@code status --check}: a summary line, followed by one line per problem.
   */
  public String text() {
    StringBuilder text = new StringBuilder(health + ": " + EnumNames.printable(subject));
    problems.forEach(problem -> text.append("\n  ").append(EnumNames.printable(problem)));
    return text.toString();
  }
}
