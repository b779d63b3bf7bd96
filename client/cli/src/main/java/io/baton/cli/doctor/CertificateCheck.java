package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.operator.internal.TimeFormats;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Checks the validity periods of the certificates of the CLI, the coordinators and their CAs. */
final class CertificateCheck {
  private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

  /**
   * Expiry is reported only in the last quarter of a certificate's lifetime. Short-lived
   * certificates are renewed automatically, usually when a third of their lifetime remains.
   */
  private static final int LIFETIME_DIVISOR = 4;

  private CertificateCheck() {}

  static CheckReport of(ClusterFacts facts) {
    Map<CertificateFacts, Set<String>> holders = holders(facts);
    List<Problem> findings = new ArrayList<>();
    holders.forEach(
        (each, users) -> checkValidity(each, users, facts.now()).ifPresent(findings::add));
    String measured =
        holders.keySet().stream()
            .min(Comparator.comparing(CertificateFacts::until))
            .map(
                first ->
                    "%d checked; %s expires first, at %s"
                        .formatted(holders.size(), first.name(), toSeconds(first.until())))
            .orElse("");
    return new CheckReport(Area.CERTIFICATES, measured, findings);
  }

  /**
   * Maps each certificate to its users, so that a shared CA certificate produces only one finding.
   */
  private static Map<CertificateFacts, Set<String>> holders(ClusterFacts facts) {
    Map<CertificateFacts, Set<String>> holders = new LinkedHashMap<>();
    BiConsumer<CertificateFacts, String> add =
        (each, users) -> holders.computeIfAbsent(each, any -> new LinkedHashSet<>()).add(users);
    for (CoordinatorFacts examination : facts.examinations()) {
      examination.certificates().forEach(each -> add.accept(each, examination.id()));
    }
    for (ContactResult contact : facts.roster().contacts()) {
      contact
          .presentedCertificate()
          .ifPresent(shown -> add.accept(shown.certificate(), facts.roster().subjectOf(contact)));
    }
    facts.client().certificates().forEach(each -> add.accept(each, "this CLI"));
    return holders;
  }

  static boolean isValid(CertificateFacts certificate, Instant now) {
    return !now.isBefore(certificate.from()) && !now.isAfter(certificate.until());
  }

  private static Optional<Problem> checkValidity(
      CertificateFacts certificate, Set<String> holders, Instant now) {
    String name = certificate.name();
    String subject =
        "the %s %s, used by %s,"
            .formatted(
                certificate.authority() ? "CA certificate" : "certificate",
                name,
                String.join(", ", holders));
    Duration remaining = Duration.between(now, certificate.until());
    if (now.isBefore(certificate.from())) {
      return Optional.of(
          Problem.of(
              ProblemCode.CERTIFICATE_EARLY,
              name,
              subject + " is not valid before " + toSeconds(certificate.from()),
              Remedy.advice(
                  "run NTP on this machine and on the machine that issued the certificate")));
    }
    if (remaining.isNegative()) {
      return Optional.of(
          Problem.of(
              ProblemCode.CERTIFICATE_EXPIRED,
              name,
              subject + " expired at " + toSeconds(certificate.until()) + ": new connections fail",
              Remedy.advice(renewalAdvice(certificate))));
    }
    Duration warningWindow =
        Duration.between(certificate.from(), certificate.until()).dividedBy(LIFETIME_DIVISOR);
    if (remaining.compareTo(EXPIRY_WARNING_PERIOD) < 0 && remaining.compareTo(warningWindow) < 0) {
      return Optional.of(
          Problem.of(
              ProblemCode.CERTIFICATE_ENDING,
              name,
              "%s expires in %s, at %s"
                  .formatted(
                      subject,
                      TimeFormats.span(remaining.toMillis()),
                      toSeconds(certificate.until())),
              Remedy.advice(renewalAdvice(certificate))));
    }
    return Optional.empty();
  }

  private static String renewalAdvice(CertificateFacts certificate) {
    return certificate.authority()
        ? "create a new CA (baton certs init --ca DIR), add it to every ca.crt, and reissue all"
            + " certificates from it"
        : "baton certs issue "
            + certificate.name()
            + ", then copy the new files over the old ones; no restart is needed";
  }

  private static Instant toSeconds(Instant moment) {
    return moment.truncatedTo(ChronoUnit.SECONDS);
  }
}
