package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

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
  private static final long DEADLINE = 8_900;
  private static final long PROMISE = 1_730;
  private static final Peer B = new Peer("b", "ib", "b:1");
  private static final Peer C = new Peer("c", "ic", "c:1");

  private final CoreScript script = new CoreScript();
  private LeaseLifecycle tenure;

  @BeforeEach
  void active() {
    script.onLoss = CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
    script.joined();
    tenure = script.active(30);
  }

  private static PeerList list(long revision, Peer... peers) {
    return new PeerList(revision, List.of(peers));
  }

  private void told(PeerList acknowledged, PeerList offered) {
    script.peers = new InboundMessage.Peers(acknowledged, offered, false);
    script.welcome(CoreScript.SESSION, script.set(hold(30)));
    script.news();
  }

  private void relyingOn(Peer... peers) {
    told(PeerList.NONE, list(40, peers));
    told(list(40, peers), list(40, peers));
  }

  /**
   * Advances the clock while all peers, except for the given ones, respond to each request with a
   * promise.
   */
  private void passWithPromises(long millis, String... silent) {
    for (long passed = 0; passed < millis; passed += 100) {
      script.pass(100);
      script.promiseAllBut(silent);
    }
  }

  @Test
  void nobodyIsAskedWhileCoordinatorsConfirmIt() {
    relyingOn(B, C);

    for (int i = 0; i < 20; i++) {
      script.pass(2_000);
      script.ackLatest();
    }

    assertThat(script.asked).isEmpty();
  }

  @Test
  void itWorksOnWhileEverybodyPromises() {
    relyingOn(B, C);

    passWithPromises(60_000);

    assertThat(script.valid(tenure)).isTrue();
    assertThat(script.news())
        .contains("ask b under 30", "ask c under 30")
        .noneMatch(l -> l.startsWith("on"));
  }

  @Test
  void oneThatDoesNotPromiseEndsIt() {
    relyingOn(B, C);

    passWithPromises(DEADLINE - 100, "c");
    assertThat(script.valid(tenure)).isTrue();
    passWithPromises(200, "c");

    assertThat(script.valid(tenure)).isFalse();
    assertThat(script.news()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void aPromiseCountsFromWhenItWasAskedFor() {
    relyingOn(B);
    passWithPromises(20_000);
    script.asked.clear();
    script.pass(500);
    assertThat(script.asked).isNotEmpty();

    script.sleepThrough(PROMISE - 1);
    script.promiseAllBut();
    assertThat(script.valid(tenure)).isFalse();
  }

  @Test
  void nobodysPromiseCountsBeforeTheListIsKnownToBeAcknowledged() {
    told(PeerList.NONE, list(40, B));
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);

    passWithPromises(DEADLINE + 100);

    assertThat(script.news()).noneMatch(l -> l.startsWith("ask")).contains("onPassive 30 DEADLINE");
  }

  @Test
  void anEmptyListLetsNobodyWorkOn() {
    told(list(41), list(41));

    passWithPromises(DEADLINE + 100);

    assertThat(script.valid(tenure)).isFalse();
  }

  /**
   * If the list were acknowledged earlier, a peer on the new list could be granted the lease
   * immediately. Found by the simulation with {@code --every-mode}, seed 1795363624305014.
   */
  @Test
  void aLaterListIsAcknowledgedWhenAllOnItHavePromisedWhatIsCountedOn() {
    relyingOn(B);
    passWithPromises(10_000);

    told(list(40, B), list(50, B, C));
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    passWithPromises(500, "c");
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    passWithPromises(600);

    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
  }

  /** Once the empty list is acknowledged, the cluster may grant the lease to any member. */
  @Test
  void onceThereIsAnEmptyListItReliesOnNobody() {
    relyingOn(B);
    told(list(40, B), list(50));
    assertThat(script.lastReport().peersRevision()).isEqualTo(50);

    passWithPromises(DEADLINE + 100);

    assertThat(script.news()).noneMatch(l -> l.startsWith("ask"));
    assertThat(script.valid(tenure)).isFalse();
  }

  @Test
  void anEmptyListIsAcknowledgedWhenNothingCountsOnPeersAnyMore() {
    relyingOn(B);
    passWithPromises(10_000);

    told(list(40, B), list(50));
    passWithPromises(1_000);
    assertThat(script.lastReport().peersRevision()).isEqualTo(40);
    script.ackLatest();

    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
  }

  @Test
  void whatHasStoppedLateIsSaidUntilTheClusterKnowsIt() {
    script.receive(script.set(CoreScript.stop(30)));
    script.peers = new InboundMessage.Peers(PeerList.NONE, PeerList.NONE, true);
    script.receive(script.set());
    assertThat(script.lastReport().stoppedEpoch()).isZero();

    script.onPassiveReturns(30);
    assertThat(script.lastReport().stoppedEpoch()).isEqualTo(30);
    int said = script.sent(OutboundMessage.Report.class).size();
    script.pass(2_000);

    assertThat(script.sent(OutboundMessage.Report.class)).hasSizeGreaterThan(said);
    assertThat(script.lastReport().stoppedEpoch()).isEqualTo(30);
  }

  /** Found by the simulation with {@code --every-mode}, seed 1795366330435518. */
  @Test
  void whatPeersHavePromisedForOneLeaseCarriesNoOther() {
    relyingOn(B);
    passWithPromises(DEADLINE - 400);
    script.peers = InboundMessage.Peers.NONE;
    script.welcome(CoreScript.SESSION, script.set(CoreScript.stop(30)));
    script.onPassiveReturns(30);

    LeaseLifecycle next = script.active(31);
    assertThat(script.valid(next)).isTrue();
    script.pass(400);

    assertThat(script.valid(next)).isFalse();
  }

  /** Found by the simulation with {@code --every-mode}, seed 1795366560972649. */
  @Test
  void norDoesItWhereThePeersAreTheSame() {
    relyingOn(B);
    passWithPromises(DEADLINE - 700);
    script.peers = InboundMessage.Peers.NONE;
    script.welcome(CoreScript.SESSION, script.set(CoreScript.stop(30)));
    script.onPassiveReturns(30);
    LeaseLifecycle next = script.active(31);

    script.peers = new InboundMessage.Peers(list(60, B), list(60, B), false);
    script.welcome(CoreScript.SESSION, script.set(hold(31)));
    script.pass(400);
    assertThat(script.asked).isNotEmpty();
    script.asked.keySet().forEach(n -> script.core.answered(script.now(), CoreScript.GROUP, n, 0));
    script.pass(400);

    assertThat(script.valid(next)).isFalse();
  }

  @Test
  void itAsksWhoIsOnTheOldListUntilTheNewOneIsKnownToBeAcknowledged() {
    relyingOn(B);

    told(list(40, B), list(50, C));
    assertThat(script.lastReport().peersRevision()).isEqualTo(50);
    passWithPromises(5_000);
    assertThat(script.news()).contains("ask b under 30", "ask c under 30");
    told(list(50, C), list(50, C));
    passWithPromises(2_000);

    assertThat(script.news()).contains("ask c under 30").doesNotContain("ask b under 30");
  }

  @Test
  void aPromiseAskedForBeforeASuspensionConfirmsNothing() {
    relyingOn(B);
    script.pass(4_000);
    assertThat(script.asked).isNotEmpty();

    script.suspend(100);
    script.promiseAllBut();
    script.pass(DEADLINE);

    assertThat(script.news()).contains("onPassive 30 DEADLINE");
  }

  @Test
  void itJoinsAgainWhenWhatReliedOnOthersHasStopped() {
    relyingOn(B);
    passWithPromises(20_000);
    int joins = script.sent(OutboundMessage.Join.class).size();

    script.receive(
        new InboundMessage.SessionGone(CoreScript.SESSION, ++script.revision, "EXPIRED"));
    script.pass(30_000);
    script.welcome(CoreScript.SESSION + 1);
    script.pass(1_000);
    assertThat(script.sent(OutboundMessage.Join.class)).hasSize(joins);
    script.onPassiveReturns(30);

    script.pass(1_000);
    assertThat(script.sent(OutboundMessage.Join.class)).hasSize(joins + 1);
    assertThat(script.lastJoin().stoppedEpoch()).isEqualTo(30);
  }
}
