package io.baton.cli.doctor;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.JobRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All the facts that the doctor collected.
 *
 * @param now the current time on this machine's wall clock
 * @param roundMicros the latencies of a few linearizable reads, which take the same path as a
 *     renewal; empty if no leader responded
 * @param problemJobs the jobs that have a problem
 */
public record ClusterFacts(
    Instant now,
    ClientFacts client,
    ClusterRoster roster,
    List<CoordinatorFacts> examinations,
    List<Long> roundMicros,
    List<JobRecord> problemJobs) {
  private static final long RECENT_MILLIS = 3_000;

  public ClusterFacts {
    examinations = List.copyOf(examinations);
    roundMicros = List.copyOf(roundMicros);
    problemJobs = List.copyOf(problemJobs);
  }

  /** Returns the status if it came from a leader that a majority confirmed. */
  Optional<GetStatusResponse> confirmedStatus() {
    return roster.status().filter(status -> !roundMicros.isEmpty());
  }

  /**
   * Returns whether the leader serves this machine although no advertised address works. That is
   * the intended result of a balancer or a forwarded port.
   */
  boolean usesSharedAddress() {
    return confirmedStatus().isPresent()
        && roster.coordinators().stream()
            .flatMap(each -> roster.contact(each.getApiAddress()).stream())
            .allMatch(ContactResult::isAbsent);
  }

  /** Returns the results of the coordinators' self-examinations. */
  List<ExamineResponse> examineResponses() {
    return examinations.stream().flatMap(each -> each.examineResponse().stream()).toList();
  }

  /**
   * Returns whether this CLI, the leader or another coordinator saw any sign that the coordinator
   * is running.
   */
  boolean isRunning(Coordinator coordinator) {
    Optional<ContactResult> apiContact = roster.contact(coordinator.getApiAddress());
    return roster.isResponding(coordinator.getId())
        || apiContact
            .filter(contact -> !contact.isAbsent() && contact.hello().isEmpty())
            .isPresent()
        || hasLeaderContact(coordinator)
        || (apiContact.filter(ContactResult::isAbsent).isPresent() && isReachedByPeer(coordinator));
  }

  private static boolean hasLeaderContact(Coordinator coordinator) {
    return switch (coordinator.getRaftRole()) {
      case "LEADER" -> true;
      case "FOLLOWER", "LISTENER" -> coordinator.getLastContactMillis() < RECENT_MILLIS;
      default -> false;
    };
  }

  private boolean isReachedByPeer(Coordinator coordinator) {
    return examineResponses().stream()
        .flatMap(each -> each.getWaysList().stream())
        .anyMatch(link ->
            link.getCoordinatorId().equals(coordinator.getId()) && link.getApiFailure().isEmpty());
  }
}
