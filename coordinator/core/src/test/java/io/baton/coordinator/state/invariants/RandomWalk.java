package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A random walk through the state machine. Each seed produces one round that is plausible in the
 * current state.
 */
public final class RandomWalk {
  private static final UUID PROPOSER = new UUID(0, 7);
  private static final long YEAR_MILLIS = 365 * StateLimits.DAY_MILLIS;

  private final ClusterState state = ClusterState.empty();
  private final List<CommandRequest> sentRequests = new ArrayList<>();
  private long rounds;
  private int releaseWeight = 3;
  private long jobClockMillis = 10 * YEAR_MILLIS;

  /** Sets up a cluster with members at the latest level. The walk then favours handovers. */
  void populate(long seed, boolean replicated, Invariant check) {
    releaseWeight = 25;
    List<Command> first = new ArrayList<>();
    first.add(TestCommands.raiseLevel(FeatureLevel.LATEST));
    LikelyCommand.MEMBERS.forEach(id -> first.add(TestCommands.openSession(id)));
    check.check(step(first));
    check.check(step(new LikelyCommand(state, new SeededRandom(seed), 0).populate(replicated)));
  }

  private Step step(List<Command> commands) {
    List<CommandRequest> requests = commands.stream().map(CommandRequest::of).toList();
    return Step.apply(
        TestCommands.round(new RoundId(PROPOSER, ++rounds), 1_000 * rounds, List.of(), requests),
        state);
  }

  /** Applies the round that the seed produces, and returns it as a step for the invariants. */
  Step step(long seed) {
    return Step.apply(round(new SeededRandom(seed)), state);
  }

  /** Sets up a cluster with members, for {@link #jobStep}. */
  void populateForJobs(long seed, Invariant check) {
    populate(seed, true, check);
  }

  /**
   * Applies a round with one command about a job that is due every minute. The leader's clock
   * sometimes jumps in either direction.
   */
  Step jobStep(long seed) {
    SeededRandom dice = new SeededRandom(seed);
    jobClockMillis +=
        dice.oneIn(12)
            ? dice.pick(1, -1) * dice.pick(600_000L, 600_000L, 3_600_000L, YEAR_MILLIS)
            : dice.pick(100, 100, 60_000);
    jobClockMillis = Math.max(jobClockMillis, YEAR_MILLIS);
    Member member =
        dice.pick(List.copyOf(state.groups().get(state.groups().firstKey()).members().values()));
    Command command = LikelyJobCommand.draw(state, dice, member, jobClockMillis / 60_000 * 60_000);
    return Step.apply(
        TestCommands.round(
            new RoundId(PROPOSER, ++rounds),
            jobClockMillis,
            List.of(),
            List.of(CommandRequest.of(command))),
        state);
  }

  /** Raises the cluster to the latest level. Otherwise, a walk raises it in random steps. */
  Step raiseLevel() {
    return step(List.of(TestCommands.raiseLevel(FeatureLevel.LATEST)));
  }

  /** Applies a step of an outage, or sometimes any other. */
  Step claimStep(long seed) {
    SeededRandom dice = new SeededRandom(seed);
    return dice.oneIn(4) ? step(seed) : step(List.of(LikelyClaimCommand.draw(state, dice)));
  }

  /** Returns the current state. */
  public ClusterState state() {
    return state;
  }

  /** Applies the round that the seed produces, and returns its result. */
  public RoundResult apply(long seed) {
    return StateMachine.apply(state, round(new SeededRandom(seed)));
  }

  private Round round(SeededRandom dice) {
    List<Renewal> renewals = new ArrayList<>();
    for (Session session : state.sessions()) {
      if (dice.oneIn(3)) {
        renewals.add(new Renewal(session.id(), rounds).with(progress(session, dice)));
      }
    }
    List<CommandRequest> requests = new ArrayList<>();
    int count = dice.pick(0, 1, 1, 1, 1, 2, 3);
    for (int i = 0; i < count; i++) {
      requests.add(request(dice));
    }
    return TestCommands.round(new RoundId(PROPOSER, ++rounds), 1_000 * rounds, renewals, requests);
  }

  private static Map<String, ReplicationProgress> progress(Session session, SeededRandom dice) {
    Map<String, ReplicationProgress> progress = new TreeMap<>();
    for (String group : session.memberships().keySet()) {
      if (dice.oneIn(2)) {
        progress.put(group, new ReplicationProgress(dice.below(20), dice.pick(-1, 500)));
      }
    }
    return progress;
  }

  private CommandRequest request(SeededRandom dice) {
    if (!sentRequests.isEmpty() && dice.oneIn(10)) {
      return dice.pick(sentRequests);
    }
    RequestId id = id(dice);
    Actor actor = new Actor(dice.pick("alice", "bob"), dice.pick("", "upgrade"));
    CommandRequest request =
        new CommandRequest(id, actor, new LikelyCommand(state, dice, releaseWeight).draw());
    if (id != null) {
      sentRequests.add(request);
    }
    return request;
  }

  private @Nullable RequestId id(SeededRandom dice) {
    return dice.oneIn(2)
        ? TestCommands.requestId(
            dice.pick("cli-1", "cli-2"), sentRequests.size() + 1, state.revision())
        : null;
  }
}
