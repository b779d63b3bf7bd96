package io.baton.cli.doctor;

import java.util.List;

/**
 * The command that asks.
 *
 * @param endpoints as it was given them
 * @param standing whether they are BATON_ENDPOINTS, which services go by too, and not one call's
 * @param certificates its chain, and the authority behind that; none without TLS
 */
public record ClientFacts(
    String version, List<String> endpoints, boolean standing, List<CertificateFacts> certificates) {
  public ClientFacts {
    endpoints = List.copyOf(endpoints);
    certificates = List.copyOf(certificates);
  }
}
