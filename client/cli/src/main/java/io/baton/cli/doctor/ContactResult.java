package io.baton.cli.doctor;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import java.util.Optional;

/**
 * What came of asking at one address.
 *
 * @param status the local one; empty where there is an obstacle
 * @param shown the certificate that this command did not accept
 */
public record ContactResult(
    String address,
    Optional<HelloResponse> hello,
    Optional<GetStatusResponse> status,
    Optional<ContactFailure> obstacle,
    Optional<Shown> shown) {
  /**
   * A port's certificate.
   *
   * @param trusted whether it is valid, and of an authority that is trusted here
   */
  public record Shown(CertificateFacts certificate, boolean trusted) {}

  /** Of the coordinator that answered; empty: none did. */
  public String id() {
    return hello.map(HelloResponse::getCoordinatorId).orElse("");
  }

  /** Whether that stood in the way. */
  public boolean met(ContactFailure.Kind kind) {
    return obstacle.filter(met -> met.kind() == kind).isPresent();
  }

  /** Empty where none answered, and before its cluster is founded. */
  String clusterId() {
    return hello.map(HelloResponse::getClusterId).orElse("");
  }

  boolean isAbsent() {
    return hello.isEmpty() && obstacle.filter(ContactFailure::isAbsence).isPresent();
  }

  String why() {
    return obstacle.map(ContactFailure::text).orElse("");
  }
}
