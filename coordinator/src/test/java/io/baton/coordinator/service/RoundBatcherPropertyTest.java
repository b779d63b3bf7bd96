package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AgentCommand;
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
  private static final long GATHER_NANOS = 5;

  /** The steps that a run is generated from. */
  enum Happening {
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
      @ForAll @Size(min = 1, max = 200) List<Happening> steps,
      @ForAll @IntRange(min = 1, max = 8) int most,
      @ForAll @IntRange(max = 5) int apart) {
    Run history = new Run(new InFlightLimit(most, apart));
    steps.forEach(history::take);
    history.end();
    assertThat(history.commands).noneMatch(RecordedReply::open);
    assertThat(history.reads).noneMatch(RecordedReply::open);
  }

  /** The state of one run. {@link RecordedReply} detects duplicate responses. */
  private static final class Run {
    final List<RecordedReply<Outcome>> commands = new ArrayList<>();
    final List<RecordedReply<Long>> reads = new ArrayList<>();
    private final MemoryLog log = new MemoryLog();
    private final InFlightLimit allowed;
    private final RoundBatcher rounds;
    private final ClusterState state = ClusterState.empty();
    private final ArrayDeque<Round> givenUp = new ArrayDeque<>();
    private final Map<Long, Integer> proposedBeforeRead = new HashMap<>();
    private long now;
    private long foreign;
    private long applying = -1;

    Run(InFlightLimit allowed) {
      this.allowed = allowed;
      this.rounds = new RoundBatcher(new UUID(0, 1), log, () -> 0, allowed, () -> 1);
    }

    void take(Happening step) {
      now++;
      switch (step) {
        case COMMAND -> command();
        case READ -> read();
        case RENEWAL -> rounds.renew(new Renewal(now % 3, now), now);
        case PROPOSE -> rounds.propose(now, GATHER_NANOS);
        case IDLE -> rounds.proposeIfIdle(now, 3);
        case COMMIT -> commit();
        case FAIL -> fail();
        case LOSE_LEADERSHIP -> loseLeadership();
        case COMMIT_WHAT_WAS_GIVEN_UP -> commitGivenUp();
        case FOREIGN_ROUND ->
            apply(new Round(new RoundId(new UUID(0, 2), ++foreign), 0, List.of(), List.of()));
      }
      assertThat(log.waiting).hasSizeLessThanOrEqualTo(allowed.most());
      assertThat(log.waiting.isEmpty() || rounds.oldestUnappliedNanos(now + 1) > 0).isTrue();
    }

    private void command() {
      RecordedReply<Outcome> reply = new RecordedReply<>();
      commands.add(reply);
      rounds.submit(
          CommandRequest.of(new AgentCommand.OpenSession("agent-" + commands.size())), reply);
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
            reply.answer(state.revision());
          },
          reply::refuse);
    }

    private void commit() {
      if (!log.waiting.isEmpty()) {
        apply(log.waiting.remove());
      }
    }

    private void fail() {
      if (!log.waiting.isEmpty()) {
        Round lost = log.waiting.removeLast();
        givenUp.add(lost);
        rounds.failed(lost.id(), LeaderHint.NONE);
      }
    }

    private void loseLeadership() {
      givenUp.addAll(log.waiting);
      log.waiting.clear();
      rounds.abandon(LeaderHint.NONE);
    }

    private void commitGivenUp() {
      if (!givenUp.isEmpty()) {
        apply(givenUp.remove());
      }
    }

    private void apply(Round round) {
      long before = state.revision();
      applying = round.id().proposer().equals(new UUID(0, 1)) ? round.id().sequence() : -1;
      RoundBatcher.AppliedRound answers = rounds.applied(state.apply(round));
      assertThat(state.revision()).isEqualTo(before + round.requests().size());
      if (answers != null) {
        answers.answerReads();
        answers.answerRequests();
      }
    }

    void end() {
      take(Happening.PROPOSE);
      while (!log.waiting.isEmpty()) {
        take(Happening.COMMIT);
        take(Happening.PROPOSE);
      }
    }
  }
}
