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
public record Contact(
    String address,
    Optional<HelloResponse> hello,
    Optional<GetStatusResponse> status,
    Optional<Obstacle> obstacle,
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
  public boolean met(Obstacle.Kind kind) {
    return obstacle.filter(met -> met.kind() == kind).isPresent();
  }

  /** Empty where none answered, and before its cluster is founded. */
  String clusterId() {
    return hello.map(HelloResponse::getClusterId).orElse("");
  }

  boolean isAbsent() {
    return hello.isEmpty() && obstacle.filter(Obstacle::isAbsence).isPresent();
  }

  String why() {
    return obstacle.map(Obstacle::text).orElse("");
  }
}
