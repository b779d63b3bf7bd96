package io.baton.coordinator.ui;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.Noted;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the cluster-wide problems, most severe first. Performs no I/O.
 */
final class ClusterProblems {
  private ClusterProblems() {}

  static List<Problem> of(GetStatusResponse status, ListCoordinatorsResponse coordinators) {
    List<Problem> found = new ArrayList<>();
    if (coordinators.getLeaderId().isEmpty()) {
      String text = status.getAnsweredBy() + " has no contact with a leader, so the current active members are unknown";
      found.add(new Problem(true, text, "baton status"));
    }
    if (status.getGroupsOfOldCopy() > 0) {
      String text =
          "the coordinators are running on a rolled-back data directory and grant no leases in %d of the groups".formatted(status.getGroupsOfOldCopy());
      found.add(new Problem(true, text, "baton recover --help"));
    }
    found.addAll(ofSilent(coordinators.getCoordinatorsList()));
    if (status.getReadOnly()) {
      found.add(Problem.warning("the disk of " + status.getAnsweredBy() + " is nearly full", ""));
    }
    if (status.hasPaused()) {
      found.add(Problem.warning("paused" + by(status.getPaused()), "baton resume --cluster"));
    }
    for (String host : status.getDrainedHostsList()) {
      // Members report their own host names, and the command may be pasted into a shell.
      String word = host.matches("\\w[\\w.:-]*") ? host : "HOST";
      found.add(Problem.warning("host " + host + " is drained", "baton undrain --host " + word));
    }
    return found;
  }

  private static List<Problem> ofSilent(List<Coordinator> all) {
    List<Coordinator> silent =
        all.stream().filter(one -> one.getRaftRole().equals("UNREACHABLE")).toList();
    long voters = all.stream().filter(Coordinator::getVoter).count();
    long up = voters - silent.stream().filter(Coordinator::getVoter).count();
    String more = up == voters / 2 + 1 ? "; losing one more would lose the quorum" : "";
    return silent.stream()
        .map(one -> "coordinator " + one.getId() + " is not responding to the leader" + more)
        .map(text -> Problem.warning(text, "baton coordinator list"))
        .toList();
  }

  static String by(Noted note) {
    String name = note.getActor().getName();
    String reason = note.getActor().getReason();
    return (name.isEmpty() ? "" : " by " + name) + (reason.isEmpty() ? "" : ": " + reason);
  }
}
