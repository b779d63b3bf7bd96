package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.IdleMembers;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/** Idle agents in one group that share their threads and connections. */
final class BatonMembers implements IdleMembers {
  private static final int PAGE = 1_000;

  private final BatonNodes nodes;
  private final AgentRuntime runtime = new AgentRuntime();
  private final List<Agent> agents = new ArrayList<>();
  private final String group;
  private final long joinedRevision;
  private final long setupNanos;
  private AdminServiceBlockingStub leader;

  /** Starts the agents, and blocks until all have joined. */
  BatonMembers(BatonNodes nodes, int members) throws InterruptedException {
    this.nodes = nodes;
    long startNanos = System.nanoTime();
    this.group = nodes.group();
    leader = nodes.cluster().admin(nodes.leader(), BatonNodes.TIMEOUT);
    long firstJoinNanos = System.nanoTime();
    for (int i = 0; i < members; i++) {
      agents.add(nodes.agent(group, "m" + i, runtime, lease -> {}));
    }
    Await.until(
        members + " members",
        BatonNodes.TIMEOUT,
        () -> agents.stream().allMatch(Agent::isConnected) && countPresent() == members);
    long joiningNanos = System.nanoTime() - firstJoinNanos;
    joinedRevision = nodes.revision();
    setupNanos = System.nanoTime() - startNanos - joiningNanos;
  }

  /**
   * Returns 0 after a timeout or a change of the leader, which so many cold starts on two cores can
   * cause.
   */
  private int countPresent() {
    try {
      return leader
          .getGroup(GetGroupRequest.newBuilder().setName(group).build())
          .getGroup()
          .getMembersPresent();
    } catch (StatusRuntimeException e) {
      System.err.println(nodes.name() + " could not count the joining members: " + e.getMessage());
      nodes
          .cluster()
          .leader()
          .ifPresent(index -> leader = nodes.cluster().admin(index, BatonNodes.TIMEOUT));
      return 0;
    }
  }

  @Override
  public long setupNanos() {
    return setupNanos;
  }

  @Override
  public int lostSessions() throws InterruptedException {
    int lost = 0;
    long next = joinedRevision + 1;
    while (next != 0) {
      ListEventsResponse page =
          nodes
              .cluster()
              .admin(nodes.leader(), BatonNodes.TIMEOUT)
              .listEvents(
                  ListEventsRequest.newBuilder()
                      .setGroup(group)
                      .setFromRevision(next)
                      .setLimit(PAGE)
                      .build());
      lost +=
          (int)
              page.getEventsList().stream()
                  .filter(event -> event.getType().equals("MEMBER_GONE"))
                  .count();
      next = page.getNextRevision();
    }
    return lost;
  }

  @Override
  public void close() {
    agents.parallelStream().forEach(Agent::close);
    runtime.close();
  }
}
