package io.baton.cli.text;

import io.baton.operator.internal.Words;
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
public record Diagnosis(String of, Health health, List<String> problems) {
  /**
   * The cluster with all its groups.
   *
   * @param answering API addresses at which a coordinator answered this client
   */
  public static Diagnosis ofCluster(GetStatusResponse status, Set<String> answering) {
    return new Diagnosis(
        "cluster " + status.getClusterName() + ", groups: " + status.getGroupsCount(),
        Health.of(status, answering),
        Problems.of(status, answering));
  }

  /** One group. */
  public static Diagnosis ofGroup(GetStatusResponse status, Group group) {
    Actives actives = Actives.of(status, group);
    String active = actives.held() == 0 ? "" : ", active: " + actives.names();
    return new Diagnosis(
        "group " + group.getName() + (Health.isUnknown(status) ? "" : active),
        Health.of(status, group),
        Problems.ofGroup(status, group));
  }

  /** Lines for people and their monitoring; the first says it all. */
  public String text() {
    StringBuilder text = new StringBuilder(health + ": " + Words.printable(of));
    problems.forEach(problem -> text.append("\n  ").append(Words.printable(problem)));
    return text.toString();
  }
}
