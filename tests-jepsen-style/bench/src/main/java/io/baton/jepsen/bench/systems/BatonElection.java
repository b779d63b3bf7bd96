package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Two members of an active-passive group. A handover closes the agent of the active member. */
final class BatonElection implements ElectionPair {
  private final BatonNodes nodes;
  private final String group;
  private final AgentRuntime runtime = new AgentRuntime();
  private final BlockingQueue<Promotion> promotions = new LinkedBlockingQueue<>();
  private final Map<String, Agent> agents = new LinkedHashMap<>();
  private String active;

  private record Promotion(String member, long nanos) {}

  BatonElection(BatonNodes nodes) throws InterruptedException {
    this.nodes = nodes;
    this.group = nodes.group();
    startAgent("a");
    startAgent("b");
    this.active = promotions.take().member();
    awaitBoth();
  }

  private void startAgent(String member) {
    agents.put(
        member,
        nodes.agent(
            group,
            member,
            runtime,
            lease -> promotions.add(new Promotion(member, System.nanoTime()))));
  }

  private void awaitBoth() throws InterruptedException {
    ListMembersRequest request = ListMembersRequest.newBuilder().setGroup(group).build();
    var leader = nodes.cluster().admin(nodes.leader(), BatonNodes.TIMEOUT);
    Await.until(
        "two members",
        BatonNodes.TIMEOUT,
        () ->
            leader.listMembers(request).getMembersList().stream()
                    .filter(BatonElection::isCandidate)
                    .count()
                == 2);
  }

  private static boolean isCandidate(Member member) {
    return member.getPresence() == Presence.PRESENCE_PRESENT
        && member.getReadiness() == Readiness.READINESS_READY;
  }

  @Override
  public long handOver() throws InterruptedException {
    String leaving = active;
    long requestedNanos = System.nanoTime();
    Objects.requireNonNull(agents.get(leaving)).close();
    Promotion next = promotions.take();
    active = next.member();
    startAgent(leaving);
    awaitBoth();
    return next.nanos() - requestedNanos;
  }

  @Override
  public void close() {
    agents.values().forEach(Agent::close);
    runtime.close();
  }
}
