package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.CertificateRules;
import io.baton.health.problem.Problem;
import io.baton.proto.v1.CertificateValidity;
import io.baton.tls.ValidityPeriod;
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
  private CertificateCheck() {}

  static CheckReport of(ClusterFacts facts) {
    Map<CertificateFacts, Set<String>> holders = holders(facts);
    List<Problem> findings = new ArrayList<>();
    holders.forEach(
        (each, users) -> checkValidity(each, users, facts.now()).ifPresent(findings::add));
    String measured =
        holders.keySet().stream()
            .min(Comparator.comparing(CertificateFacts::until))
            .map(first ->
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
    CertificateValidity validity =
        CertificateValidity.newBuilder()
            .setName(certificate.name())
            .setAuthority(certificate.authority())
            .setNotBeforeMillis(certificate.from().toEpochMilli())
            .setNotAfterMillis(certificate.until().toEpochMilli())
            .setRenewByMillis(
                new ValidityPeriod(certificate.from(), certificate.until())
                    .renewBy()
                    .toEpochMilli())
            .build();
    return CertificateRules.check(validity, String.join(", ", holders), now.toEpochMilli());
  }

  private static Instant toSeconds(Instant moment) {
    return moment.truncatedTo(ChronoUnit.SECONDS);
  }
}
