package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.Account;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Enables access control and renews a token through the CLI, while a service is running. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class AccessChangesIT {

  @Test
  void aForcedGrantDropsAnOptionAndReplacesTheToken(Testbed testbed) throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    service.baton("access grant shop agent --groups web --members '*' --create-groups");

    service.baton("access grant shop agent --groups web --token t --force");

    Account shop = service.access.get().getAccounts(1);
    assertThat(shop.getMembers()).isEmpty();
    assertThat(shop.getCreateGroups()).isFalse();
    assertThat(testbed.directory().resolve("t")).isNotEmptyFile();
  }

  @Test
  void aNewClusterIsClosedAndAnOpenOneWarnsUntilTheProposedGrantsHaveRun(Testbed testbed)
      throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    testbed.shell().run("baton certs issue web-1; baton certs issue ann");
    OperatorShell asService = testbed.shell().with(Credentials.VARIABLE, "web-1");
    OperatorShell asPerson = testbed.shell().with(Credentials.VARIABLE, "ann");
    String delete = "! baton group delete web --yes --timeout 1m";
    assertThat(asService.run(delete)).contains("web-1 has no role");

    service.access.setEnforced(false);
    service.startActive(ClusterPlan.of(1).home(), "web-1", "web-1");
    assertThat(asPerson.run("! baton status --check --timeout 1m"))
        .contains("WARNING", "baton access propose");
    asPerson.run(
        Manual.commands(
            "operations/security.md", "Enabling access control on an existing cluster"));

    assertThat(asPerson.run("baton status --timeout 1m")).doesNotContain("access control");
    assertThat(asService.run(delete)).contains("has the role agent");
    service.assertNeverInterrupted();
  }

  @Test
  void aServiceSurvivesEnablingAccessControlAndRenewingItsToken(Testbed testbed) throws Exception {
    SecuredService service = new SecuredService(testbed, ClusterPlan.of(1));
    service.access.setEnforced(false);
    Path credentials = service.tokenDirectory("web");
    service.baton("access grant web agent --groups web --token web/token");
    service.startActive(ClusterPlan.of(1).home(), "host-2", "web");

    String refusal = service.run("access enable", ExitCode.PRECONDITION);
    assertThat(refusal).containsPattern("web +host-2 +active").contains("--force");
    service.baton(refusal.replaceFirst("(?s).*baton (access grant [^\\n]*).*", "$1"));
    service.baton("access enable");

    assertThat(
            service.run("access grant web agent --groups web --token next", ExitCode.PRECONDITION))
        .contains("--members '*'", "baton access token");
    assertThat(service.baton("access token web --out next"))
        .contains("The old token is valid until", "host-2");
    assertThat(service.baton("access list")).contains("OLD TOKENS END");
    assertThat(service.baton("status")).contains("member host-2 of group web", "old token");

    PrivateFile.write(
        credentials.resolve("token"), Files.readString(testbed.directory().resolve("next")));
    await().atMost(SecuredService.TIMEOUT).until(() -> service.oldTokenUsers().isEmpty());
    assertThat(service.baton("access token web --end-old")).doesNotContain("host-2");

    assertThat(service.baton("access revoke web --dry-run -o json"))
        .contains("\"dryRun\": true", "\"accepted\": true", "\"member\": \"host-2\"");
    service.assertNeverInterrupted();
    assertThat(service.baton("access revoke web"))
        .containsPattern("web +host-2 +active +loses access");
  }
}
