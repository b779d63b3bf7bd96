package io.baton.health.problem;

import io.baton.health.TakeoverText;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.KeptRole;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import java.util.List;

/**
 * What is known about one group.
 *
 * @param members the members; the rules get only those that are present
 * @param problemJobs the jobs that have a problem
 */
public record GroupFacts(Group group, List<Member> members, List<JobRecord> problemJobs) {

  public String name() {
    return group.getName();
  }

  /** Returns a problem of this group, or of the named subject in it. */
  public Problem problem(ProblemCode code, String subject, String text, Remedy remedy) {
    return Problem.ofGroup(code, name(), subject, text, remedy);
  }

  /** Returns the words that name a member in a sentence, such as {@code a of web}. */
  public String describe(String member) {
    return member + " of " + name();
  }

  /** Returns the command line of a subcommand whose argument is this group. */
  public String command(String subcommand) {
    return "baton " + subcommand + " " + name();
  }

  /** Adds to a problem of an unhealthy holder why it keeps its role, and how to move that. */
  Problem withKeptRole(Problem problem, Member holder) {
    if (!holder.hasKeptRole()) {
      return problem;
    }
    KeptRole kept = holder.getKeptRole();
    return problem(
        problem.code(),
        problem.subject(),
        problem.text() + "; it " + TakeoverText.keptRole(kept),
        kept.getSuccessor().isEmpty()
            ? problem.remedy()
            : new Remedy("to move the role now", TakeoverText.failoverCommand(name(), kept)));
  }

  /**
   * Returns the passive candidates that have an obstacle. If no member asks for the role, the group
   * serves only locks and jobs, so there is no work that they would fail to take over.
   */
  List<Member> hinderedCandidates() {
    if (members.stream()
        .allMatch(member -> member.getObstacle() == Obstacle.OBSTACLE_ROLE_NOT_REQUESTED)) {
      return List.of();
    }
    return members.stream()
        .filter(member -> member.getEpoch() == 0 && member.getExcludedBy().isEmpty())
        .filter(member -> member.getObstacle() != Obstacle.OBSTACLE_UNSPECIFIED)
        .toList();
  }
}
