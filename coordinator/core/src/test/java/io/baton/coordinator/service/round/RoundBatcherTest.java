package io.baton.coordinator.service.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.MemoryLog;
import io.baton.coordinator.service.RecordedReply;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how requests are batched into rounds (protocol rule 1), when they get their responses (rule
 * 2), and when an empty round is proposed (rule 3).
 */
final class RoundBatcherTest {
  private static final long BATCH_DELAY = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long NEVER = Long.MAX_VALUE;
  private static final UUID PROPOSER = new UUID(0, 1);
  private static final int MAX_IN_FLIGHT = 8;
  private static final LeaderHint HINT = new LeaderHint(7, "b", "b:7000");

  private final MemoryLog log = new MemoryLog();
  private RoundBatcher rounds =
      new RoundBatcher(
          PROPOSER, log, () -> 1_000, new InFlightLimit(MAX_IN_FLIGHT, 0), () -> 1, _ -> 1);
  private final ClusterState state = ClusterState.empty();

  private RecordedReply<Outcome> submit() {
    return submit(TestCommands.openSession("x"));
  }

  private RecordedReply<Outcome> submit(Command command) {
    RecordedReply<Outcome> reply = new RecordedReply<>();
    rounds.submit(CommandRequest.of(command), reply);
    return reply;
  }

  private RecordedReply<Boolean> read() {
    RecordedReply<Boolean> reply = new RecordedReply<>();
    rounds.read(() -> reply.onResponse(true), reply::onFailure);
    return reply;
  }

  private void renew(Renewal renewal, long nowNanos) {
    rounds.renew(renewal, nowNanos + BATCH_DELAY);
  }

  private void propose(long nowNanos) {
    rounds.propose(nowNanos);
  }

  /** Commits and applies the oldest uncommitted round, and completes its requests. */
  private void applyOne() {
    apply(log.waiting.remove());
  }

  private void apply(Round round) {
    RoundBatcher.AppliedRound appliedRound = rounds.applied(StateMachine.apply(state, round), 0);
    if (appliedRound != null) {
      appliedRound.respondToReads();
      appliedRound.respondToCommands();
    }
  }

  @Test
  void rule1_aCommandStartsARoundAtOnce() {
    submit();
    propose(0);
    assertThat(log.proposed).hasSize(1);
  }

  @Test
  void rule1_aReadStartsARoundAtOnce() {
    read();
    propose(0);
    assertThat(log.lastProposed().requests()).isEmpty();
  }

  @Test
  void rule1_renewalsAloneWaitForExactlyTheBatchDelay() {
    renew(new Renewal(1, 1), 0);
    renew(new Renewal(2, 1), BATCH_DELAY / 2);
    propose(BATCH_DELAY - 1);
    assertThat(log.proposed).isEmpty();
    assertThat(rounds.nextProposeNanos(0)).isEqualTo(BATCH_DELAY);
    propose(BATCH_DELAY);
    assertThat(log.lastProposed().renewals()).containsExactly(new Renewal(1, 1), new Renewal(2, 1));
  }

  @Test
  void rule1_pendingRenewalsAreProposedWithTheNextCommand() {
    renew(new Renewal(1, 9), 0);
    submit();
    propose(1);
    assertThat(log.lastProposed().renewals()).containsExactly(new Renewal(1, 9));
    assertThat(log.lastProposed().requests()).hasSize(1);
  }

  @Test
  void rule1_aSessionsNewerKeepaliveReplacesItsPendingOne() {
    renew(new Renewal(1, 1), 0);
    renew(new Renewal(1, 2), 1);
    propose(BATCH_DELAY);
    assertThat(log.lastProposed().renewals()).containsExactly(new Renewal(1, 2));
  }

  @Test
  void rule1_requestsAccumulateWhileTheInFlightLimitIsReached() {
    for (int i = 0; i < 20; i++) {
      submit();
      propose(i);
    }
    assertThat(log.proposed).hasSize(8);
    applyOne();
    propose(30);
    assertThat(log.proposed).hasSize(9);
    assertThat(log.lastProposed().requests()).hasSize(12);
  }

  @Test
  void rule1_concurrentRoundsKeepTheMinimumInterval() {
    rounds =
        new RoundBatcher(PROPOSER, log, () -> 1_000, new InFlightLimit(2, 25), () -> 1, _ -> 1);
    submit();
    propose(100);
    submit();
    propose(124);
    assertThat(log.proposed).as("the last round was proposed too recently").hasSize(1);
    assertThat(rounds.nextProposeNanos(124)).isEqualTo(125);

    propose(125);
    submit();
    propose(1_000);

    assertThat(log.proposed).as("at most two rounds are in flight").hasSize(2);
    assertThat(rounds.nextProposeNanos(1_000)).isEqualTo(NEVER);
    applyOne();
    propose(1_001);
    assertThat(log.proposed).hasSize(3);
  }

  @Test
  void rule1_theMinimumIntervalDoesNotApplyIfNothingIsInFlight() {
    rounds =
        new RoundBatcher(PROPOSER, log, () -> 1_000, new InFlightLimit(2, 25), () -> 1, _ -> 1);
    submit();
    propose(100);
    applyOne();
    submit();
    propose(101);
    assertThat(log.proposed).hasSize(2);
  }

  @Test
  void rule1_aRoundHoldsAtMost500OperationsInTheirOrder() {
    for (int i = 0; i < 501; i++) {
      submit(TestCommands.openSession("agent-" + i));
    }
    propose(0);
    assertThat(log.proposed).extracting(r -> r.requests().size()).containsExactly(500, 1);
    assertThat(log.lastProposed().requests().get(0).command())
        .isEqualTo(TestCommands.openSession("agent-500"));
  }

  @Test
  void rule1_aRoundHoldsAtMost256Kilobytes() {
    GroupSpec spec =
        TestSpecs.withUnknownFields(GroupSpec.DEFAULT.withTimes(5_000, 1, 1), "x".repeat(60_000));
    for (int i = 0; i < 3; i++) {
      submit(new GroupCommand.CreateGroup("g" + i, spec));
    }
    propose(0);
    assertThat(log.proposed).hasSizeGreaterThan(1);
    assertThat(log.proposed)
        .allSatisfy(r -> assertThat(60_000 * r.requests().size()).isLessThan(256 * 1024));
    assertThat(log.proposed.stream().mapToInt(r -> r.requests().size()).sum()).isEqualTo(3);
  }

  @Test
  void rule1_reportedProgressCountsTowardsThe256Kilobytes() {
    for (int session = 0; session < 100; session++) {
      renew(new Renewal(session, 1, progressOf(200)), 0);
    }
    submit();
    propose(BATCH_DELAY);
    assertThat(log.proposed.get(0).requests()).hasSize(1);
    assertThat(log.proposed)
        .allSatisfy(r -> assertThat(countProgressEntries(r)).isLessThan(256 * 1024 / 40));
    assertThat(log.proposed.stream().mapToInt(r -> r.renewals().size()).sum()).isEqualTo(100);
  }

  private static Map<String, ReplicationProgress> progressOf(int groups) {
    Map<String, ReplicationProgress> progress = new TreeMap<>();
    for (int i = 0; i < groups; i++) {
      progress.put("group-" + i, new ReplicationProgress(i, -1));
    }
    return progress;
  }

  private static int countProgressEntries(Round round) {
    return round.renewals().stream().mapToInt(r -> r.progress().size()).sum();
  }

  @Test
  void progressFromAFailedRoundIsProposedWithTheNextRenewal() {
    renew(new Renewal(1, 1, Map.of("g", at(100), "h", at(7))), 0);
    propose(BATCH_DELAY);
    rounds.failed(log.waiting.remove().id(), HINT);
    assertThat(rounds.nextProposeNanos(0))
        .as("a failed renewal is not proposed again")
        .isEqualTo(NEVER);

    renew(new Renewal(1, 2, Map.of("g", at(200))), BATCH_DELAY);
    propose(2 * BATCH_DELAY);

    assertThat(log.lastProposed().renewals())
        .containsExactly(new Renewal(1, 2, Map.of("g", at(200), "h", at(7))));
    applyOne();
    renew(new Renewal(1, 3), 2 * BATCH_DELAY);
    propose(3 * BATCH_DELAY);
    assertThat(log.lastProposed().renewals()).containsExactly(new Renewal(1, 3));
  }

  @Test
  void progressFromAFailedRoundIsDroppedIfNewerProgressWasApplied() {
    renew(new Renewal(1, 1, Map.of("g", at(100))), 0);
    propose(BATCH_DELAY);
    renew(new Renewal(1, 2, Map.of("g", at(200))), BATCH_DELAY);
    propose(2 * BATCH_DELAY);
    Round older = log.waiting.remove();
    applyOne();
    rounds.failed(older.id(), HINT);

    renew(new Renewal(1, 3), 2 * BATCH_DELAY);
    propose(3 * BATCH_DELAY);

    assertThat(log.lastProposed().renewals()).containsExactly(new Renewal(1, 3));
  }

  private static ReplicationProgress at(long position) {
    return new ReplicationProgress(position, -1);
  }

  @Test
  void rule1_aFullQueueRefusesReadsButNoSession() {
    for (int i = 0; i < RoundBatcher.MAX_WAITING / 2; i++) {
      read();
    }
    assertThat(read().failure()).isEqualTo(new RequestFailure.Overloaded());

    assertThat(rounds.isFull()).isFalse();
    assertThat(submit().isPending()).isTrue();
  }

  @Test
  void rule1_renewalsAreNotStarvedByCommands() {
    renew(new Renewal(1, 1), 0);
    for (int i = 0; i < 2 * MAX_IN_FLIGHT * RoundBatcher.MAX_OPERATIONS; i++) {
      submit();
    }
    propose(0);
    assertThat(log.proposed.get(0).renewals()).containsExactly(new Renewal(1, 1));
    assertThat(log.proposed.get(0).requests()).hasSize(RoundBatcher.MAX_OPERATIONS - 1);
  }

  @Test
  void rule1_commandsAreNotStarvedByRenewals() {
    for (int i = 0; i < 5_000; i++) {
      renew(new Renewal(i, 1), 0);
    }
    submit();
    propose(0);
    assertThat(log.proposed.get(0).requests()).hasSize(1);
    assertThat(log.proposed)
        .allSatisfy(r ->
            assertThat(r.requests().size() + r.renewals().size())
                .isLessThanOrEqualTo(RoundBatcher.MAX_OPERATIONS));
  }

  @Test
  void rule1_renewalsThatDidNotFitSkipTheBatchDelay() {
    for (int i = 0; i < RoundBatcher.MAX_OPERATIONS + 1; i++) {
      renew(new Renewal(i, 1), 0);
    }
    propose(BATCH_DELAY);
    assertThat(log.proposed).extracting(r -> r.renewals().size()).containsExactly(500, 1);
  }

  @Test
  void rule1_noEarlyTickIsScheduledAtTheInFlightLimit() {
    for (int i = 0; i < MAX_IN_FLIGHT; i++) {
      submit();
      propose(0);
    }
    renew(new Renewal(1, 1), 0);
    assertThat(rounds.nextProposeNanos(0)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void rule2_nothingIsAnsweredBeforeItsRoundIsApplied() {
    RecordedReply<Outcome> command = submit();
    RecordedReply<Boolean> read = read();
    propose(0);
    assertThat(command.isPending()).isTrue();
    assertThat(read.isPending()).isTrue();
    applyOne();
    assertThat(command.answer()).isInstanceOf(Outcome.Applied.class);
    assertThat(read.answer()).isTrue();
  }

  @Test
  void rule2_aRoundProposedBeforeTheReadArrivedDoesntAnswerIt() {
    submit();
    propose(0);
    RecordedReply<Boolean> read = read();
    applyOne();
    assertThat(read.isPending()).isTrue();
    propose(1);
    applyOne();
    assertThat(read.answer()).isTrue();
  }

  @Test
  void rule2_eachCommandGetsItsOwnOutcome() {
    RecordedReply<Outcome> bad = submit(new GroupCommand.DeleteGroup("nowhere", 0));
    RecordedReply<Outcome> good = submit();
    propose(0);
    applyOne();
    assertThat(bad.answer()).isInstanceOf(Outcome.Rejected.class);
    assertThat(good.answer()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void rule2_anotherProposersRoundCompletesNoRequest() {
    RecordedReply<Outcome> reply = submit();
    propose(0);
    Round ours = log.waiting.remove();
    RoundId sameSequence = new RoundId(new UUID(0, 2), ours.id().sequence());
    apply(TestCommands.round(sameSequence, 0, List.of(), ours.requests()));
    assertThat(reply.isPending()).isTrue();
    apply(ours);
    assertThat(reply.answer()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void rule2_onLeadershipLossOnlyInFlightCommandsHaveAnUnknownOutcome() {
    RecordedReply<Outcome> inFlight = submit();
    RecordedReply<Boolean> readInFlight = read();
    for (int i = 0; i < MAX_IN_FLIGHT; i++) {
      propose(i);
      submit();
    }
    propose(9);
    RecordedReply<Outcome> waiting = submit();
    RecordedReply<Boolean> readWaiting = read();
    rounds.abandon(HINT);
    assertThat(inFlight.failure()).isEqualTo(new RequestFailure.OutcomeUnknown());
    assertThat(readInFlight.failure()).isEqualTo(new RequestFailure.NotLeader(HINT));
    assertThat(waiting.failure()).isEqualTo(new RequestFailure.NotLeader(HINT));
    assertThat(readWaiting.failure()).isEqualTo(new RequestFailure.NotLeader(HINT));
  }

  @Test
  void rule2_anAbandonedRoundThatCommitsLaterSendsNoSecondResponse() {
    RecordedReply<Outcome> abandoned = submit();
    propose(0);
    rounds.abandon(HINT);
    applyOne();
    assertThat(abandoned.answer()).isNull();
    assertThat(abandoned.failure()).isEqualTo(new RequestFailure.OutcomeUnknown());
  }

  @Test
  void rule2_aFailedProposalLeavesItsCommandsUnknownAndTheOthersInFlight() {
    RecordedReply<Outcome> failed = submit();
    propose(0);
    RecordedReply<Outcome> other = submit();
    propose(1);
    Round lost = log.waiting.remove();
    rounds.failed(lost.id(), HINT);
    rounds.failed(lost.id(), HINT);
    assertThat(failed.failure()).isEqualTo(new RequestFailure.OutcomeUnknown());
    assertThat(other.isPending()).isTrue();
    applyOne();
    assertThat(other.answer()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void rule3_anIdleTickProposesAnEmptyRound() {
    submit();
    propose(0);
    applyOne();
    rounds.proposeIfIdle(99, 100);
    assertThat(log.proposed).hasSize(1);
    rounds.proposeIfIdle(100, 100);
    assertThat(log.proposed).hasSize(2);
    assertThat(log.lastProposed().requests()).isEmpty();
    rounds.proposeIfIdle(300, 100);
    assertThat(log.proposed).as("no idle round while another round is in flight").hasSize(2);
  }

  @Test
  void rule6_reportsTheAgeOfTheOldestRoundInFlight() {
    submit();
    propose(10);
    submit();
    propose(20);
    assertThat(rounds.oldestUnappliedNanos(25)).isEqualTo(15);
    applyOne();
    assertThat(rounds.oldestUnappliedNanos(25)).isEqualTo(5);
    applyOne();
    assertThat(rounds.oldestUnappliedNanos(25)).isZero();
  }

  @Test
  void roundsThatFailImmediatelyStillCountAsAStall() {
    submit();
    propose(100);
    rounds.failed(log.waiting.remove().id(), HINT);
    assertThat(rounds.oldestUnappliedNanos(400)).isEqualTo(300);

    submit();
    propose(500);
    applyOne();
    assertThat(rounds.oldestUnappliedNanos(900)).isZero();
  }

  @Test
  void theEarliestDueRenewalTakesTheOthersAlong() {
    rounds.renew(new Renewal(1, 1), 300);
    rounds.renew(new Renewal(2, 1), 100);
    rounds.renew(new Renewal(3, 1), 400);
    assertThat(rounds.nextProposeNanos(0)).isEqualTo(100);

    propose(100);

    assertThat(rounds.nextProposeNanos(100)).isEqualTo(NEVER);
  }

  @Test
  void renewalsThatFillHalfARoundDoNotWait() {
    for (int session = 1; session < RoundBatcher.MAX_OPERATIONS / 2; session++) {
      renew(new Renewal(session, 1), 0);
    }
    assertThat(rounds.nextProposeNanos(0)).isEqualTo(BATCH_DELAY);

    renew(new Renewal(1_000, 1), 0);

    assertThat(rounds.nextProposeNanos(0)).isZero();
  }
}
