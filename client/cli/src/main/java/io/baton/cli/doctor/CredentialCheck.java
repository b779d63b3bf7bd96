package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks for TLS, authentication and authorization failures between the CLI and the coordinators.
 */
final class CredentialCheck {
  private CredentialCheck() {}

  static CheckReport of(ClusterFacts facts) {
    ClusterRoster roster = facts.roster();
    Map<ContactFailure, List<ContactResult>> refusals = new LinkedHashMap<>();
    List<Problem> findings = new ArrayList<>();
    for (ContactResult contact : roster.contacts()) {
      if (contact.failedWith(ContactFailure.Kind.DISTRUSTED)) {
        certificateFinding(facts, contact).ifPresent(findings::add);
      } else if (isRefusal(contact) || contact.failedWith(ContactFailure.Kind.PLAINTEXT)) {
        refusals
            .computeIfAbsent(contact.error().orElseThrow(), any -> new ArrayList<>())
            .add(contact);
      }
    }
    refusals.forEach(
        (failure, contacts) -> findings.add(rejectionFinding(facts, failure, contacts)));
    long accepted = roster.contacts().stream().filter(each -> each.status().isPresent()).count();
    String measured =
        facts.client().certificates().isEmpty()
            ? "none presented, none required"
            : "accepted at " + accepted + " of " + roster.contacts().size() + " addresses";
    return new CheckReport(Area.CREDENTIALS, accepted == 0 ? "" : measured, findings);
  }

  static boolean isRefusal(ContactResult contact) {
    return contact.failedWith(ContactFailure.Kind.UNPROVEN)
        || contact.failedWith(ContactFailure.Kind.DENIED);
  }

  private static Problem rejectionFinding(
      ClusterFacts facts, ContactFailure failure, List<ContactResult> contacts) {
    String target =
        contacts.stream().map(facts.roster()::describe).collect(Collectors.joining(", "));
    String about = contacts.size() == 1 ? facts.roster().subjectOf(contacts.get(0)) : "";
    if (failure.kind() == ContactFailure.Kind.PLAINTEXT) {
      return Problem.of(
          ProblemCode.TLS_FAILED,
          about,
          "this CLI uses TLS, but got a plaintext response from " + target,
          Remedy.advice(
              "set tls.ca, tls.cert and tls.key on the coordinator; for a cluster without TLS, unset"
                  + " BATON_CREDENTIALS"));
    }
    String text = "this CLI was rejected by " + target + ": " + failure.text();
    return Problem.of(
        ProblemCode.CREDENTIALS_REFUSED,
        about,
        text,
        Remedy.advice(
            failure.kind() == ContactFailure.Kind.DENIED
                ? "ask an admin to run: baton access grant NAME viewer"
                : "set BATON_CREDENTIALS to a directory with a token, or with a valid certificate"
                    + " from the cluster's CA (baton certs issue NAME)"));
  }

  /**
   * Explains why the CLI rejected a server certificate. Returns empty if the certificate is expired
   * or not yet valid, which {@link CertificateCheck} reports.
   */
  private static Optional<Problem> certificateFinding(ClusterFacts facts, ContactResult contact) {
    String target = facts.roster().describe(contact);
    String about = facts.roster().subjectOf(contact);
    if (contact.presentedCertificate().isEmpty()) {
      return Optional.of(
          Problem.of(
              ProblemCode.TLS_FAILED,
              about,
              "the TLS handshake with " + target + " failed: " + contact.errorText(),
              Remedy.advice("check that this is the coordinator's API port, and check its log")));
    }
    CertificateFacts certificate = contact.presentedCertificate().get().certificate();
    if (!CertificateCheck.isValid(certificate, facts.now())) {
      return Optional.empty();
    }
    if (!contact.presentedCertificate().get().trusted()) {
      return Optional.of(
          Problem.of(
              ProblemCode.TLS_FAILED,
              about,
              "%s presents a certificate from %s, a CA that this CLI does not trust"
                  .formatted(target, certificate.issuer()),
              Remedy.advice(
                  "copy the cluster's ca.crt into the BATON_CREDENTIALS directory, or issue the"
                      + " coordinator's certificate from the cluster's CA")));
    }
    String host = contact.address().replaceAll("^\\[|]?:[0-9]+$", "");
    Set<String> hosts = new LinkedHashSet<>(certificate.hosts());
    hosts.add(host);
    return Optional.of(
        Problem.of(
            ProblemCode.TLS_FAILED,
            about,
            "%s presents a certificate for %s, not for %s"
                .formatted(
                    target,
                    certificate.hosts().isEmpty()
                        ? "no host"
                        : String.join(", ", certificate.hosts()),
                    host),
            Remedy.advice(
                "connect to a host that the certificate lists, or run: baton certs issue %s --host %s"
                    .formatted(certificate.name(), String.join(",", hosts)))));
  }
}
