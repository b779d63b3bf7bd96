package io.baton.agent.internal.protocol.stream;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.stop;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.CoreScript;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.stream.ReconnectPolicy.FailureKind;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Tests how the core opens and replaces streams, finds the leader, and ignores messages from an
 * outdated stream, revision or session (protocol rule 13).
 */
class StreamTest {
  private final CoreScript script = new CoreScript().joined();

  @Test
  void theFirstStreamRequestsASessionAndWaitsForTheWelcome() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    assertThat(fresh.takeEffects()).containsExactly("open stream 1, session 0");
    fresh.welcome();
    assertThat(fresh.takeEffects()).containsExactly("send KeepAlive", "send Join");
  }

  @Test
  void anAssignmentBeforeTheJoinAnswerIsKeptUntilTheMembershipIsKnown() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    fresh.welcome();
    fresh.receive(fresh.assignment(hold(30)));
    assertThat(fresh.takeEffects()).doesNotContain("onActive 30");
    fresh.acceptJoin();
    assertThat(fresh.takeEffects()).contains("onActive 30");
  }

  /**
   * A member without a lease renews less often, so its last acknowledgement may be older than a
   * holder's.
   */
  @Test
  void aNewHolderWaitsTheFullTimeoutForAnAck() {
    script.ttlMillis = 3_000;
    script.receive(script.assignment());
    script.ackLatest();
    script.advance(999);
    long stream = script.stream;

    script.receive(script.assignment(hold(30)));
    script.advance(2 * 600 - 1);

    assertThat(script.stream).isEqualTo(stream);
    script.advance(1);
    assertThat(script.stream).isGreaterThan(stream);
  }

  @Test
  void ignoresAnAssignmentWithALowerRevision() {
    script.activate(30);
    script.revision += 10;
    script.ackLatest();
    script.receive(script.assignment(script.revision - 1));
    assertThat(script.lease(30).phase()).isEqualTo(LeaseLifecycle.Phase.ACTIVE);
  }

  @Test
  void ignoresAnAssignmentForAnotherSession() {
    script.receive(
        new InboundMessage.Assignment(
            99,
            1_000,
            CoreScript.GROUP,
            CoreScript.JOIN_REVISION,
            new InboundMessage.Timing(10_000, 0, 1, 1, 0),
            CoordinatorLossPolicy.STOP,
            InboundMessage.Peers.NONE,
            List.of(hold(30)),
            null,
            List.of(),
            null,
            null,
            List.of(),
            1,
            Standing.CLEAR));
    assertThat(script.core.leases()).isEmpty();
  }

  @Test
  void ignoresMessagesFromAnOlderStream() {
    LeaseLifecycle lease = script.activate(30);
    long old = script.stream;
    script.core.onStreamClosed(script.now(), old, new StreamCloseReason.Broken("reset"));
    script.advance(200);
    assertThat(script.stream).isGreaterThan(old);
    script.core.onMessage(script.now(), old, script.assignment());
    script.core.onMessage(
        script.now(),
        old,
        new InboundMessage.Ack(
            CoreScript.SESSION,
            script.revision,
            script.lastKeepAlive(),
            List.of(
                new InboundMessage.Coverage(
                    CoreScript.GROUP, CoreScript.JOIN_REVISION, 90_000, false)),
            null));
    assertThat(lease.phase()).isEqualTo(LeaseLifecycle.Phase.ACTIVE);
    assertThat(lease.remainingAt(script.now().nanos())).isLessThan(9_000_000_000L);
  }

  @Test
  void aNewStreamResumesTheSessionAndSendsAKeepaliveAtOnce() {
    script.takeEffects();
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    assertThat(script.takeEffects()).containsExactly("open stream 2, session 7", "send KeepAlive");
  }

  @Test
  void aMembershipMissingFromACompleteSetIsLost() {
    script.activate(30);
    script.core.onStreamClosed(script.now(), script.stream, new StreamCloseReason.Broken("reset"));
    script.takeEffects();
    script.welcome();
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
    script.advance(200);
    assertThat(script.takeEffects()).contains("send Join");
  }

  @Test
  void aMembershipWhoseJoinResponseWasLostIsAdoptedFromTheCompleteSet() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    fresh.welcome();
    fresh.core.onStreamClosed(fresh.now(), fresh.stream, new StreamCloseReason.Broken("reset"));
    int joins = fresh.sent(OutboundMessage.Join.class).size();
    fresh.welcome(CoreScript.SESSION, fresh.assignment(hold(30)));
    fresh.ackLatest();
    assertThat(fresh.takeEffects()).contains("onActive 30");
    assertThat(fresh.sent(OutboundMessage.Join.class)).hasSize(joins);
  }

  @Test
  void neverActiveTwiceUnderOneEpoch() {
    script.activate(30);
    script.receive(script.assignment());
    script.onPassiveReturns(30);
    script.takeEffects();
    script.receive(script.assignment(hold(30)));
    assertThat(script.takeEffects()).doesNotContain("onActive 30");
    assertThat(script.lastReport().stopped()).contains(new OutboundMessage.SlotEpoch(0, 30));
    assertThat(script.lastReport().lapsed()).extracting(OutboundMessage.Lapse::epoch).contains(30L);
  }

  @Test
  void twoIntervalsWithoutAnAcknowledgementEndTheStream() {
    script.ackLatest();
    script.takeEffects();
    script.advance(3_999);
    assertThat(script.takeEffects()).doesNotContain("close stream 1");
    script.advance(1);
    assertThat(script.takeEffects())
        .containsSubsequence("close stream 1", "open stream 2, session 7");
  }

  @Test
  void keepsReplacingStreamsThatAreNeverWelcomed() {
    CoreScript brief = new CoreScript();
    brief.ttlMillis = 1_000;
    brief.joined();
    brief.takeEffects();
    brief.advance(6_000);
    assertThat(brief.takeEffects().stream().filter(line -> line.startsWith("open")))
        .hasSizeGreaterThan(7);
  }

  /**
   * Each new stream works until it sends the oversized message again, so a working stream must not
   * reset the backoff.
   */
  @Test
  void backsOffWhenStreamsOverloadTheCoordinator() {
    script.takeEffects();
    for (int i = 0; i < 6; i++) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.Overloaded(new AgentProblem(ProblemCode.UNAVAILABLE, "too large")));
      assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("open"));
      awaitOpened();
      script.welcome(CoreScript.SESSION, script.assignment());
      script.ackLatest();
    }
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.Overloaded(new AgentProblem(ProblemCode.UNAVAILABLE, "too large")));
    script.takeEffects();

    script.advance(249);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("open"));
    script.advance(252);
    assertThat(script.takeEffects()).anyMatch(line -> line.startsWith("open"));
  }

  private void awaitOpened() {
    long before = script.stream;
    for (int i = 0; script.stream == before && i < 600; i++) {
      script.advance(1);
    }
    script.takeEffects();
  }

  @Test
  void usesTheKeepaliveIntervalOfTheGroup() {
    script.keepaliveMillis = 3_000;
    script.receive(script.assignment());
    script.ackLatest();
    script.takeEffects();
    script.advance(2_900);
    assertThat(script.takeEffects()).doesNotContain("send KeepAlive");
    script.advance(200);
    assertThat(script.takeEffects()).contains("send KeepAlive");
  }

  @Test
  void aLocalPauseDoesNotTimeOutTheStream() {
    script.ackLatest();
    script.takeEffects();
    script.advance(1);
    script.advanceWithoutTick(6_000);
    script.core.tick(script.now());
    assertThat(script.takeEffects()).doesNotContain("close stream 1").contains("send KeepAlive");
  }

  @Test
  void aHintOfAHigherTermIsFollowedAtOnceAndALowerOneNever() {
    script.takeEffects();
    script.core.onLeaderHint(script.now(), new KnownLeader(5, "n9:1", List.of()));
    assertThat(script.address).isEqualTo("n9:1");
    script.core.onLeaderHint(script.now(), new KnownLeader(4, "n8:1", List.of()));
    assertThat(script.address).isEqualTo("n9:1");
  }

  @Test
  void aFailedLeaderIsNotRetriedOnAHintOfTheSameTerm() {
    script.core.onLeaderHint(script.now(), new KnownLeader(5, "n9:1", List.of()));
    script.core.onStreamClosed(
        script.now(), script.stream, new StreamCloseReason.Broken("refused"));
    script.advance(150);
    assertThat(script.address).isNotEqualTo("n9:1");
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.NotLeader(new KnownLeader(5, "n9:1", List.of())));
    script.advance(150);
    assertThat(script.address).isNotEqualTo("n9:1");
  }

  @Test
  void retriesOnlyTheNewLeaderUntilItServes() {
    KnownLeader itself = new KnownLeader(5, "n9:1", List.of());
    script.core.onLeaderHint(script.now(), itself);
    for (int i = 0; i < 5; i++) {
      script.takeEffects();
      script.core.onStreamClosed(
          script.now(), script.stream, new StreamCloseReason.NotLeader(itself));
      script.advance(100);
      assertThat(script.takeEffects()).anyMatch(line -> line.startsWith("open"));
      assertThat(script.address).isEqualTo("n9:1");
    }
  }

  @Test
  void skipsAnUnresponsiveCoordinatorForAWhile() {
    String silent = script.address;
    script.ackLatest();
    script.advance(4_000);
    for (int i = 0; i < 8; i++) {
      assertThat(script.address).isNotEqualTo(silent);
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.NotLeader(new KnownLeader(0, "", List.of())));
      script.advance(100);
    }
    Set<String> tried = new HashSet<>();
    for (int i = 0; i < 8; i++) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.NotLeader(new KnownLeader(0, "", List.of())));
      script.advance(300);
      tried.add(script.address);
    }
    assertThat(tried).contains(silent);
  }

  @Test
  void retriesManyTimesASecondDuringALeaderChange() {
    script.takeEffects();
    for (int i = 0; i < 10; i++) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.NotLeader(new KnownLeader(0, "", List.of())));
      script.advance(100);
    }
    assertThat(script.takeEffects().stream().filter(line -> line.startsWith("open")))
        .hasSizeGreaterThan(9);
  }

  /**
   * Contacting a follower first, or waiting for an election, is normal and must not be reported.
   */
  @Test
  void aMissingLeaderIsReportedOnlyIfItPersists() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    StreamCloseReason noLeader = new StreamCloseReason.NotLeader(new KnownLeader(0, "", List.of()));
    for (int i = 0; i < 10; i++) {
      fresh.core.onStreamClosed(fresh.now(), fresh.stream, noLeader);
      fresh.advance(100);
    }
    assertThat(fresh.takeEffects()).noneMatch(line -> line.startsWith("problem"));
    for (int i = 0; i < 100; i++) {
      fresh.core.onStreamClosed(fresh.now(), fresh.stream, noLeader);
      fresh.advance(1_000);
    }
    assertThat(fresh.takeEffects().stream().filter(line -> line.startsWith("problem")))
        .singleElement()
        .asString()
        .contains("reports no leader");
  }

  @Test
  void backsOffButKeepsRetryingIfNoCoordinatorIsReachable() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    assertThat(openedInAMinuteOfRefusals(fresh)).isBetween(25L, 100L);
  }

  @Test
  void keepsRetryingTwiceASecondWhileItHasASession() {
    assertThat(openedInAMinuteOfRefusals(script)).isGreaterThan(120);
  }

  private static long openedInAMinuteOfRefusals(CoreScript script) {
    script.takeEffects();
    for (int i = 0; i < 600; i++) {
      script.core.onStreamClosed(
          script.now(), script.stream, new StreamCloseReason.Broken("refused"));
      script.advance(100);
    }
    return script.takeEffects().stream().filter(line -> line.startsWith("open")).count();
  }

  /**
   * Applies even after a long outage, because a new leader is announced before it is ready to
   * serve.
   */
  @Test
  void aNewLeaderThatIsNotReadyYetIsTriedAgainQuickly() {
    for (int i = 0; i < 600; i++) {
      script.core.onStreamClosed(
          script.now(), script.stream, new StreamCloseReason.Broken("refused"));
      script.advance(100);
    }
    KnownLeader leader = new KnownLeader(5, "n2:1", List.of());
    script.core.onLeaderHint(script.now(), leader);
    script.takeEffects();
    for (int i = 0; i < 5; i++) {
      script.core.onStreamClosed(
          script.now(), script.stream, new StreamCloseReason.NotLeader(leader));
      script.advance(100);
    }
    assertThat(script.takeEffects().stream().filter(line -> line.startsWith("open"))).hasSize(5);
  }

  @Test
  void retriesSlowlyOnlyAfterEveryCoordinatorHasRejectedTheAgent() {
    for (int i = 0; i < 3; i++) {
      script.core.onStreamClosed(
          script.now(),
          script.stream,
          new StreamCloseReason.Refused(
              new AgentProblem(ProblemCode.WRONG_CLUSTER, "this is cluster other"), ""));
      assertThat(script.takeEffects()).contains("problem this is cluster other");
      script.advance(100);
    }
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("open"));
    script.advance(2_300);
    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("open"));
    script.advance(2_700);
    assertThat(script.takeEffects()).anyMatch(line -> line.startsWith("open"));
  }

  @Test
  void aForeignClusterOfAHigherTermDoesNotCaptureTheAgent() {
    KnownLeader foreign = new KnownLeader(50, "f1:1", List.of("f1:1", "f2:1"));
    script.core.onLeaderHint(script.now(), foreign);
    assertThat(script.address).isEqualTo("f1:1");
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.Refused(
            new AgentProblem(ProblemCode.WRONG_CLUSTER, "cluster other"), ""));
    assertThat(script.core.coordinators()).containsExactly("n1:1", "n2:1", "n3:1");
    script.advance(100);
    assertThat(script.address).startsWith("n");
    script.welcome();
    script.core.onLeaderHint(script.now(), new KnownLeader(2, "n9:1", List.of()));
    assertThat(script.address).isEqualTo("n9:1");
  }

  @Test
  void aHintOfAnotherClusterIsIgnoredWhateverItsTerm() {
    String own = script.address;
    script.core.onLeaderHint(
        script.now(), new KnownLeader("other", 50, "f1:1", 0, List.of("f1:1", "f2:1"), 0, 0));
    assertThat(script.address).isEqualTo(own);
    assertThat(script.core.coordinators()).containsExactly("n1:1", "n2:1", "n3:1");
    script.core.onLeaderHint(
        script.now(), new KnownLeader("cluster", 2, "n9:1", 0, List.of(), 0, 0));
    assertThat(script.address).isEqualTo("n9:1");
  }

  /** Coordinators can be replaced one by one without a change of leader. */
  @Test
  void usesTheNewestCoordinatorListEvenWithinOneTerm() {
    script.welcome();
    script.core.onLeaderHint(
        script.now(),
        new KnownLeader("cluster", 1, script.address, 30, List.of("n4:1", "n5:1"), 0, 0));
    assertThat(script.core.coordinators()).contains("n4:1", "n5:1");

    script.core.onLeaderHint(
        script.now(), new KnownLeader("cluster", 1, script.address, 20, List.of("n2:1"), 0, 0));
    assertThat(script.core.coordinators())
        .as("coordinators after an outdated list")
        .contains("n4:1", "n5:1");
  }

  @Test
  void ignoresARedirectFromAFollowerOfAnotherCluster() {
    script.core.onStreamClosed(
        script.now(),
        script.stream,
        new StreamCloseReason.NotLeader(new KnownLeader("other", 50, "f1:1", 0, List.of(), 0, 0)));
    for (int i = 0; i < 5; i++) {
      script.advance(100);
      assertThat(script.address).startsWith("n");
    }
    script.core.onLeaderHint(
        script.now(), new KnownLeader("cluster", 2, "n9:1", 0, List.of(), 0, 0));
    assertThat(script.address).isEqualTo("n9:1");
  }

  @Test
  void aSessionThatIsGoneIsReplacedAndJoinedAgain() {
    script.activate(30);
    script.takeEffects();
    script.receive(
        new InboundMessage.SessionGone(CoreScript.SESSION, ++script.revision, "expired"));
    script.advance(150);
    assertThat(script.takeEffects()).contains("onPassive 30 LOST", "open stream 2, session 0");
    script.welcome(8);
    script.advance(200);
    assertThat(script.takeEffects()).contains("send Join");
  }

  @Test
  void aWelcomeToAnotherSessionImmediatelyEndsTheOldLeases() {
    script.activate(30);
    script.takeEffects();
    script.receive(
        new InboundMessage.Welcome(
            "cluster", 8, 10, 5_000, new KnownLeader(1, "", List.of()), false));
    assertThat(script.takeEffects()).contains("onPassive 30 LOST");
  }

  @Test
  void joiningAnUnknownGroupIsRetriedAndReportedOnce() {
    CoreScript fresh = new CoreScript();
    fresh.core.start(fresh.now());
    fresh.welcome();
    for (int i = 0; i < 3; i++) {
      fresh.rejectJoin(InboundMessage.JoinRefused.Reason.NOT_FOUND);
      fresh.ackLatest();
      fresh.advance(1_000);
      fresh.ackLatest();
      fresh.advance(1_001);
    }
    assertThat(fresh.sent(OutboundMessage.Join.class)).hasSize(4);
    assertThat(fresh.takeEffects().stream().filter(line -> line.startsWith("problem"))).hasSize(1);
  }

  @Test
  void aLeaseOfAnEarlierMembershipIsNotReportedStoppedWhileItsCallbackRuns() {
    script.activate(30);
    script.receive(script.endedAssignment(Cause.REVOKED, stop(30)));
    assertThat(script.takeEffects()).contains("onPassive 30 SWITCHOVER");
    script.advance(100);
    long rejoinRevision = ++script.revision;
    script.receive(
        new InboundMessage.JoinAnswer(
            CoreScript.SESSION,
            rejoinRevision,
            script.lastJoin().joinId(),
            CoreScript.GROUP,
            new InboundMessage.Coverage(CoreScript.GROUP, rejoinRevision, 10_000, false),
            null,
            null));
    script.receive(
        new InboundMessage.Assignment(
            CoreScript.SESSION,
            rejoinRevision,
            CoreScript.GROUP,
            rejoinRevision,
            new InboundMessage.Timing(10_000, 0, 1_000, 1_000, 0),
            CoordinatorLossPolicy.STOP,
            InboundMessage.Peers.NONE,
            List.of(stop(30)),
            null,
            List.of(),
            null,
            null,
            List.of(),
            1,
            Standing.CLEAR));
    assertThat(script.sent(OutboundMessage.Report.class))
        .allMatch(report -> report.stopped().isEmpty());
    script.onPassiveReturns(30);
    assertThat(script.lastReport().stopped()).containsExactly(new OutboundMessage.SlotEpoch(0, 30));
    assertThat(script.lastReport().joinRevision()).isEqualTo(rejoinRevision);
  }

  @Test
  void aRejectionReplacesAReportedOutageAlthoughOneCoordinatorStaysDown() {
    ReconnectPolicy policy = new ReconnectPolicy(new SplittableRandom(1));
    List<ProblemCode> reported = new ArrayList<>();
    for (int attempt = 0; attempt < 150; attempt++) {
      boolean rejected = attempt >= 10 && attempt < 100 && attempt % 2 == 0;
      ProblemCode code = rejected ? ProblemCode.DENIED : ProblemCode.UNAVAILABLE;
      var _ = policy.nextDelay(ReconnectPolicy.LossAtRisk.NOTHING);
      if (policy.shouldReport(code, rejected ? FailureKind.REJECTED : FailureKind.UNREACHABLE)) {
        reported.add(code);
      }
    }

    assertThat(reported)
        .containsExactly(ProblemCode.UNAVAILABLE, ProblemCode.DENIED, ProblemCode.UNAVAILABLE);
  }

  @Test
  void eachNewKindOfCauseIsReportedOnceDuringAnOutage() {
    ReconnectPolicy policy = new ReconnectPolicy(new SplittableRandom(1));
    List<FailureKind> causes =
        List.of(
            FailureKind.UNREACHABLE,
            FailureKind.REDIRECTED,
            FailureKind.TLS,
            FailureKind.READ_ONLY);
    List<FailureKind> reported = new ArrayList<>();
    for (int attempt = 0; attempt < 1_000; attempt++) {
      FailureKind cause = causes.get(attempt % Math.min(causes.size(), 1 + attempt / 200));
      var _ = policy.nextDelay(ReconnectPolicy.LossAtRisk.NOTHING);
      if (policy.shouldReport(ProblemCode.UNAVAILABLE, cause)) {
        reported.add(cause);
      }
    }

    assertThat(reported).isEqualTo(causes);
  }
}
