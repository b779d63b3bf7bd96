package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Severity;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer of {@code baton status --check} for the cluster or for one group.
 *
 * @param subject a description of the cluster or the group
 * @param problems the problems, including the notes
 */
public record StatusVerdict(String subject, HealthStatus health, List<Problem> problems) {

  public static StatusVerdict ofCluster(StatusDiagnosis diagnosis) {
    GetStatusResponse status = diagnosis.status();
    int groups = status.getGroupsCount() + status.getFiltered().getOmitted();
    return new StatusVerdict(
        "cluster " + status.getClusterName() + ", groups: " + groups,
        diagnosis.health(),
        diagnosis.problems().all());
  }

  public static StatusVerdict ofGroup(StatusDiagnosis diagnosis, Group group) {
    ActiveSummary actives = ActiveSummary.of(group);
    boolean hasActive =
        actives.held() > 0 && !GroupHealth.isNotWorking(group) && !diagnosis.facts().isLeaderless();
    List<Problem> problems = new ArrayList<>(diagnosis.inabilityToDecide());
    boolean undecided = HealthStatus.of(problems) == HealthStatus.DOWN;
    problems.addAll(diagnosis.problems(group));
    return new StatusVerdict(
        "group " + group.getName() + (hasActive ? ", active: " + actives.names() : ""),
        undecided ? HealthStatus.DOWN : diagnosis.health(group),
        problems);
  }

  /** Returns one line for each problem that affects the health. */
  public List<String> lines() {
    return problems.stream()
        .filter(problem -> problem.severity() != Severity.NOTE)
        .map(Problem::line)
        .toList();
  }

  /** Returns a summary line, followed by the problems and then the notes. */
  public String text() {
    StringBuilder text = new StringBuilder(health + ": " + EnumNames.printable(subject));
    lines().forEach(line -> text.append("\n  ").append(EnumNames.printable(line)));
    problems.stream()
        .filter(problem -> problem.severity() == Severity.NOTE)
        .forEach(note -> text.append("\n  note: ").append(EnumNames.printable(note.text())));
    return text.toString();
  }
}
