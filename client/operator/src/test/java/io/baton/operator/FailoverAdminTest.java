package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.RevokeRequest;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag(Tier.SLOW)
final class FailoverAdminTest {
  private static final GroupSpec DEFAULTS = GroupSpec.getDefaultInstance();
  private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final FailoverAdmin failovers = operator.failovers();

  @Test
  void explainNamesTheHolderAndTheCandidates() {
    startTwoMembers(DEFAULTS);

    ExplainResponse explanation = failovers.explain("pay");

    assertThat(explanation.getHolder()).isEqualTo("pay-1");
    assertThat(explanation.getCandidatesList()).extracting(Candidate::getMember).contains("pay-2");
  }

  @Test
  void failoverGrantsASlotThatWaitsForAnOperator() {
    Agent first =
        startTwoMembers(
            policy(FailoverPolicy.newBuilder().setKind(FailoverKind.FAILOVER_KIND_MANUAL)));
    assertFails(ExitCode.PRECONDITION, "pay-1 is active", () -> failovers.failover("pay", ""));
    first.group().unhealthy("");
    eventually(() -> operator.groups().get("pay").getMembersReady() == 1);

    failovers.failover("pay", "pay-2");

    awaitHolder("pay-2");
  }

  @Test
  void revokeEndsTheLeaseOfTheExpectedHolder() {
    startTwoMembers(DEFAULTS);
    assertFails(
        ExitCode.PRECONDITION,
        "pay-2",
        () ->
            failovers.revoke(RevokeRequest.newBuilder().setGroup("pay").setFrom("pay-2").build()));

    assertThat(failovers.revoke("pay").getFrom()).isEqualTo("pay-1");

    awaitHolder("pay-2");
  }

  @Test
  void aFreeSlotCannotBeRevokedOrFailedOverWithoutACandidate() {
    operator.groups().create("pay", DEFAULTS);

    assertFails(ExitCode.PRECONDITION, "pay", () -> failovers.revoke("pay"));
    assertFails(ExitCode.PRECONDITION, "candidate", () -> failovers.failover("pay", ""));
  }

  @Test
  void aGroupAndTheClusterArePausedSeparately() {
    operator.groups().create("pay", DEFAULTS);
    failovers.pause("pay");
    failovers.pause("");
    assertThat(operator.status().hasPaused()).isTrue();

    failovers.resume("");
    assertThat(operator.status().hasPaused()).isFalse();
    assertThat(operator.groups().get("pay").hasPaused()).isTrue();

    failovers.resume("pay");
    assertThat(operator.groups().get("pay").hasPaused()).isFalse();
  }

  @Test
  void aPauseIsLimitedToThirtyDays() {
    PauseRequest request =
        PauseRequest.newBuilder().setMillis(Duration.ofDays(31).toMillis()).build();

    assertFails(ExitCode.USAGE, "millis", () -> failovers.pause(request));
  }

  @Test
  void acknowledgeResetsTheFlapBudget() {
    Agent first =
        startTwoMembers(policy(FailoverPolicy.newBuilder().setFlapBudget(1).setCoolDownMillis(0)));
    first.group().unhealthy("");
    awaitHolder("pay-2");
    first.group().ready();
    eventually(() -> operator.groups().get("pay").getMembersReady() == 2);
    cluster.member("pay-2").group("pay").fail("broken");
    eventually(() -> operator.groups().get("pay").getFlappingSinceRevision() != 0);

    failovers.acknowledge("pay");

    assertThat(operator.groups().get("pay").getFlappingSinceRevision()).isZero();
  }

  @Test
  void anUnknownGroupIsNotFound() {
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.explain("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.failover("pay", ""));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.revoke("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.pause("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.resume("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> failovers.acknowledge("pay"));
  }

  @Test
  void plannedHandoversReturnTheResponseOfTheCluster() {
    startTwoMembers(DEFAULTS);

    Switchover switchover = operator.switchover("pay", "pay-2");
    assertThat(switchover.response().getFrom()).isEqualTo("pay-1");
    assertThat(switchover.await(Duration.ofSeconds(30)).active()).isEqualTo("pay-2");

    Drain drain = operator.drain("pay", "pay-2");
    assertThat(drain.response().getRevision()).isGreaterThan(switchover.response().getRevision());
    awaitHolder("pay-1");
  }

  @Test
  void aSwitchoverCanBeAwaitedWithoutATimeLimit() {
    CompletableFuture<Void> finished = startTask(startTwoMembers(DEFAULTS));

    Switchover.Result result =
        operator
            .switchover("pay", "pay-2")
            .awaitWhileHolderFinishes(
                FOREVER,
                step -> {
                  if (step.toString().contains("still finishing")) {
                    finished.complete(null);
                  }
                });

    assertThat(result.active()).isEqualTo("pay-2");
  }

  @Test
  void aDrainCanBeAwaitedWithAnyTimeout() {
    CompletableFuture<Void> finished = startTask(startTwoMembers(DEFAULTS));
    Drain drain = operator.drain("pay", "pay-1");

    drain.awaitWhileLeasesLeave(FOREVER, line -> finished.complete(null));
    drain.await(FOREVER.negated());

    awaitHolder("pay-2");
  }

  @Test
  void theStatusHasAllGroupsEvenIfOneResponseDoesNot() {
    for (int i = 0; i < 1_001; i++) {
      operator.groups().create("group-" + i, DEFAULTS);
    }

    assertThat(operator.status().getGroupsCount()).isEqualTo(1_001);
    assertThat(operator.localStatus().getGroupsCount()).isEqualTo(1_001);
  }

  /** Starts a task that delays a planned handover until the returned future is completed. */
  private static CompletableFuture<Void> startTask(Agent active) {
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> finished = new CompletableFuture<>();
    Thread task =
        new Thread(() -> {
          boolean _ =
              active
                  .group("pay")
                  .runIfActive(lease -> {
                    started.complete(null);
                    finished.join();
                  });
        });
    task.setDaemon(true);
    task.start();
    eventually(started::isDone);
    return finished;
  }

  /** Creates the group "pay" with two members, and returns the active one, "pay-1". */
  private Agent startTwoMembers(GroupSpec spec) {
    operator.groups().create("pay", spec);
    Agent first = cluster.join("pay", "pay-1");
    awaitHolder("pay-1");
    cluster.join("pay", "pay-2");
    return first;
  }

  private void awaitHolder(String member) {
    eventually(() -> cluster.member(member).group().lease().isPresent());
  }

  private static GroupSpec policy(FailoverPolicy.Builder policy) {
    return GroupSpec.newBuilder().setFailover(policy).build();
  }
}
