package io.baton.agent.internal.protocol.agreement;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused.Reason;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a holder whose membership ends while it works on its peer's promises, and such a peer. */
class LeaseClaimTest {
  private static final long NEW_SESSION = CoreScript.SESSION + 1;
  private static final OfferedPeers LIST =
      new OfferedPeers(40, List.of(new PeerMember("b", "ib", "b:1")));
  private static final InboundMessage.Peers AWAITED =
      new InboundMessage.Peers(OfferedPeers.NONE, OfferedPeers.NONE, true, true, 0);

  private final CoreScript script = new CoreScript();

  private LeaseLifecycle outlastCoordinators(boolean acceptsClaims) {
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.joined();
    LeaseLifecycle lease = script.activate(30);
    script.peers = new InboundMessage.Peers(LIST, LIST, false, acceptsClaims, 0);
    script.receive(script.assignment(hold(30)));
    advanceWithPromises(20_000);
    script.takeEffects();
    return lease;
  }

  /** Lets the coordinators return without the membership. */
  private LeaseLifecycle claiming() {
    LeaseLifecycle lease = outlastCoordinators(true);
    script.welcome();
    advanceWithPromises(100);
    return lease;
  }

  private void advanceWithPromises(long millis, String... unresponsive) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.advance(100);
      script.promiseAllBut(unresponsive);
    }
  }

  private void acceptClaim() {
    script.joinRevision += 100;
    script.receive(script.assignment(hold(30)));
    script.acceptJoin();
  }

  @Test
  void anAcceptedClaimResumesTheLeaseWithoutAnyCallback() {
    LeaseLifecycle lease = claiming();

    assertThat(script.lastJoin().claim().epoch()).isEqualTo(30);
    assertThat(script.lastJoin().claim().peers()).isEqualTo(LIST.peers());
    assertThat(script.lastJoin().stoppedEpoch()).isZero();
    assertThat(script.core.isOnPromises(CoreScript.GROUP)).isTrue();
    acceptClaim();
    script.advanceRenewing(30_000);

    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.core.isOnPromises(CoreScript.GROUP)).isFalse();
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("on"));
  }

  @Test
  void aHolderThatMissesTheResponseLearnsOfItsLeaseOnTheNextStream() {
    LeaseLifecycle lease = claiming();

    script.joinRevision += 100;
    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));
    advanceWithPromises(20_000);

    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.core.isJoined(CoreScript.GROUP)).isTrue();
  }

  /** The standby expired first, so an empty list is on offer. Found by the simulation. */
  @Test
  void aResumedLeaseAcknowledgesNoEmptyListWhileItRestsOnPromises() {
    claiming();

    script.peers = new InboundMessage.Peers(LIST, new OfferedPeers(50, List.of()), false, true, 0);
    script.joinRevision += 100;
    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));

    assertThat(script.lastReport().peersRevision()).isEqualTo(LIST.revision());
  }

  @Test
  void aDeferredClaimIsRepeatedWithTheLatestRevision() {
    LeaseLifecycle lease = claiming();
    OutboundMessage.Join first = script.lastJoin();

    script.revision += 5;
    script.rejectJoin(Reason.CLAIM_DEFERRED);
    advanceWithPromises(2_500);

    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.lastJoin().claim().seenRevision())
        .isGreaterThan(first.claim().seenRevision());
    assertThat(script.takeEffects()).noneMatch(line -> line.contains("problem"));
  }

  @Test
  void aRefusedClaimStopsTheHolder() {
    LeaseLifecycle lease = claiming();

    script.rejectJoin(Reason.CLAIM_REFUSED);
    assertThat(script.isValid(lease)).isFalse();
    script.onPassiveReturns(30);
    script.advance(500);

    assertThat(script.lastJoin().claim()).isNull();
    assertThat(script.lastJoin().stoppedEpoch()).isEqualTo(30);
  }

  @Test
  void aJoinThatSucceedsWithoutTheLeaseStopsTheHolder() {
    LeaseLifecycle lease = claiming();

    script.joinRevision += 100;
    script.receive(script.assignment());
    script.acceptJoin();

    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void ifNoClaimIsAcceptedTheLeaseEndsWithItsMembership() {
    LeaseLifecycle lease = outlastCoordinators(false);

    script.welcome();

    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void aClaimantTakesNoPeerListFromItsEndedMembership() {
    LeaseLifecycle lease = claiming();
    OfferedPeers other = new OfferedPeers(50, List.of(new PeerMember("c", "ic", "c:1")));

    script.peers = new InboundMessage.Peers(other, other, false, true, 0);
    script.receive(script.assignment(hold(30)));
    advanceWithPromises(3_000, "b");

    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void aLeaseThatMayHaveHadAGapIsNotClaimed() {
    claiming();
    OutboundMessage.Join before = script.lastJoin();

    script.suspendUnmeasured();
    script.welcome();
    assertThat(script.lastJoin()).isEqualTo(before);
    script.promiseAllBut();

    assertThat(script.lastJoin().joinId()).isGreaterThan(before.joinId());
  }

  @Test
  void aClaimThatIsAcceptedAfterTheStopStartsNothing() {
    claiming();
    advanceWithPromises(3_000, "b");
    script.onPassiveReturns(30);
    script.takeEffects();

    script.joinRevision += 100;
    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));
    script.advanceRenewing(2_000);

    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("onActive"));
    assertThat(script.lastReport().stopped()).containsExactly(new OutboundMessage.SlotEpoch(0, 30));
  }

  @Test
  void aClaimantCanResign() {
    LeaseLifecycle lease = claiming();

    script.core.resign(script.now(), CoreScript.GROUP, false, "");

    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void aPeerSaysThatItIsPromisingWhenItJoins() {
    script.joined();
    assertThat(script.lastJoin().promising()).isFalse();

    script.asked("cluster", CoreScript.GROUP, "incarnation", 30);
    script.welcome(NEW_SESSION);
    script.advance(100);

    assertThat(script.lastJoin().promising()).isTrue();
  }

  @Test
  void aPeerRenewsAtOnceAfterTheExpiryAndReportsTheEndOfItsPromises() {
    script.joined();
    script.ackLatest();
    script.asked("cluster", CoreScript.GROUP, "incarnation", 30);
    long before = script.lastKeepAlive();

    script.peers = AWAITED;
    script.receive(script.assignment());
    assertThat(script.lastKeepAlive()).isGreaterThan(before);
    assertThat(script.lastReport().promisesEndedBelow()).isZero();
    script.advanceRenewing(7_000);

    assertThat(script.lastReport().promisesEndedBelow()).isPositive();
  }
}
