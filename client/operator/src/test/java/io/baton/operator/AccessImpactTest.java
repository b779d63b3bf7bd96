package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static io.baton.operator.SecuredCluster.account;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.AffectedClient;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Impact;
import io.baton.testing.Tier;
import io.baton.tls.Tokens;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what access changes say and do while real clients are connected. */
@Timeout(120)
@Tag(Tier.SLOW)
final class AccessImpactTest {
  private static final ChangeAccessRequest ENABLE =
      ChangeAccessRequest.newBuilder().setEnforce(true).build();

  @AutoClose private final SecuredCluster cluster;
  private final AccessAdmin access;

  AccessImpactTest(@TempDir Path directory) throws Exception {
    cluster = new SecuredCluster(directory);
    access = cluster.access;
  }

  @Test
  void enablingIsRefusedUntilAllClientsHaveAccessAndRevokingNamesWhomItStops() throws Exception {
    Path web = cluster.certificate("web");
    Agent active = cluster.join(web, "n2");
    eventually(() -> !cluster.admin.groups().leases("web").isEmpty());
    cluster.join(web, "n3");
    cluster.watch(cluster.certificate("proxy"));
    Account.Builder service = account("web", AccessRole.ACCESS_ROLE_AGENT, "web", "mail");
    access.grant(service.setCreateGroups(true).build());

    DryRunResult preview = access.preview(ENABLE);

    assertThat(preview.getAccepted()).isFalse();
    assertThat(members(preview.getImpact())).containsExactly("n2 active", "n3");
    assertThat(preview.getImpact().getMembers(0).getEffect()).contains("may not act as member n2");
    assertThat(preview.getImpact().getRemediesList())
        .containsExactly(
            "baton access grant proxy agent --groups web",
            "baton access grant web agent --groups web,mail --members '*' --create-groups");
    assertFails(ExitCode.PRECONDITION, "member n2 of group web", () -> access.setEnforced(true));
    access.grant(service.setMembers("*").build());
    assertFails(
        ExitCode.PRECONDITION, "proxy, which watches group web", () -> access.setEnforced(true));
    assertThat(access.get().getEnforced()).isFalse();

    Impact forced = access.change(ENABLE.toBuilder().setForce(true).build()).getImpact();
    assertThat(forced.getMembersList()).isEmpty();
    assertThat(forced.getClientsList())
        .extracting(AffectedClient::getName)
        .containsExactly("proxy");

    ChangeAccessRequest narrowing =
        ChangeAccessRequest.newBuilder().setGrant(service.setMembers("n2")).build();
    assertThat(access.preview(narrowing).getAccepted()).isTrue();
    assertThat(members(access.change(narrowing).getImpact())).containsExactly("n3");
    assertThat(members(access.revoke("web").getImpact())).containsExactly("n2 active");
    eventually(() -> !active.isConnected());
    assertFails(
        ExitCode.NOT_FOUND,
        "web",
        () -> access.preview(ChangeAccessRequest.newBuilder().setRevoke("web").build()));
  }

  @Test
  void theRemediesMakeTheCallerAnAdminUnlessAServiceHasItsName() throws Exception {
    Path web = cluster.certificate("web");
    cluster.join(web, "web");
    String agent = "baton access grant web agent --groups web";
    AccessAdmin asPerson = cluster.coordinator.connect(cluster.certificate("ann")).access();
    AccessAdmin asService = cluster.coordinator.connect(web).access();

    assertThat(asPerson.preview(ENABLE).getImpact().getRemediesList())
        .containsExactly("baton access grant ann admin", agent);
    assertThat(asService.preview(ENABLE).getImpact().getRemediesList()).containsExactly(agent);
  }

  @Test
  void anAdminIsToldThatAChangeLocksThemOut() {
    access.setEnforced(true);
    String admin = access.get().getAccounts(0).getName();

    DryRunResult preview =
        access.preview(ChangeAccessRequest.newBuilder().setRevoke(admin).build());

    assertThat(preview.getImpact().getClientsList())
        .extracting(AffectedClient::getName)
        .containsExactly(admin);
  }

  @Test
  void aGrantWithATokenCannotDropWhatItsSenderMayNotKnow() {
    access.grant(account("oncall", AccessRole.ACCESS_ROLE_OPERATOR, "web").build());
    access.grant(account("team-*", AccessRole.ACCESS_ROLE_VIEWER, "web").build());
    access.grant(
        account("shop", AccessRole.ACCESS_ROLE_AGENT, "web")
            .setMembers("*")
            .setCreateGroups(true)
            .build());
    List<Account> before = access.get().getAccountsList();

    assertRenewalRefused("remove its limit", account("oncall", AccessRole.ACCESS_ROLE_OPERATOR));
    assertRenewalRefused("remove its limit", account("oncall", AccessRole.ACCESS_ROLE_VIEWER));
    assertRenewalRefused("remove its limit", account("team-a", AccessRole.ACCESS_ROLE_VIEWER));
    Account.Builder shop = account("shop", AccessRole.ACCESS_ROLE_AGENT, "web");
    assertRenewalRefused("--members '*'", shop);
    assertRenewalRefused("--create-groups", shop.setMembers("*"));
    assertThat(access.get().getAccountsList()).isEqualTo(before);

    access.grant(shop.setCreateGroups(true).build());
    access.grant(account("oncall", AccessRole.ACCESS_ROLE_OPERATOR).build());
    assertThat(access.get().getAccountsList())
        .contains(account("oncall", AccessRole.ACCESS_ROLE_OPERATOR).build());
  }

  private void assertRenewalRefused(String reason, Account.Builder account) {
    Account renewal = account.setTokenHash(Tokens.hash(Tokens.create())).build();
    assertFails(ExitCode.PRECONDITION, reason, () -> access.grant(renewal));
  }

  private static List<String> members(Impact impact) {
    return impact.getMembersList().stream()
        .map(each -> each.getMember() + (each.getActive() ? " active" : ""))
        .toList();
  }
}
