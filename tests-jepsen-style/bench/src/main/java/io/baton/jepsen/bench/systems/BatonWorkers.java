package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.uptime.Work;
import io.baton.jepsen.bench.uptime.Workers;

/** Members that run their work as the README's worker does. */
record BatonWorkers(Candidacy candidacy) implements Workers {
  @Override
  public Worker start(Work work) {
    Agent agent =
        Agent.builder()
            .endpoints(candidacy.addresses().toArray(String[]::new))
            .group(candidacy.names().get(0))
            .member(work.name())
            .start();
    agent.group().ready();
    work.startThread(() -> agent.group().runWhileActive(lease -> work.runWhile(lease::isValid)));
    return agent::close;
  }
}
