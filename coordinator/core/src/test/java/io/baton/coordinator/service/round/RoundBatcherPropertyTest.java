package io.baton.coordinator.service.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.MemoryLog;
import io.baton.coordinator.service.RecordedReply;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Checks batching (protocol rule 1), and that no response precedes its round (rule 2), under any
 * interleaving of requests, commits, failures and leader changes.
 */
final class RoundBatcherPropertyTest {
  private static final long BATCH_DELAY_NANOS = 5;

  /** The steps that a run is generated from. */
  enum Action {
    COMMAND,
    READ,
    RENEWAL,
    PROPOSE,
    IDLE,
    COMMIT,
    FAIL,
    LOSE_LEADERSHIP,
    COMMIT_WHAT_WAS_GIVEN_UP,
    FOREIGN_ROUND
  }

  @Property(tries = 500)
  void everyRequestIsAnsweredExactlyOnceAndNoneTooEarly(
      @ForAll @Size(min = 1, max = 200) List<Action> steps,
      @ForAll @IntRange(min = 1, max = 8) int maxRounds,
      @ForAll @IntRange(max = 5) int minIntervalNanos) {
    Run run = new Run(new InFlightLimit(maxRounds, minIntervalNanos));
    steps.forEach(run::perform);
    run.finish();
    assertThat(run.commands).noneMatch(RecordedReply::isPending);
    assertThat(run.reads).noneMatch(RecordedReply::isPending);
  }

  /** The state of one run. {@link RecordedReply} detects duplicate responses. */
  private static final class Run {
    final List<RecordedReply<Outcome>> commands = new ArrayList<>();
    final List<RecordedReply<Long>> reads = new ArrayList<>();
    private final MemoryLog log = new MemoryLog();
    private final InFlightLimit limit;
    private final RoundBatcher rounds;
    private final ClusterState state = ClusterState.empty();
    private final ArrayDeque<Round> abandoned = new ArrayDeque<>();
    private final Map<Long, Integer> proposedBeforeRead = new HashMap<>();
    private long now;
    private long foreign;
    private long applying = -1;

    Run(InFlightLimit limit) {
      this.limit = limit;
      this.rounds = new RoundBatcher(new UUID(0, 1), log, () -> 0, limit, () -> 1, _ -> 1);
    }

    void perform(Action step) {
      now++;
      switch (step) {
        case COMMAND -> command();
        case READ -> read();
        case RENEWAL -> rounds.renew(new Renewal(now % 3, now), now + BATCH_DELAY_NANOS);
        case PROPOSE -> rounds.propose(now);
        case IDLE -> rounds.proposeIfIdle(now, 3);
        case COMMIT -> commit();
        case FAIL -> fail();
        case LOSE_LEADERSHIP -> loseLeadership();
        case COMMIT_WHAT_WAS_GIVEN_UP -> commitAbandoned();
        case FOREIGN_ROUND ->
            apply(
                TestCommands.round(
                    new RoundId(new UUID(0, 2), ++foreign), 0, List.of(), List.of()));
      }
      assertThat(log.waiting).hasSizeLessThanOrEqualTo(limit.maxRounds());
      assertThat(log.waiting.isEmpty() || rounds.oldestUnappliedNanos(now + 1) > 0).isTrue();
    }

    private void command() {
      RecordedReply<Outcome> reply = new RecordedReply<>();
      commands.add(reply);
      rounds.submit(CommandRequest.of(TestCommands.openSession("agent-" + commands.size())), reply);
    }

    private void read() {
      RecordedReply<Long> reply = new RecordedReply<>();
      long number = reads.size();
      reads.add(reply);
      proposedBeforeRead.put(number, log.proposed.size());
      rounds.read(
          () -> {
            assertThat(applying)
                .as("sequence number of the round that completes the read")
                .isGreaterThan(proposedBeforeRead.getOrDefault(number, 0));
            reply.onResponse(state.revision());
          },
          reply::onFailure);
    }

    private void commit() {
      if (!log.waiting.isEmpty()) {
        apply(log.waiting.remove());
      }
    }

    private void fail() {
      if (!log.waiting.isEmpty()) {
        Round lost = log.waiting.removeLast();
        abandoned.add(lost);
        rounds.failed(lost.id(), LeaderHint.NONE);
      }
    }

    private void loseLeadership() {
      abandoned.addAll(log.waiting);
      log.waiting.clear();
      rounds.abandon(LeaderHint.NONE);
    }

    private void commitAbandoned() {
      if (!abandoned.isEmpty()) {
        apply(abandoned.remove());
      }
    }

    private void apply(Round round) {
      long before = state.revision();
      applying = round.id().proposer().equals(new UUID(0, 1)) ? round.id().sequence() : -1;
      RoundBatcher.AppliedRound appliedRound = rounds.applied(StateMachine.apply(state, round), 0);
      assertThat(state.revision()).isEqualTo(before + round.requests().size());
      if (appliedRound != null) {
        appliedRound.respondToReads();
        appliedRound.respondToCommands();
      }
    }

    void finish() {
      perform(Action.PROPOSE);
      while (!log.waiting.isEmpty()) {
        perform(Action.COMMIT);
        perform(Action.PROPOSE);
      }
    }
  }
}
