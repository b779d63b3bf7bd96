package io.baton.agent.internal.protocol.stream;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.SESSION;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.OfferedPeers;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when an agent concludes that its cluster was replaced, and what it does then. */
class ClusterReplacementTest {
  private static final String[] ALL = {"n1:1", "n2:1", "n3:1"};

  private final CoreScript script = new CoreScript().joined();

  @Test
  void oneStrayEndpointDuringAnOutageIsNoReasonToRestart() {
    assertThat(isReplacedAfter(30_000, "n1:1")).isFalse();
  }

  @Test
  void aForeignMajorityIsAReplacementUntilTheOwnClusterReturns() {
    assertThat(isReplacedAfter(4_000, "n1:1", "n3:1")).isFalse();
    assertThat(isReplacedAfter(10_000, "n1:1", "n3:1")).isTrue();
    script.advance(600);
    script.welcome();
    assertThat(isReplacedAfter(0)).isFalse();
  }

  @Test
  void aForeignClusterThatIsStoppedAgainLeavesOnlyAnOutage() {
    assertThat(isReplacedAfter(10_000, ALL)).isTrue();
    assertThat(isReplacedAfter(10_000)).isFalse();
  }

  @Test
  void besideALoneCoordinatorOnlyItsOwnAddressCounts() {
    ClusterReplacement replacement = new ClusterReplacement(List.of("own:1", "stray:1"));
    replacement.onOwnCluster("own:1");
    replacement.onCoordinators(List.of("advertised:1"));

    replacement.onForeignCluster("stray:1", 0);
    replacement.onForeignCluster("stray:1", 60 * NanoTimes.SECOND);
    assertThat(replacement.isEstablished()).isFalse();

    replacement.onUnreachable("stray:1");
    replacement.onForeignCluster("own:1", 61 * NanoTimes.SECOND);
    replacement.onForeignCluster("own:1", 66 * NanoTimes.SECOND);
    assertThat(replacement.isEstablished()).isTrue();
  }

  /** The TTL is so long that only the replacement can end the lease. */
  @ParameterizedTest
  @EnumSource
  void aHolderStopsWhateverItsPolicy(CoordinatorLossPolicy policy) {
    script.ttlMillis = 60_000;
    LeaseLifecycle lease = activate(policy);

    isReplacedAfter(4_500, ALL);
    assertThat(isHeld(lease)).isTrue();
    isReplacedAfter(1_500, ALL);

    assertThat(isHeld(lease)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
  }

  @ParameterizedTest
  @EnumSource(names = {"HOLD_IF_FENCED", "HOLD_IF_PEERS_AGREE"})
  void aHolderThatHasOutlastedAnOutageStopsForGood(CoordinatorLossPolicy policy) {
    LeaseLifecycle lease = activate(policy);
    isReplacedAfter(30_000, "n1:1");
    assertThat(isHeld(lease)).isTrue();

    isReplacedAfter(6_000, ALL);
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
    script.onPassiveReturns(30);
    isReplacedAfter(10_000);

    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onActive"));
  }

  /** An operator stops a cluster that was bootstrapped by mistake, and restores the old one. */
  @Test
  void aForeignClusterThatGivesWayToARestoreInTimeStopsNothing() {
    LeaseLifecycle lease = activate(CoordinatorLossPolicy.HOLD_IF_FENCED);

    isReplacedAfter(3_000, ALL);
    script.advance(20_000);

    assertThat(isHeld(lease)).isTrue();
  }

  @Test
  void aHolderThatItsOwnClusterStillExtendsKeepsWorking() {
    script.ticket = new Ticket(40, 1, 60_000);
    LeaseLifecycle lease = activate(CoordinatorLossPolicy.STOP);

    for (int i = 0; i < 40; i++) {
      isReplacedAfter(500, "n1:1", "n2:1");
      script.extensions.forEach(each -> script.core.onExtended(script.now(), each.number()));
      script.extensions.clear();
    }

    assertThat(isHeld(lease)).isTrue();
  }

  @Test
  void aLockEndsToo() {
    script.ttlMillis = 60_000;
    activate(CoordinatorLossPolicy.STOP);
    LockClaim claim =
        script.core.claim(
            script.now(), GROUP, new LockClaim.Terms("job", 1, Long.MAX_VALUE, 0, true), () -> {});
    long number = script.sent(OutboundMessage.Acquire.class).getLast().number();
    script.receive(
        new InboundMessage.ClaimState(SESSION, GROUP, number, true, 500, null, null, null));
    assertThat(claim.isValidAt(script.now().nanos())).isTrue();

    isReplacedAfter(6_000, ALL);

    assertThat(claim.isValidAt(script.now().nanos())).isFalse();
  }

  @Test
  void aPeerGivesNoMorePromises() {
    assertThat(script.asked("cluster", GROUP, "incarnation", 30).millis()).isPositive();

    isReplacedAfter(6_000, ALL);

    assertThat(script.asked("cluster", GROUP, "incarnation", 30).millis()).isZero();
  }

  @Test
  void ifTheOwnClusterReturnsTheMemberReportsItsStopAndWorksAgain() {
    activate(CoordinatorLossPolicy.HOLD_IF_FENCED);
    isReplacedAfter(6_000, ALL);
    script.onPassiveReturns(30);
    script.advance(5_000);

    script.welcome(SESSION, script.assignment(hold(30)));
    assertThat(script.lastReport().stopped()).containsExactly(new OutboundMessage.SlotEpoch(0, 30));
    script.ackLatest();

    assertThat(isHeld(script.activate(31))).isTrue();
  }

  private LeaseLifecycle activate(CoordinatorLossPolicy policy) {
    script.lossPolicy = policy;
    LeaseLifecycle lease = script.activate(30);
    if (policy == CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE) {
      OfferedPeers peers = new OfferedPeers(40, List.of(new PeerMember("b", "ib", "b:1")));
      script.peers = new InboundMessage.Peers(peers, peers, false, true, 0);
      script.receive(script.assignment(hold(30)));
    }
    script.ackLatest();
    return lease;
  }

  private boolean isHeld(LeaseLifecycle lease) {
    return lease.isHeldAt(script.now().nanos());
  }

  /** Lets the given endpoints respond for another cluster, while all others are down. */
  private boolean isReplacedAfter(long millis, String... foreign) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          Set.of(foreign).contains(script.address)
              ? new StreamCloseReason.Refused(
                  new AgentProblem(ProblemCode.WRONG_CLUSTER, "other"), "")
              : new StreamCloseReason.Broken("down"));
      script.advance(100);
      script.promiseAllBut();
    }
    return script.core.isClusterReplaced();
  }
}
