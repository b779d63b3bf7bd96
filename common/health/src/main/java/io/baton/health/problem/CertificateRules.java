package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.health.TimeText;
import io.baton.proto.v1.CertificateValidity;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.MemberCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The problems with the validity of the certificates of coordinators, CAs and members. */
public final class CertificateRules {

  /** Tools that renew automatically issue certificates for 90 days or less. */
  private static final long MAX_AUTOMATIC_LIFETIME_MILLIS = Duration.ofDays(100).toMillis();

  private static final String INSTALL =
      ", then run baton install with each new bundle, or copy the new files over the old ones; no restart is needed";

  private CertificateRules() {}

  /**
   * Finds one problem per code, group and name, although several certificates may have that name.
   */
  static void check(ProblemFacts facts, Consumer<Problem> found) {
    Map<CertificateValidity, List<String>> holders = new LinkedHashMap<>();
    for (CoordinatorCondition condition : facts.status().getConditionsList()) {
      for (CertificateValidity certificate : condition.getCertificatesList()) {
        holders
            .computeIfAbsent(certificate, any -> new ArrayList<>())
            .add(condition.getCoordinatorId());
      }
    }
    Map<Problem.Key, Problem> distinct = new LinkedHashMap<>();
    Consumer<Problem> add =
        problem ->
            distinct.merge(
                problem.key(),
                problem,
                (first, next) -> next.severity().compareTo(first.severity()) > 0 ? next : first);
    holders.forEach((certificate, ids) ->
        check(certificate, String.join(", ", ids), facts.nowMillis()).ifPresent(add));
    for (MemberCertificate used : facts.status().getMemberCertificatesList()) {
      check(used.getCertificate(), users(used), facts.nowMillis())
          .ifPresent(problem -> addForGroups(used, problem, add));
    }
    distinct.values().forEach(found);
  }

  /** Returns the problem of one certificate, whoever has seen it. */
  public static Optional<Problem> check(
      CertificateValidity certificate, String users, long nowMillis) {
    String name = certificate.getName();
    String subject =
        "the %s %s, used by %s,"
            .formatted(certificate.getAuthority() ? "CA certificate" : "certificate", name, users);
    long end = certificate.getNotAfterMillis();
    if (nowMillis < certificate.getNotBeforeMillis()) {
      return Optional.of(
          Problem.of(
              ProblemCode.CERTIFICATE_EARLY,
              name,
              subject
                  + " is not valid before "
                  + Instant.ofEpochMilli(certificate.getNotBeforeMillis()),
              Remedy.advice(
                  "run NTP on this machine and on the machine that issued the certificate")));
    } else if (nowMillis > end) {
      return Optional.of(
          Problem.of(
                  ProblemCode.CERTIFICATE_EXPIRED,
                  name,
                  subject + " expired at " + Instant.ofEpochMilli(end) + ": new connections fail",
                  renewal(certificate))
              .since(end));
    } else if (nowMillis > certificate.getRenewByMillis()) {
      return Optional.of(
          Problem.of(
              ProblemCode.CERTIFICATE_ENDING,
              name,
              "%s expires in %s, at %s"
                  .formatted(subject, TimeText.span(end - nowMillis), Instant.ofEpochMilli(end)),
              renewal(certificate)));
    }
    return Optional.empty();
  }

  private static Remedy renewal(CertificateValidity certificate) {
    return certificate.getAuthority()
        ? new Remedy("renew the CA and its certificates" + INSTALL, "baton certs renew")
        : renewal(certificate.getName());
  }

  static Remedy renewal(String name) {
    return new Remedy(
        "renew the certificate" + INSTALL, "baton certs renew " + Remedy.argument(name, "NAME"));
  }

  private static String users(MemberCertificate used) {
    return used.getMembersCount() == 0
        ? "a connected agent"
        : AmountText.abbreviate(used.getMembersList());
  }

  private static void addForGroups(MemberCertificate used, Problem problem, Consumer<Problem> add) {
    for (String group : used.getGroupsList()) {
      add.accept(inGroup(used, problem, group, "; its members in group " + group));
    }
    if (used.getGroupsOmitted() > 0) {
      add.accept(
          inGroup(
              used,
              problem,
              "",
              "; its members in " + (used.getGroupsCount() + used.getGroupsOmitted()) + " groups"));
    } else if (used.getGroupsCount() == 0) {
      add.accept(inGroup(used, problem, "", "; its users"));
    }
  }

  private static Problem inGroup(
      MemberCertificate used, Problem problem, String group, String victims) {
    String text = problem.text() + victims + " stop at their first reconnection after the expiry";
    if (used.getShowsRenewal()) {
      return new Problem(
          problem.code(),
          problem.severity(),
          group,
          problem.subject(),
          problem.sinceMillis(),
          text,
          problem.remedy());
    }
    return new Problem(
        problem.code(),
        mayHaveBeenRenewed(used) ? Severity.NOTE : problem.severity(),
        group,
        problem.subject(),
        problem.sinceMillis(),
        text + ", unless it was replaced after they connected, which their agents do not report",
        new Remedy(
            problem.remedy().advice()
                + ", but such an agent shows them only after a restart or baton coordinator transfer",
            problem.remedy().command()));
  }

  /**
   * A short-lived certificate that was fresh when it was last seen has probably been renewed since.
   */
  private static boolean mayHaveBeenRenewed(MemberCertificate used) {
    CertificateValidity certificate = used.getCertificate();
    return used.getConfirmedMillis() <= certificate.getRenewByMillis()
        && certificate.getNotAfterMillis() - certificate.getNotBeforeMillis()
            <= MAX_AUTOMATIC_LIFETIME_MILLIS;
  }
}
