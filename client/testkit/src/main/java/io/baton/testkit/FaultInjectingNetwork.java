package io.baton.testkit;

import io.baton.coordinator.service.AgentStream;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.OpenRequest;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.ToAgent;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sits between the agents and the coordinator, and drops all messages to and from the agents of partitioned members. It learns which members an agent has from the agent's join messages. Only the coordinator's thread uses it.
 */
final class FaultInjectingNetwork {
  private final Set<String> cutOff = new HashSet<>();
  private final Map<String, Set<String>> membersByAgent = new HashMap<>();
  private final Set<Line> lines = new LinkedHashSet<>();

  void cut(String member) {
    cutOff.add(member);
  }

  boolean isCut(String member) {
    return cutOff.contains(member);
  }

  /**
   * Ends a member's partition. Its streams may have lost messages, so they are reset, and the agent opens new ones.
   */
  void mend(String member) {
    if (cutOff.remove(member)) {
      List.copyOf(lines).stream()
          .filter(line -> line.members.contains(member))
          .forEach(Line::reset);
    }
  }

  /**
   * Returns a wrapper of the coordinator's API whose agent streams pass through this network.
   */
  CoordinatorApi before(CoordinatorApi node) {
    return new Front(node);
  }

  /**
   * One agent stream, in both directions.
   */
  private final class Line implements AgentStream, CoordinatorApi.AgentConnection {
    private final Set<String> members;
    private final AgentStream agent;
    private CoordinatorApi.@Nullable AgentConnection coordinator;

    Line(Set<String> members, AgentStream agent) {
      this.members = members;
      this.agent = agent;
    }

    boolean passes() {
      return members.stream().noneMatch(cutOff::contains);
    }

    void reset() {
      closed();
      agent.close(new RequestFailure.OutcomeUnknown());
    }

    @Override
    public void send(ToAgent message) {
      if (passes()) {
        agent.send(message);
      }
    }

    @Override
    public void close(RequestFailure why) {
      if (passes()) {
        lines.remove(this);
        agent.close(why);
      }
    }

    @Override
    public void received(FromAgent message) {
      if (message instanceof FromAgent.Join join) {
        members.add(join.member());
      }
      if (coordinator != null && passes()) {
        coordinator.received(message);
      }
    }

    @Override
    public void whenReady(Runnable takeNext) {
      if (coordinator == null) {
        takeNext.run();
      } else {
        coordinator.whenReady(takeNext);
      }
    }

    @Override
    public void closed() {
      lines.remove(this);
      if (coordinator != null) {
        coordinator.closed();
        coordinator = null;
      }
    }
  }

  private final class Front implements CoordinatorApi {
    private final CoordinatorApi node;

    Front(CoordinatorApi node) {
      this.node = node;
    }

    @Override
    public AgentConnection open(OpenRequest open, AgentStream stream) {
      Line line =
          new Line(membersByAgent.computeIfAbsent(open.agentId(), id -> new HashSet<>()), stream);
      lines.add(line);
      if (line.passes()) {
        line.coordinator = node.open(open, line);
      }
      return line;
    }

    @Override
    public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
      node.submit(request, reply);
    }

    @Override
    public <T> void read(
        boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply) {
      node.read(linearizable, query, reply);
    }

    @Override
    public Subscription watch(long fromRevision, String group, WatchSink sink) {
      return node.watch(fromRevision, group, sink);
    }

    @Override
    public Subscription watchGroup(
        String group, long fromRevision, String clusterId, GroupSink sink) {
      return node.watchGroup(group, fromRevision, clusterId, sink);
    }

    @Override
    public Subscription leaders(Consumer<LeaderHint> listener) {
      return node.leaders(listener);
    }

    @Override
    public void drain() {
      node.drain();
    }
  }
}
