package io.baton.cli.doctor;

import java.time.Instant;
import java.util.List;

/**
 * The fields of a certificate that the doctor checks.
 *
 * @param name the identity that the certificate authenticates
 * @param issuer the issuer's distinguished name
 * @param hosts the host names and IP addresses for which the certificate is valid
 * @param authority whether it is a CA certificate
 */
public record CertificateFacts(
    String name,
    String issuer,
    List<String> hosts,
    Instant from,
    Instant until,
    boolean authority) {
  public CertificateFacts {
    hosts = List.copyOf(hosts);
  }
}
