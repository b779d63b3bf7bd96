package io.baton.cli.doctor;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All that was gathered.
 *
 * @param now by this machine's wall clock
 * @param roundMicros what each of a few linearizable reads took, which go the way of a renewal;
 *     none where no leader answers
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

  /** The status, where it is a leader's and was confirmed by a majority. */
  Optional<GetStatusResponse> confirmed() {
    return roster.status().filter(status -> !roundMicros.isEmpty());
  }

  /** What the coordinators have measured themselves. */
  List<ExamineResponse> told() {
    return examinations.stream().flatMap(each -> each.told().stream()).toList();
  }

  /** Whether there is any sign of its process: seen from here, by its leader, or by another. */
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
