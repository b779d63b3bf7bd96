package io.baton.coordinator.service.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.MemoryCoordinator;
import io.baton.coordinator.service.RecordedReply;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests who is served, delayed or refused while more commands wait than the log can take. */
final class OverloadedLogTest {
  private static final Command CHEAP = new GroupCommand.DeleteGroup("missing", 0);
  private static final GroupSpec LARGE = GroupSpec.of(GroupMode.SHARDED, 16_384);

  private final Cluster cluster = new Cluster(2);
  private final MemoryCoordinator leader = cluster.leader();
  private int sequence;

  @Test
  void aFullQueueRefusesNewSessionsButClosesNoStream() {
    Agent agent = cluster.agent("m");
    fillQueue();

    agent.join(Cluster.GROUP, "m");

    assertThat(agent.stream.closed()).isNull();
    assertThat(new Agent("late").connect(leader).closed())
        .isEqualTo(new RequestFailure.Overloaded());
    assertThat(new Agent("stranger").connect(leader, 1, agent.session()).closed())
        .isEqualTo(new RequestFailure.Overloaded());
  }

  @Test
  void aHolderReconnectsAndRenewsAheadOfAFullQueue() {
    Agent holder = cluster.member("m");
    RecordedReply<Outcome> last = fillQueue();

    holder.connect(leader);
    holder.connection.whenReady(holder::keepAlive);
    IntStream.range(0, 3).forEach(_ -> cluster.commitOne());

    assertThat(holder.stream.closed()).isNull();
    assertThat(holder.stream.all(ToAgent.Ack.class)).hasSize(1);
    assertThat(last.isPending()).isTrue();
  }

  @Test
  void repeatedReconnectsDoNotLengthenAFullQueue() {
    Agent holder = cluster.member("m");
    fillQueue();
    AtomicBoolean reads = new AtomicBoolean();

    var earlier = holder.connect(leader);
    holder.connect(leader, ++holder.streamNumber, holder.session());
    holder.connection.whenReady(() -> reads.set(true));

    assertThat(earlier.closed()).isInstanceOf(RequestFailure.Replaced.class);
    assertThat(reads).isFalse();
  }

  @Test
  void operatorsCommandsKeepNoAgentOut() {
    RecordedReply<Outcome> last = operate(2 * RoundBatcher.MAX_WAITING, CHEAP);

    assertThat(last.failure()).isEqualTo(new RequestFailure.Overloaded());
    assertThat(new Agent("late").connect(leader).closed()).isNull();
  }

  @Test
  void aSessionsCommandWaitsForOneRoundOfOperatorsCommandsAtMost() {
    RecordedReply<Outcome> last = operate(3 * RoundBatcher.MAX_OPERATIONS, CHEAP);
    RecordedReply<Outcome> report = leader.submit(TestCommands.openSession("x"));

    IntStream.range(0, 3).forEach(_ -> cluster.commitOne());
    assertThat(report.isPending()).isFalse();
    assertThat(last.isPending()).isTrue();
    cluster.commit();
    assertThat(last.answer()).isNotNull();
  }

  static List<Command> expensiveCommands() {
    return List.of(
        new OperatorCommand.Pause("", 0),
        new OperatorCommand.DrainHost("host", true, 0, 0),
        new OperatorCommand.Pause("large", 0),
        new GroupCommand.UpdateGroup("large", LARGE, 0),
        new GroupCommand.CreateGroup("large", LARGE));
  }

  @ParameterizedTest
  @MethodSource("expensiveCommands")
  void onlyOneExpensiveCommandIsAheadOfARenewal(Command command) {
    cluster.accept(new GroupCommand.CreateGroup("large", LARGE));
    long before = cluster.proposed(command.getClass());
    cluster.quorum = false;

    RecordedReply<Outcome> last = operate(3, command);
    cluster.run(200);

    assertThat(cluster.proposed(command.getClass()) - before).isOne();
    cluster.quorum = true;
    cluster.commit();
    assertThat(last.answer()).isNotNull();
  }

  @Test
  void onlyOneJoinOfALargeShardedGroupIsAheadOfARenewal() {
    cluster.accept(new GroupCommand.CreateGroup("large", LARGE));
    Agent holder = cluster.member("m");
    long before = cluster.proposed(AgentCommand.Join.class);
    cluster.quorum = false;

    for (int i = 0; i < 4; i++) {
      // Without a session, the join is cheap to apply, but the leader does not know that.
      leader.submit(JoinBuilder.of(1_000, "large", "m" + i).build());
    }
    holder.keepAlive();
    cluster.run(200);
    cluster.commitOne();
    cluster.commitOne();

    assertThat(holder.stream.all(ToAgent.Ack.class)).hasSize(1);
    assertThat(cluster.proposed(AgentCommand.Join.class) - before).isEqualTo(3);
  }

  @Test
  void commandsThatAreHeldBackFailWithTheLeadership() {
    RecordedReply<Outcome> last = operate(2 * RoundBatcher.MAX_OPERATIONS, CHEAP);

    cluster.elect(cluster.servers.get(1));
    assertThat(last.failure()).isInstanceOf(RequestFailure.NotLeader.class);

    cluster.elect(leader);
    RecordedReply<Outcome> next = operate(1, CHEAP);
    cluster.commit();
    assertThat(next.answer()).isNotNull();
  }

  /** Queues commands like those of sessions, so that the queue stays full for several rounds. */
  private RecordedReply<Outcome> fillQueue() {
    for (int i = 0; i < RoundBatcher.MAX_WAITING + 4 * RoundBatcher.MAX_OPERATIONS; i++) {
      leader.submit(CHEAP);
    }
    return leader.submit(CHEAP);
  }

  /** Sends an operator's command several times, and returns the last reply. */
  private RecordedReply<Outcome> operate(int times, Command command) {
    RecordedReply<Outcome> reply = new RecordedReply<>();
    for (int i = 0; i < times; i++) {
      reply = new RecordedReply<>();
      leader.node.submit(
          new CommandRequest(
              TestCommands.requestId("operator", ++sequence, 1), Actor.SYSTEM, command),
          reply);
    }
    return reply;
  }
}
