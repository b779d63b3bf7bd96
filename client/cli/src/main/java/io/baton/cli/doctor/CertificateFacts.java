package io.baton.cli.doctor;

import java.time.Instant;
import java.util.List;

/**
 * What a certificate says.
 *
 * @param name that it proves
 * @param issuer as a distinguished name
 * @param hosts names and addresses at which it may serve
 * @param authority whether it issues others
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
