package io.baton.metrics;

import io.baton.tls.Credentials;

/** When a process will have no certificate that others trust. */
public final class CertificateExpiryGauge {
  private CertificateExpiryGauge() {}

  /** Of the one that is in use when it is read; nothing where the process has none. */
  public static void describe(Credentials credentials, MeterGroup meters) {
    if (credentials.canServe()) {
      meters.gauge(
          "baton_certificate_end_timestamp_seconds",
          "When the certificate of this process ends, or one of its chain.",
          () ->
              credentials.keys().chain().stream()
                  .mapToDouble(one -> one.getNotAfter().toInstant().getEpochSecond())
                  .min()
                  .orElse(Double.NaN));
    }
  }
}
