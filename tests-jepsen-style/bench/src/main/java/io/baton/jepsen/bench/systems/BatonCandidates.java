package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.Candidates;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One agent in all groups, or agents that share a runtime and have one group each. */
public final class BatonCandidates implements Candidates {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Candidacy candidacy;
  private final String host;
  private final RoleListener roles;
  private final List<Agent> agents = new ArrayList<>();

  /** Starts the agents on the given host. The groups must exist. */
  public BatonCandidates(Candidacy candidacy, String host, Listener listener) {
    this.candidacy = candidacy;
    this.host = host;
    this.roles =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            listener.elected();
          }

          @Override
          public void onPassive(Cause cause) {
            if (cause == Cause.DEADLINE || cause == Cause.LOST) {
              listener.lost();
            }
          }
        };
    if (candidacy.sessionsPerElection() == 0) {
      start(
          candidacy.witness() ? Agent.builder().crashWitness() : Agent.builder(),
          candidacy.names(),
          host);
      return;
    }
    AgentRuntime runtime = new AgentRuntime();
    for (int i = 0; i < candidacy.sessionsPerElection(); i++) {
      for (String group : candidacy.names()) {
        start(Agent.builder().runtime(runtime).shutdownHook(false), List.of(group), host + "-" + i);
      }
    }
  }

  private void start(AgentBuilder builder, List<String> groups, String member) {
    builder.endpoints(candidacy.addresses().toArray(String[]::new)).host(host);
    groups.forEach(
        group -> builder.group(group).member(member).readiness(Readiness.READY).listener(roles));
    agents.add(builder.start());
  }

  /** A member learns who is active right after its join. */
  @Override
  public void awaitRegistered() throws InterruptedException {
    for (Agent agent : agents) {
      for (String group : agent.groups()) {
        Await.until(
            "the join of " + group, TIMEOUT, () -> !agent.group(group).activeMembers().isEmpty());
      }
    }
  }

  @Override
  public void resign() {
    agents.forEach(Agent::close);
  }
}
