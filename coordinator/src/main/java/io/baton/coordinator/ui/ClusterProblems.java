package io.baton.coordinator.ui;

import io.baton.health.CoordinatorFault;
import io.baton.health.ZoneHealth;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.Noted;
import java.util.ArrayList;
import java.util.List;

/** Finds the cluster-wide problems, most severe first. Performs no I/O. */
final class ClusterProblems {
  private ClusterProblems() {}

  static List<Problem> of(GetStatusResponse status, ListCoordinatorsResponse coordinators) {
    List<Problem> problems = new ArrayList<>();
    if (coordinators.getLeaderId().isEmpty()) {
      String text =
          status.getAnsweredBy()
              + " has no contact with a leader, so the current active members are unknown";
      problems.add(new Problem(true, text, "baton status"));
    }
    if (status.getGroupsOfOldCopy() > 0) {
      String text =
          "the coordinators are running on a rolled-back data directory and grant no leases in %d of the groups"
              .formatted(status.getGroupsOfOldCopy());
      problems.add(new Problem(true, text, "baton recover --help"));
    }
    problems.addAll(coordinatorFaults(coordinators.getCoordinatorsList()));
    if (status.getReadOnly()) {
      problems.add(
          Problem.warning("the disk of " + status.getAnsweredBy() + " is nearly full", ""));
    }
    if (status.hasPaused()) {
      problems.add(
          Problem.warning("paused" + attribution(status.getPaused()), "baton resume --cluster"));
    }
    for (String host : status.getDrainedHostsList()) {
      // Members report their own host names, and the command may be pasted into a shell.
      String safeHost = host.matches("\\w[\\w.:-]*") ? host : "HOST";
      problems.add(
          Problem.warning("host " + host + " is drained", "baton undrain --host " + safeHost));
    }
    for (String zone : status.getDrainedZonesList()) {
      problems.add(
          Problem.warning(
              "zone " + zone + " is drained", "baton undrain --zone " + ZoneHealth.argument(zone)));
    }
    return problems;
  }

  private static List<Problem> coordinatorFaults(List<Coordinator> all) {
    List<Coordinator> voters = all.stream().filter(Coordinator::getVoter).toList();
    long up = voters.stream().filter(voter -> !CoordinatorFault.excludesFromQuorum(voter)).count();
    String quorumWarning =
        up == voters.size() / 2 + 1 ? "; losing one more would lose the quorum" : "";
    List<Problem> problems = new ArrayList<>();
    for (Coordinator coordinator : all) {
      String suffix = CoordinatorFault.excludesFromQuorum(coordinator) ? quorumWarning : "";
      CoordinatorFault.of(coordinator)
          .map(
              fault ->
                  Problem.warning(
                      "coordinator " + fault.describe(coordinator.getId()) + suffix,
                      fault == CoordinatorFault.UNREACHABLE
                          ? "baton coordinator list"
                          : "baton doctor"))
          .ifPresent(problems::add);
    }
    return problems;
  }

  static String attribution(Noted note) {
    String name = note.getActor().getName();
    String reason = note.getActor().getReason();
    return (name.isEmpty() ? "" : " by " + name) + (reason.isEmpty() ? "" : ": " + reason);
  }
}
