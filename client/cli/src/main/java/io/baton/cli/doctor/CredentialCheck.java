package io.baton.cli.doctor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Why this command and a coordinator do not take each other's word. */
final class CredentialCheck {
  private CredentialCheck() {}

  static CheckReport of(ClusterFacts facts) {
    ClusterRoster roster = facts.roster();
    Map<ContactFailure, List<ContactResult>> refusals = new LinkedHashMap<>();
    List<Finding> findings = new ArrayList<>();
    for (ContactResult contact : roster.contacts()) {
      if (contact.met(ContactFailure.Kind.DISTRUSTED)) {
        distrusted(facts, contact).ifPresent(findings::add);
      } else if (isRefusal(contact) || contact.met(ContactFailure.Kind.PLAINTEXT)) {
        refusals
            .computeIfAbsent(contact.obstacle().orElseThrow(), any -> new ArrayList<>())
            .add(contact);
      }
    }
    refusals.forEach((why, contacts) -> findings.add(refused(facts, why, contacts)));
    long taken = roster.contacts().stream().filter(each -> each.status().isPresent()).count();
    String measured =
        facts.asker().certificates().isEmpty()
            ? "none are shown, and none are asked for"
            : "taken at " + taken + " of " + roster.contacts().size() + " addresses";
    return new CheckReport("credentials", taken == 0 ? "" : measured, findings);
  }

  static boolean isRefusal(ContactResult contact) {
    return contact.met(ContactFailure.Kind.UNPROVEN) || contact.met(ContactFailure.Kind.DENIED);
  }

  private static Finding refused(
      ClusterFacts facts, ContactFailure why, List<ContactResult> contacts) {
    String who = contacts.stream().map(facts.roster()::who).collect(Collectors.joining(", "));
    String about = contacts.size() == 1 ? facts.roster().about(contacts.get(0)) : "";
    if (why.kind() == ContactFailure.Kind.PLAINTEXT) {
      return Finding.warning(
          "tls-missing",
          about,
          "this command speaks TLS, and is answered without it by " + who,
          "set tls.ca, tls.cert and tls.key there; for a cluster without TLS, unset"
              + " BATON_CREDENTIALS");
    }
    String text = "this command is refused by " + who + ": " + why.text();
    if (why.kind() == ContactFailure.Kind.DENIED) {
      return Finding.warning(
          "role-missing", about, text, "have an admin run: baton access grant NAME viewer");
    }
    return Finding.warning(
        "credentials-refused",
        about,
        text,
        "let BATON_CREDENTIALS name a directory with a valid certificate of the cluster's"
            + " authority (baton certs issue NAME), or with a token");
  }

  /** None where its time is to blame: that is {@link CertificateCheck}'s. */
  private static Optional<Finding> distrusted(ClusterFacts facts, ContactResult contact) {
    String who = facts.roster().who(contact);
    String about = facts.roster().about(contact);
    if (contact.shown().isEmpty()) {
      return Optional.of(
          Finding.warning(
              "tls-failed",
              about,
              "TLS fails with " + who + ": " + contact.why(),
              "see that this is its API port, and look at its log"));
    }
    CertificateFacts certificate = contact.shown().get().certificate();
    if (!CertificateCheck.isValid(certificate, facts.now())) {
      return Optional.empty();
    }
    if (!contact.shown().get().trusted()) {
      return Optional.of(
          Finding.warning(
              "certificate-untrusted",
              about,
              "%s shows a certificate of %s, an authority that is not trusted here"
                  .formatted(who, certificate.issuer()),
              "put the cluster's ca.crt into BATON_CREDENTIALS, or issue the coordinator's"
                  + " certificate from the cluster's authority"));
    }
    String host = contact.address().replaceAll("^\\[|]?:[0-9]+$", "");
    Set<String> hosts = new LinkedHashSet<>(certificate.hosts());
    hosts.add(host);
    return Optional.of(
        Finding.warning(
            "certificate-host",
            about,
            "%s shows a certificate for %s, not for %s"
                .formatted(
                    who,
                    certificate.hosts().isEmpty()
                        ? "no host"
                        : String.join(", ", certificate.hosts()),
                    host),
            "dial a host that it names, or: baton certs issue %s --host %s"
                .formatted(certificate.name(), String.join(",", hosts))));
  }
}
