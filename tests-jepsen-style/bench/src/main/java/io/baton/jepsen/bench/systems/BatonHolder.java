package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.uptime.Holder;
import org.jspecify.annotations.Nullable;

/** An agent that works while its lease is valid. */
final class BatonHolder implements Holder {
  private final AgentRuntime runtime = new AgentRuntime();
  private final Agent agent;
  private volatile @Nullable Lease newest;

  BatonHolder(BatonNodes nodes, int ttlMillis) throws InterruptedException {
    String group = nodes.createElections(1, ttlMillis).names().get(0);
    agent = nodes.agent(group, "holder", runtime, lease -> newest = lease);
  }

  @Override
  public long term() {
    Lease lease = newest;
    return lease != null && lease.isValid() ? lease.epoch() : 0;
  }

  @Override
  public void close() {
    agent.close();
    runtime.close();
  }
}
