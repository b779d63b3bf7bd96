package io.baton.cli.doctor;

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

/** When the certificates end: this command's, the coordinators', and their authorities'. */
final class CertificateCheck {
  private static final Duration NOTICE = Duration.ofDays(30);

  /** Those that last hours are renewed by a program, as a rule with a third of their time left. */
  private static final int SHARE_OF_LIFE = 4;

  private CertificateCheck() {}

  static CheckReport of(ClusterFacts facts) {
    Map<CertificateFacts, Set<String>> holders = holders(facts);
    List<Finding> findings = new ArrayList<>();
    holders.forEach((each, who) -> judge(each, who, facts.now()).ifPresent(findings::add));
    String measured =
        holders.keySet().stream()
            .min(Comparator.comparing(CertificateFacts::until))
            .map(
                first ->
                    "%d seen; the first end is that of %s, at %s"
                        .formatted(holders.size(), first.name(), at(first.until())))
            .orElse("");
    return new CheckReport("certificates", measured, findings);
  }

  /** An authority that all trust is one certificate, and gets one finding. */
  private static Map<CertificateFacts, Set<String>> holders(ClusterFacts facts) {
    Map<CertificateFacts, Set<String>> holders = new LinkedHashMap<>();
    BiConsumer<CertificateFacts, String> add =
        (each, who) -> holders.computeIfAbsent(each, any -> new LinkedHashSet<>()).add(who);
    for (CoordinatorFacts examination : facts.examinations()) {
      examination.certificates().forEach(each -> add.accept(each, examination.id()));
    }
    for (ContactResult contact : facts.roster().contacts()) {
      contact
          .shown()
          .ifPresent(shown -> add.accept(shown.certificate(), facts.roster().about(contact)));
    }
    facts.asker().certificates().forEach(each -> add.accept(each, "this command"));
    return holders;
  }

  static boolean isValid(CertificateFacts certificate, Instant now) {
    return !now.isBefore(certificate.from()) && !now.isAfter(certificate.until());
  }

  private static Optional<Finding> judge(
      CertificateFacts certificate, Set<String> holders, Instant now) {
    String name = certificate.name();
    String which =
        "the %s %s, used by %s,"
            .formatted(
                certificate.authority() ? "authority" : "certificate",
                name,
                String.join(", ", holders));
    Duration left = Duration.between(now, certificate.until());
    if (now.isBefore(certificate.from())) {
      return Optional.of(
          Finding.warning(
              "certificate-early",
              name,
              which + " is not valid before " + at(certificate.from()),
              "run NTP on this machine, and where it was issued"));
    }
    if (left.isNegative()) {
      return Optional.of(
          Finding.warning(
              "certificate-expired",
              name,
              which + " expired at " + at(certificate.until()) + ": new connections fail",
              renewal(certificate)));
    }
    Duration share =
        Duration.between(certificate.from(), certificate.until()).dividedBy(SHARE_OF_LIFE);
    if (left.compareTo(NOTICE) < 0 && left.compareTo(share) < 0) {
      return Optional.of(
          Finding.warning(
              "certificate-ending",
              name,
              "%s ends in %s, at %s"
                  .formatted(which, TimeFormats.span(left.toMillis()), at(certificate.until())),
              renewal(certificate)));
    }
    return Optional.empty();
  }

  private static String renewal(CertificateFacts certificate) {
    return certificate.authority()
        ? "make a new authority (baton certs init --ca DIR), add it to every ca.crt, and renew all"
            + " certificates from it"
        : "baton certs issue "
            + certificate.name()
            + ", and copy its files over the old ones; nothing needs a restart";
  }

  private static Instant at(Instant moment) {
    return moment.truncatedTo(ChronoUnit.SECONDS);
  }
}
