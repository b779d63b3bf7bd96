package io.baton.cli.doctor;

import io.baton.health.ClockReading;
import io.baton.proto.v1.ExamineResponse;
import java.util.List;
import java.util.Optional;

/**
 * The measurements of one coordinator.
 *
 * @param version the coordinator's version, or an empty string if it reported none
 * @param examineResponse the result of its self-examination, or empty if the call failed
 * @param certificates its certificate chain and its CA
 * @param clocks its clock readings in chronological order, with some time between the first and the
 *     last
 * @param httpFailure why its HTTP port was unreachable from this machine, or an empty string if it
 *     was reachable or there is no such port
 */
public record CoordinatorFacts(
    String id,
    String version,
    Optional<ExamineResponse> examineResponse,
    Optional<ContactFailure> error,
    List<CertificateFacts> certificates,
    List<ClockReading> clocks,
    String httpFailure) {
  public CoordinatorFacts {
    certificates = List.copyOf(certificates);
    clocks = List.copyOf(clocks);
  }
}
