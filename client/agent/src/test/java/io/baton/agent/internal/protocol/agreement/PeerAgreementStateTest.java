package io.baton.agent.internal.protocol.agreement;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the active member of a group with the hold-if-peers-agree policy.
 *
 * <p>With a TTL of 10 s, the deadline is 8.9 s after the last acknowledged message was sent, and
 * the member starts to request promises after 3.9 s. It relies on each promise for 1.73 s.
 */
class PeerAgreementStateTest {
  private static final long DEADLINE_MILLIS = 8_900;
  private static final long PROMISE_MILLIS = 1_730;
  private static final PeerMember B = new PeerMember("b", "ib", "b:1");
  private static final PeerMember C = new PeerMember("c", "ic", "c:1");

  private final CoreScript script = new CoreScript();
  private LeaseLifecycle lease;

  @BeforeEach
  void active() {
    script.lossPolicy = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.joined();
    lease = script.activate(30);
  }

  private static OfferedPeers list(long revision, PeerMember... peers) {
    return new OfferedPeers(revision, List.of(peers));
  }

  private void receivePeerLists(OfferedPeers acknowledged, OfferedPeers offered) {
    script.peers = new InboundMessage.Peers(acknowledged, offered, false, false, 0);
    script.welcome(CoreScript.SESSION, script.assignment(hold(30)));
    script.takeEffects();
  }

  private void relyOn(PeerMember... peers) {
    receivePeerLists(OfferedPeers.NONE, list(40, peers));
    receivePeerLists(list(40, peers), list(40, peers));
  }

  /**
   * Advances the clock while all peers, except for the given ones, respond to each request with a
   * promise.
   */
  private void advanceWithPromises(long millis, String... unresponsive) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.advance(100);
      script.promiseAllBut(unresponsive);
    }
  }

  @Test
  void requestsNoPromisesWhileCoordinatorsConfirmTheLease() {
    relyOn(B, C);

    for (int i = 0; i < 20; i++) {
      script.advance(2_000);
      script.ackLatest();
    }

    assertThat(script.asked).isEmpty();
  }

  @Test
  void theLeaseStaysValidWhileAllPeersPromise() {
    relyOn(B, C);

    advanceWithPromises(60_000);

    assertThat(script.isValid(lease)).isTrue();
    assertThat(script.takeEffects())
        .contains("ask b under 30", "ask c under 30")
        .noneMatch(l -> l.startsWith("on"));
  }

  @Test
  void theLeaseEndsIfOnePeerDoesNotPromise() {
    relyOn(B, C);

    advanceWithPromises(DEADLINE_MILLIS - 100, "c");
    assertThat(script.isValid(lease)).isTrue();
    advanceWithPromises(200, "c");

    assertThat(script.isValid(lease)).isFalse();
    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void aPromiseCountsFromWhenItWasRequested() {
    relyOn(B);
    advanceWithPromises(20_000);
    script.asked.clear();
    script.advance(500);
    assertThat(script.asked).isNotEmpty();

    script.advanceWithoutTick(PROMISE_MILLIS - 1);
    script.promiseAllBut();
    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void requestsNoPromisesUntilTheClusterConfirmsThePeerList() {
    receivePeerLists(OfferedPeers.NONE, list(40, B));
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);

    advanceWithPromises(DEADLINE_MILLIS + 100);

    assertThat(script.takeEffects())
        .noneMatch(l -> l.startsWith("ask"))
        .contains("onPassive 30 DEADLINE");
  }

  @Test
  void anEmptyPeerListDoesNotExtendTheLease() {
    receivePeerLists(list(41), list(41));

    advanceWithPromises(DEADLINE_MILLIS + 100);

    assertThat(script.isValid(lease)).isFalse();
  }

  /**
   * If the list were acknowledged earlier, a peer on the new list could be granted the lease
   * immediately. Found by the simulation with {@code --every-mode}, seed 1795363624305014.
   */
  @Test
  void aNewListIsAcknowledgedOnceAllItsPeersHavePromisedForTheReliedOnPeriod() {
    relyOn(B);
    advanceWithPromises(10_000);

    receivePeerLists(list(40, B), list(50, B, C));
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    advanceWithPromises(500, "c");
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    advanceWithPromises(600);

    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
  }

  @Test
  void aNewListIsNotAcknowledgedWhileStoppingWorkReliesOnPromises() {
    relyOn(B);
    advanceWithPromises(10_000);
    receivePeerLists(list(40, B), list(50, B, C));

    script.core.fail(script.now(), CoreScript.GROUP, "crashed");
    script.ackLatest();

    assertThat(lease.remainingToStopAt(script.now().nanos())).isPositive();
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
  }

  /** Once the empty list is acknowledged, the cluster may grant the lease to any member. */
  @Test
  void stopsRelyingOnPeersOnceAnEmptyListIsOffered() {
    relyOn(B);
    receivePeerLists(list(40, B), list(50));
    assertThat(script.lastReport().peersRevision()).isEqualTo(50);

    advanceWithPromises(DEADLINE_MILLIS + 100);

    assertThat(script.takeEffects()).noneMatch(l -> l.startsWith("ask"));
    assertThat(script.isValid(lease)).isFalse();
  }

  @Test
  void anEmptyListIsAcknowledgedOnceTheLeaseNoLongerDependsOnPromises() {
    relyOn(B);
    advanceWithPromises(10_000);

    receivePeerLists(list(40, B), list(50));
    advanceWithPromises(1_000);
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    script.ackLatest();

    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
  }

  @Test
  void aLateStopIsReportedUntilTheClusterRecordsIt() {
    script.receive(script.assignment(CoreScript.stop(30)));
    script.peers = new InboundMessage.Peers(OfferedPeers.NONE, OfferedPeers.NONE, true, false, 0);
    script.receive(script.assignment());
    assertThat(script.lastReport().stoppedEpoch()).isZero();

    script.onPassiveReturns(30);
    assertThat(script.lastReport().stoppedEpoch()).isEqualTo(30);
    int reportsBefore = script.sent(OutboundMessage.Report.class).size();
    script.advance(2_000);

    assertThat(script.sent(OutboundMessage.Report.class)).hasSizeGreaterThan(reportsBefore);
    assertThat(script.lastReport().stoppedEpoch()).isEqualTo(30);
  }

  /** Found by the simulation with {@code --every-mode}, seed 1795366330435518. */
  @Test
  void promisesForOneLeaseDoNotExtendTheNext() {
    relyOn(B);
    advanceWithPromises(DEADLINE_MILLIS - 400);
    script.peers = InboundMessage.Peers.NONE;
    script.welcome(CoreScript.SESSION, script.assignment(CoreScript.stop(30)));
    script.onPassiveReturns(30);

    LeaseLifecycle next = script.activate(31);
    assertThat(script.isValid(next)).isTrue();
    script.advance(400);

    assertThat(script.isValid(next)).isFalse();
  }

  /** Found by the simulation with {@code --every-mode}, seed 1795366560972649. */
  @Test
  void promisesForOneLeaseDoNotExtendTheNextEvenWithTheSamePeers() {
    relyOn(B);
    advanceWithPromises(DEADLINE_MILLIS - 700);
    script.peers = InboundMessage.Peers.NONE;
    script.welcome(CoreScript.SESSION, script.assignment(CoreScript.stop(30)));
    script.onPassiveReturns(30);
    LeaseLifecycle next = script.activate(31);

    script.peers = new InboundMessage.Peers(list(60, B), list(60, B), false, false, 0);
    script.welcome(CoreScript.SESSION, script.assignment(hold(31)));
    script.advance(400);
    assertThat(script.asked).isNotEmpty();
    for (long number : List.copyOf(script.asked.keySet())) {
      script.core.onPromiseResponse(
          script.now(), CoreScript.GROUP, number, PromiseResponse.refused("no"));
    }
    script.advance(400);

    assertThat(script.isValid(next)).isFalse();
  }

  @Test
  void requestsPromisesFromTheOldListUntilTheClusterConfirmsTheNewOne() {
    relyOn(B);

    receivePeerLists(list(40, B), list(50, C));
    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
    advanceWithPromises(5_000);
    assertThat(script.takeEffects()).contains("ask b under 30", "ask c under 30");
    receivePeerLists(list(50, C), list(50, C));
    advanceWithPromises(2_000);

    assertThat(script.takeEffects()).contains("ask c under 30").doesNotContain("ask b under 30");
  }

  @Test
  void aPromiseRequestedBeforeASuspensionDoesNotExtendTheLease() {
    relyOn(B);
    script.advance(4_000);
    assertThat(script.asked).isNotEmpty();

    script.suspend(100);
    script.promiseAllBut();
    script.advance(DEADLINE_MILLIS);

    assertThat(script.takeEffects()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void rejoinsOnlyAfterALeaseThatReliedOnPeersHasStopped() {
    relyOn(B);
    advanceWithPromises(20_000);
    int joins = script.sent(OutboundMessage.Join.class).size();

    script.receive(
        new InboundMessage.SessionGone(CoreScript.SESSION, ++script.revision, "EXPIRED"));
    script.advance(30_000);
    script.welcome(CoreScript.SESSION + 1);
    script.advance(1_000);
    assertThat(script.sent(OutboundMessage.Join.class)).hasSize(joins);
    script.onPassiveReturns(30);

    script.advance(1_000);
    assertThat(script.sent(OutboundMessage.Join.class)).hasSize(joins + 1);
    assertThat(script.lastJoin().stoppedEpoch()).isEqualTo(30);
  }
}
