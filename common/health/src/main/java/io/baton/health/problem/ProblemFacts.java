package io.baton.health.problem;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The facts from which the problems follow. They are messages of the gRPC API, so that the CLI can
 * also assess the response of a coordinator without a leader.
 *
 * @param status the leader's response if there is one, with all groups and members of interest
 * @param problemJobs the jobs that have a problem
 * @param unreachable if the caller has contacted every coordinator, the ids of those that did not
 *     respond, each with the error or an empty string
 */
public record ProblemFacts(
    GetStatusResponse status,
    List<JobRecord> problemJobs,
    Optional<Map<String, String>> unreachable) {

  /** Returns the facts of a caller that relies on the leader's view of the coordinators. */
  public static ProblemFacts of(GetStatusResponse status, List<JobRecord> problemJobs) {
    return new ProblemFacts(status, problemJobs, Optional.empty());
  }

  /** Returns the responding coordinator's wall-clock time. */
  public long nowMillis() {
    return status.getAtMillis();
  }

  /** Returns whether the status is from a coordinator without a leader, and so may be outdated. */
  public boolean isLeaderless() {
    return status.getLocal() && status.getLeaderId().isEmpty();
  }

  /** Returns the groups that are not being deleted. Takes time linear in the size of the status. */
  public List<GroupFacts> groups() {
    Map<String, List<Member>> members =
        status.getMembersList().stream()
            .filter(member -> member.getPresence() != Presence.PRESENCE_GONE)
            .collect(Collectors.groupingBy(Member::getGroup));
    Map<String, List<JobRecord>> jobs =
        problemJobs.stream().collect(Collectors.groupingBy(JobRecord::getGroup));
    return status.getGroupsList().stream()
        .filter(group -> !group.getDeleting())
        .map(group ->
            new GroupFacts(
                group,
                members.getOrDefault(group.getName(), List.of()),
                jobs.getOrDefault(group.getName(), List.of())))
        .toList();
  }

  /** Returns the coordinators' reports, without the last ones of those that have stopped. */
  List<CoordinatorCondition> currentReports() {
    List<String> stopped =
        status.getCoordinatorsList().stream()
            .filter(each -> each.getRaftRole().equals("UNREACHABLE"))
            .map(Coordinator::getId)
            .toList();
    return status.getConditionsList().stream()
        .filter(each ->
            !stopped.contains(each.getCoordinatorId()) && each.getAddressTakenBy().isEmpty())
        .toList();
  }
}
