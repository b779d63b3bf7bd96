package io.baton.jepsen.operations.conditions;

import static io.baton.jepsen.operations.conditions.Condition.condition;
import static io.baton.jepsen.operations.conditions.Level.DOWN;
import static io.baton.jepsen.operations.conditions.Level.WARNING;

import io.baton.tls.authority.Authority;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The conditions of certificates, tokens and accounts. Coordinators and members read their files
 * from the directories that {@code baton certs} writes, so new certificates need not be copied.
 */
final class CredentialConditions {
  private static final Duration DAY = Duration.ofDays(1);

  private CredentialConditions() {}

  static List<Condition> all() {
    return List.of(
        condition("a member's certificate about to expire")
            .given(scene -> serviceWithCertificate(scene, "shop"))
            .when(scene -> scene.cluster.issue("shop", DAY))
            .shows(WARNING, "certificate-ending", "certificate shop", "shop-1", "expires in")
            .prints("baton certs renew"),
        condition("members refused for an expired certificate")
            .given(scene -> serviceWithCertificate(scene, "blog"))
            .when(scene -> {
              scene.stop("blog-2", "blog-1");
              scene.cluster.issue("blog", Duration.ofSeconds(-1));
              List.of("blog-1", "blog-2").forEach(scene::startWithoutWaiting);
            })
            .shows(WARNING, "member-refused", "group blog", "its certificate has expired")
            .overall(DOWN, DOWN.exitCode)
            .prints("baton certs renew"),
        condition("a denied member")
            .given(scene -> {
              scene.service("crm", 2);
              scene.cluster.issue("crm", SecuredCluster.YEAR);
              scene.cluster.grantAgent("crm", "crm", "");
              scene.useCredentials("crm");
            })
            .when(scene -> scene.startWithoutWaiting("crm-3"))
            .shows(WARNING, "member-refused", "does not allow member crm-3 in group crm")
            .prints("baton access grant crm agent"),
        condition("an old token about to end")
            .given(scene -> {
              scene.cluster.grantAgent("wiki", "wiki", "*");
              scene.run(
                  "mkdir wiki; cp baton-ca/ca.crt wiki; baton access token wiki --out wiki/token");
              scene.useCredentials("wiki");
              scene.service("wiki", 2);
            })
            .when(scene -> scene.run("baton access token wiki --out new.token --keep-old 1h"))
            .shows(WARNING, "old-token", "wiki-1", "still uses an old token of account wiki")
            .advises(
                "copy the account's new token over the file \"token\"",
                scene -> scene.run("cp new.token wiki/token")),
        condition("a damaged token file")
            .given(scene -> {
              scene.cluster.grantAgent("chart", "chart", "*");
              scene.run(
                  "mkdir chart; cp baton-ca/ca.crt chart; baton access token chart --out chart/token");
              scene.useCredentials("chart");
              scene.service("chart", 2);
            })
            .when(
                scene -> scene.run("cp chart/token good.token; head -c 20 good.token >chart/token"))
            .shows(WARNING, "member-refused", "group chart", "its token is unknown")
            .advises(
                "its account's current token", scene -> scene.run("cp good.token chart/token")),
        condition("a member's certificate without its key")
            .given(scene -> serviceWithCertificate(scene, "forum"))
            .when(scene -> scene.run("cp forum/tls.crt good.crt; cp viewer/tls.crt forum"))
            .shows(WARNING, "credentials-unusable", "forum-1 of forum could not restart")
            .advises(
                "restore a matching set of files", scene -> scene.run("cp good.crt forum/tls.crt")),
        condition("a coordinator's certificate without its key")
            .when(scene ->
                scene.run("cp coordinator-n3/tls.crt good.crt; cp viewer/tls.crt coordinator-n3"))
            .shows(WARNING, "credentials-unusable", "n3 could not restart")
            .advises(
                "restore a matching set of files",
                scene -> scene.run("cp good.crt coordinator-n3/tls.crt")),
        condition("a coordinator's certificate about to expire")
            .when(scene -> scene.cluster.issue("coordinator-n3", DAY))
            .shows(WARNING, "certificate-ending", "certificate coordinator-n3", "expires in")
            .prints("baton certs renew"),
        condition("an expiring CA")
            .when(CredentialConditions::shortenCa)
            .shows(WARNING, "certificate-ending", "the CA certificate", "expires in")
            .prints("baton certs renew"));
  }

  private static void serviceWithCertificate(Scene scene, String group) throws Exception {
    scene.cluster.issue(group, SecuredCluster.YEAR);
    scene.cluster.grantAgent(group, group, "*");
    scene.useCredentials(group);
    scene.service(group, 2);
  }

  /** Puts the CA into the state that it has a day before its end, when it limits what it issues. */
  private static void shortenCa(Scene scene) throws IOException, GeneralSecurityException {
    var _ = Authority.in(scene.cluster.path("baton-ca")).extend(Instant.now().plus(DAY));
    SecuredCluster.IDS.forEach(id -> scene.run("baton certs issue coordinator-" + id));
  }
}
