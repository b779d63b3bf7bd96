package io.baton.cli.doctor;

import java.util.List;

/**
 * Facts about the CLI that runs the doctor.
 *
 * @param endpoints the configured endpoints
 * @param fromEnvironment whether the endpoints come from {@code BATON_ENDPOINTS}, which services
 *     also use
 * @param certificates the CLI's certificate chain and its CA, or an empty list without TLS
 */
public record ClientFacts(
    String version,
    List<String> endpoints,
    boolean fromEnvironment,
    List<CertificateFacts> certificates) {
  public ClientFacts {
    endpoints = List.copyOf(endpoints);
    certificates = List.copyOf(certificates);
  }
}
