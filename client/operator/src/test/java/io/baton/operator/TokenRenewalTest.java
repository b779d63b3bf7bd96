package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static io.baton.operator.SecuredCluster.account;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.watch.GroupWatch;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AccessRole;
import io.baton.proto.v1.Account;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.GetAccessResponse;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.Lease;
import io.baton.testing.Tier;
import io.baton.tls.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renews the token of a real member and a real watch. */
@Timeout(120)
@Tag(Tier.SLOW)
final class TokenRenewalTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Account SHOP =
      account("shop", AccessRole.ACCESS_ROLE_AGENT, "web")
          .setMembers("*")
          .setCreateGroups(true)
          .build();

  @AutoClose private final SecuredCluster cluster;
  private final AccessAdmin access;
  private final Path client;
  private final Path tokenFile;

  TokenRenewalTest(@TempDir Path directory) throws Exception {
    cluster = new SecuredCluster(directory);
    access = cluster.access;
    client = cluster.tokenDirectory();
    tokenFile = client.resolve("token");
    access.grant(SHOP);
    access.issueToken("shop", HOUR, tokenFile);
    access.setEnforced(true);
  }

  @Test
  void clientsAreReportedUntilTheirFileIsReplacedAndTheMemberKeepsItsLease() throws Exception {
    Agent member = cluster.join(client, "n2");
    GroupWatch watch = cluster.watch(client);
    eventually(() -> leases().stream().anyMatch(Lease::getStarted));
    long epoch = leases().get(0).getEpoch();
    Path delivery = client.resolve("next");

    access.issueToken("shop", HOUR, delivery);
    ChangeAccessResponse second = access.issueToken("shop", HOUR, delivery);

    assertThat(second.getOldTokensList()).hasSize(2);
    assertThat(second.getImpact().getMembersList())
        .singleElement()
        .asString()
        .contains("n2", "needs the new token");
    assertThat(shop().toBuilder().clearTokenHash().clearOldTokens().build()).isEqualTo(SHOP);
    assertThat(oldTokenProblems())
        .extracting(Problem::subject)
        .containsExactlyInAnyOrder("n2", "shop@127.0.0.1");

    PrivateFile.write(tokenFile, Files.readString(delivery));
    eventually(() -> oldTokenProblems().isEmpty());

    assertThat(access.endOldTokens("shop").getImpact()).isEqualTo(Impact.getDefaultInstance());
    eventually(() -> member.isConnected() && watch.isConnected());
    assertThat(leases()).extracting(Lease::getEpoch).containsExactly(epoch);
    assertThat(cluster.admin.history().list("web"))
        .filteredOn(event -> event.getType().equals("LEASE_ENDED"))
        .isEmpty();
  }

  @Test
  void theLeaderEndsAnOldTokenOnOpenStreams() {
    Agent member = cluster.join(client, "n2");

    access.issueToken("shop", Duration.ofMillis(300), client.resolve("undelivered"));

    eventually(() -> shop().getOldTokensCount() == 0);
    eventually(() -> !member.isConnected());
  }

  @Test
  void theOldTokenSurvivesALostResponseAndAFailureToStoreTheNewOne() throws Exception {
    String old = Files.readString(tokenFile);
    AccessAdmin losingResponses =
        new AccessAdmin() {
          @Override
          public GetAccessResponse get() {
            return access.get();
          }

          @Override
          public ChangeAccessResponse change(ChangeAccessRequest request) {
            access.change(request);
            throw new CommandFailure(ExitCode.OUTCOME_OPEN, "timed out");
          }

          @Override
          public DryRunResult preview(ChangeAccessRequest request) {
            return access.preview(request);
          }
        };

    assertFails(
        ExitCode.OUTCOME_OPEN,
        "previous token still works",
        () -> losingResponses.issueToken("shop", Duration.ZERO, tokenFile));
    assertThatThrownBy(() ->
            access.issueToken(
                "shop",
                Duration.ZERO,
                token -> {
                  throw new IllegalStateException("the vault is sealed");
                }))
        .hasMessageContaining("sealed");
    assertFails(
        ExitCode.FAILED,
        "cannot write",
        () -> access.issueToken("shop", Duration.ZERO, tokenFile.resolve("below")));

    assertThat(tokenFile).hasContent(old);
    Operator withOldToken = cluster.coordinator.connect(client);
    assertThat(withOldToken.cluster().hello().getCoordinatorId()).isEqualTo("n1");

    assertThat(access.issueToken("shop", Duration.ZERO, client.resolve("next")).getOldTokensList())
        .isEmpty();
    assertFails(ExitCode.PERMISSION, "revoked", () -> withOldToken.cluster().hello());
  }

  private Account shop() {
    return access.get().getAccountsList().stream()
        .filter(each -> each.getName().equals("shop"))
        .findAny()
        .orElseThrow();
  }

  private List<Lease> leases() {
    return cluster.admin.groups().leases("web");
  }

  private List<Problem> oldTokenProblems() {
    return Problems.of(ProblemFacts.of(cluster.admin.status(), List.of())).all().stream()
        .filter(problem -> problem.code() == ProblemCode.OLD_TOKEN)
        .toList();
  }
}
