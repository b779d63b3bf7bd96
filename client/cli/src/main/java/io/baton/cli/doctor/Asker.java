package io.baton.cli.doctor;

import java.util.List;

/**
 * The command that asks.
 *
 * @param endpoints as it was given them
 * @param standing whether they are BATON_ENDPOINTS, which services go by too, and not one call's
 * @param certificates its chain, and the authority behind that; none without TLS
 */
public record Asker(
    String version, List<String> endpoints, boolean standing, List<CertificateFacts> certificates) {
  public Asker {
    endpoints = List.copyOf(endpoints);
    certificates = List.copyOf(certificates);
  }
}
