package io.baton.cli.text;

import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.List;
import java.util.Set;

/**
 * What this command makes of an answer.
 *
 * @param of what it is about, for people
 * @param problems each with the command to try
 */
public record StatusDiagnosis(String of, HealthStatus health, List<String> problems) {
  /**
   * The cluster with all its groups.
   *
   * @param answering API addresses at which a coordinator answered this client
   */
  public static StatusDiagnosis ofCluster(GetStatusResponse status, Set<String> answering) {
    return new StatusDiagnosis(
        "cluster " + status.getClusterName() + ", groups: " + status.getGroupsCount(),
        HealthStatus.of(status, answering),
        ProblemFinder.of(status, answering));
  }

  /** One group. */
  public static StatusDiagnosis ofGroup(GetStatusResponse status, Group group) {
    ActiveSummary actives = ActiveSummary.of(status, group);
    String active = actives.held() == 0 ? "" : ", active: " + actives.names();
    return new StatusDiagnosis(
        "group " + group.getName() + (HealthStatus.isUnknown(status) ? "" : active),
        HealthStatus.of(status, group),
        ProblemFinder.ofGroup(status, group));
  }

  /** Lines for people and their monitoring; the first says it all. */
  public String text() {
    StringBuilder text = new StringBuilder(health + ": " + EnumNames.printable(of));
    problems.forEach(problem -> text.append("\n  ").append(EnumNames.printable(problem)));
    return text.toString();
  }
}
