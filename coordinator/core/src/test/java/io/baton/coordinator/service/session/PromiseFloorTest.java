package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.files.internal.LeaseFormulas;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a peer is told about the holder's epoch, and which of its reports end the wait. */
final class PromiseFloorTest {
  private static final String GROUP = "orders";

  /** What the adapter makes of the report of an agent that knows no floor. */
  private static final long NO_FLOOR = Long.MAX_VALUE;

  private final Scenario scenario = new Scenario();
  private long epoch;

  @BeforeEach
  void aHolderReliesOnItsPeer() {
    apply(
        "create orders ttl=5000 set.GATHER=0 on-loss=hold-if-peers-agree failover=manual",
        "open A",
        "open B",
        "join A orders a READY peer=a:7100",
        "join B orders b READY peer=b:7100",
        "started A orders",
        "peers A orders");
    epoch = Objects.requireNonNull(scenario.state().agreement(GROUP)).epoch();
  }

  @Test
  void aPeerMayPromiseToAnExpiredHolderUntilAnOperatorGivesItUp() {
    apply("expire A orders");
    assertThat(peerLists().promiseFloor()).isEqualTo(epoch);

    apply("failover orders holder-is-dead=1");

    assertThat(peerLists().promiseFloor()).isGreaterThan(epoch);
    assertThat(peerLists().afterPromises()).isTrue();
    assertThat(peerLists().acceptsClaims()).isTrue();
  }

  @Test
  void aReportFromBeforeTheOrderConfirmsNothing() {
    apply("expire A orders");
    long floorBefore = peerLists().promiseFloor();
    apply("failover orders holder-is-dead=1");

    assertThat(confirms(0)).isFalse();
    assertThat(confirms(floorBefore)).isFalse();
    assertThat(confirms(peerLists().promiseFloor())).isTrue();
  }

  @Test
  void aRestoredClusterSendsNoFloorUntilAnOperatorResumesTheGroup() {
    restore();
    assertThat(peerLists().promiseFloor()).isZero();
    apply("over - RESTORE");
    assertThat(peerLists().promiseFloor()).isZero();

    apply("resume orders");

    assertThat(peerLists().promiseFloor()).isGreaterThan(epoch);
  }

  @Test
  void aReportDuringTheWaitOfARestoreConfirmsNothing() {
    restore();
    apply("resume orders");
    assertThat(confirms(NO_FLOOR)).isFalse();

    apply("over - RESTORE");

    assertThat(confirms(NO_FLOOR)).isTrue();
  }

  @Test
  void theWaitForALastPromiseOutlastsIt() {
    assertThat(PromiseRules.PROMISE_WAIT_MILLIS)
        .isGreaterThanOrEqualTo(LeaseFormulas.PROMISE_MILLIS * 101 / 100);
  }

  private void restore() {
    apply("backup", "lose-cluster", "restore seconds=1", "open B");
    apply("join B orders b READY peer=b:7100");
  }

  private void apply(String... lines) {
    for (String line : lines) {
      assertThat(scenario.continueWith("> " + line)).doesNotContain("refused");
    }
  }

  private Member peer() {
    return Objects.requireNonNull(scenario.state().requireGroup(GROUP).member("b"));
  }

  private ToAgent.PeerLists peerLists() {
    return AssignmentBuilder.assignment(scenario.state(), peer().session(), GROUP, 0).peers();
  }

  private boolean confirms(long endedBelow) {
    return PromiseRules.confirms(scenario.state(), peer(), endedBelow);
  }
}
