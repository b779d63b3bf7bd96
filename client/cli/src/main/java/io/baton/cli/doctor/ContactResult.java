package io.baton.cli.doctor;

import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.HelloResponse;
import java.util.Optional;

/**
 * The result of contacting one address.
 *
 * @param status the coordinator's local status, or empty if the call failed
 * @param presentedCertificate the server certificate that the CLI rejected, if any
 */
public record ContactResult(
    String address,
    Optional<HelloResponse> hello,
    Optional<GetStatusResponse> status,
    Optional<ContactFailure> error,
    Optional<PresentedCertificate> presentedCertificate) {
  /**
   * The certificate that a port presented.
   *
   * @param trusted whether the certificate is valid and issued by a CA that the CLI trusts
   */
  public record PresentedCertificate(CertificateFacts certificate, boolean trusted) {}

  /** Returns the id of the coordinator that responded, or an empty string if none did. */
  public String id() {
    return hello.map(HelloResponse::getCoordinatorId).orElse("");
  }

  /** Returns whether the call failed with the given kind of failure. */
  public boolean failedWith(ContactFailure.Kind kind) {
    return error.filter(failure -> failure.kind() == kind).isPresent();
  }

  /**
   * Returns the cluster id, or an empty string if no coordinator responded or its cluster is not
   * bootstrapped yet.
   */
  String clusterId() {
    return hello.map(HelloResponse::getClusterId).orElse("");
  }

  boolean isAbsent() {
    return hello.isEmpty() && error.filter(ContactFailure::indicatesNoCoordinator).isPresent();
  }

  String errorText() {
    return error.map(ContactFailure::text).orElse("");
  }
}
