package io.baton.cli.text;

import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Remedy;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.JobRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A status response, together with its problems and the health that follows from them. */
public record StatusDiagnosis(ProblemFacts facts, Problems problems) {

  /**
   * Diagnoses the cluster and the groups of a status.
   *
   * @param responding the API addresses at which a coordinator responded to this client. If there
   *     are none, the client uses a balancer or a forwarded port, and relies on the leader's view
   */
  public static StatusDiagnosis of(
      GetStatusResponse status, List<JobRecord> problemJobs, Set<String> responding) {
    if (responding.isEmpty()) {
      return of(ProblemFacts.of(status, problemJobs));
    }
    Map<String, String> unreachable =
        status.getCoordinatorsList().stream()
            .filter(coordinator -> !responding.contains(coordinator.getApiAddress()))
            .collect(Collectors.toMap(Coordinator::getId, coordinator -> ""));
    return of(new ProblemFacts(status, problemJobs, Optional.of(unreachable)));
  }

  public static StatusDiagnosis of(ProblemFacts facts) {
    return new StatusDiagnosis(facts, Problems.of(facts));
  }

  /** Returns a diagnosis in which the problems of these codes do not affect the health. */
  public StatusDiagnosis ignoring(List<ProblemCode> codes) {
    return new StatusDiagnosis(facts, problems.withNotes(codes));
  }

  /**
   * Returns the diagnosis of a local status that was read because a linearizable read timed out.
   * That shows that the cluster cannot decide, even if no coordinator knows why.
   */
  public StatusDiagnosis afterTimeout() {
    if (!inabilityToDecide().isEmpty()) {
      return this;
    }
    Problem timeout =
        Problem.of(
            ProblemCode.CANNOT_DECIDE,
            "",
            status().getAnsweredBy()
                + " responds, but the cluster did not confirm a read in time: no failover can happen while that lasts",
            new Remedy("check the coordinators' disks, load and network", "baton doctor"));
    return new StatusDiagnosis(facts, problems.with(timeout));
  }

  /** Returns the problems that keep a cluster with a leader from replacing any group's holder. */
  List<Problem> inabilityToDecide() {
    return facts.isLeaderless()
        ? List.of()
        : problems.ofCluster().stream()
            .filter(each ->
                each.code() == ProblemCode.CANNOT_DECIDE || each.code() == ProblemCode.NO_QUORUM)
            .toList();
  }

  public GetStatusResponse status() {
    return facts.status();
  }

  /** Returns the health of the cluster, including all its groups. */
  public HealthStatus health() {
    return facts.isLeaderless() ? HealthStatus.UNKNOWN : HealthStatus.of(problems.all());
  }

  public HealthStatus health(Group group) {
    if (facts.isLeaderless()) {
      return HealthStatus.UNKNOWN;
    }
    return group.getDeleting() ? HealthStatus.DELETING : HealthStatus.of(problems(group));
  }

  /** Returns the problems of a group. Without a leader, the only one is that nothing is known. */
  public List<Problem> problems(Group group) {
    return facts.isLeaderless()
        ? problems.all().stream().filter(each -> each.code() == ProblemCode.NO_LEADER).toList()
        : problems.ofGroup(group.getName());
  }

  boolean responds(Coordinator coordinator) {
    return !facts.unreachable().orElse(Map.of()).containsKey(coordinator.getId());
  }
}
