package io.baton.cli.doctor;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All the facts that the doctor collected.
 * @param now the current time on this machine's wall clock
 * @param roundMicros the latencies of a few linearizable reads, which take the same path as a renewal; empty if no leader responded
 */
public record ClusterFacts(
    Instant now,
    ClientFacts asker,
    ClusterRoster roster,
    List<CoordinatorFacts> examinations,
    List<Long> roundMicros) {
  private static final long RECENT_MILLIS = 3_000;

  public ClusterFacts {
    examinations = List.copyOf(examinations);
    roundMicros = List.copyOf(roundMicros);
  }

  /**
   * Returns the status if it came from a leader that a majority confirmed.
   */
  Optional<GetStatusResponse> confirmed() {
    return roster.status().filter(status -> !roundMicros.isEmpty());
  }

  /**
   * Returns the results of the coordinators' self-examinations.
   */
  List<ExamineResponse> told() {
    return examinations.stream().flatMap(each -> each.told().stream()).toList();
  }

  /**
   * Returns whether this CLI, the leader or another coordinator saw any sign that the coordinator is running.
   */
  boolean runs(Coordinator coordinator) {
    Optional<ContactResult> there = roster.contact(coordinator.getApiAddress());
    return roster.answers(coordinator.getId())
        || there.filter(contact -> !contact.isAbsent() && contact.hello().isEmpty()).isPresent()
        || isHeard(coordinator)
        || (there.filter(ContactResult::isAbsent).isPresent() && isReached(coordinator));
  }

  private static boolean isHeard(Coordinator coordinator) {
    return switch (coordinator.getRaftRole()) {
      case "LEADER" -> true;
      case "FOLLOWER", "LISTENER" -> coordinator.getLastContactMillis() < RECENT_MILLIS;
      default -> false;
    };
  }

  private boolean isReached(Coordinator coordinator) {
    return told().stream()
        .flatMap(each -> each.getWaysList().stream())
        .anyMatch(
            way ->
                way.getCoordinatorId().equals(coordinator.getId())
                    && way.getApiFailure().isEmpty());
  }
}
