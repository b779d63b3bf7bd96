package io.baton.cli.doctor;

import io.baton.proto.v1.ExamineResponse;
import java.util.List;
import java.util.Optional;

/**
 * What was measured of one coordinator.
 *
 * @param version empty where it has not said
 * @param told its own findings; empty where there is an obstacle
 * @param certificates its chain, and the authority behind that
 * @param clocks the earliest first, and a while before the last
 * @param httpFailure why its HTTP port took no connection from here; empty: it did, or has none
 */
public record CoordinatorFacts(
    String id,
    String version,
    Optional<ExamineResponse> told,
    Optional<ContactFailure> obstacle,
    List<CertificateFacts> certificates,
    List<ClockReading> clocks,
    String httpFailure) {
  public CoordinatorFacts {
    certificates = List.copyOf(certificates);
    clocks = List.copyOf(clocks);
  }
}
