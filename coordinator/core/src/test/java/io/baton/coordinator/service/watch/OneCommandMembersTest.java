package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the sessions and members of processes that exist for one command. */
final class OneCommandMembersTest {
  private final Cluster cluster = new Cluster(2);

  private Agent join(String id) {
    Agent agent = new Agent(id);
    agent.forOneCommand = true;
    agent.connect(cluster.leader());
    cluster.commit();
    agent.join(Cluster.GROUP, id);
    cluster.commit();
    return agent;
  }

  private ClusterState state() {
    return cluster.leader().state();
  }

  private Group group() {
    return state().requireGroup(Cluster.GROUP);
  }

  @Test
  void aSilentOneExpiresWithoutATraceAndIsToldSo() {
    long revision = state().revision();
    Agent silent = join("silent");
    Agent alive = join("alive");
    assertThat(group().members().values()).hasSize(2).allMatch(Member::isForOneCommand);

    cluster.run(12_000, alive);

    assertThat(state().sessions()).extracting(Session::id).containsExactly(alive.session());
    assertThat(silent.stream.all(ToAgent.SessionGone.class)).hasSize(1);
    assertThat(group().members()).containsOnlyKeys("alive");
    assertThat(group().formerMembers()).isEmpty();
    assertThat(state().revision()).isEqualTo(revision);
  }

  @Test
  void oneThatNeverJoinsExpiresToo() {
    cluster.accept(new AgentCommand.OpenSession("agent", "", true));

    cluster.run(12_000);

    assertThat(state().sessions()).isEmpty();
  }

  @Test
  void aLaterMembershipHasAnotherIdAlsoAfterASnapshot() {
    Agent first = join("a");
    long joinRevision = first.joinRevision();
    cluster.accept(new AgentCommand.CloseSession(first.session()));
    cluster.install(cluster.leader(), cluster.servers.get(1));
    cluster.elect(cluster.servers.get(1));

    Agent second = join("a");

    assertThat(second.session()).isGreaterThan(first.session());
    assertThat(second.joinRevision()).isGreaterThan(joinRevision);
  }

  @Test
  void itGetsNoLeaseAndIsNotInAGroupWatch() {
    Agent agent = join("a");
    agent.report(List.of(), List.of());
    cluster.commit();

    assertThat(cluster.lease()).isNull();
    assertThat(new GroupViewCursor(Cluster.GROUP).next(state()).members()).isEmpty();
  }
}
