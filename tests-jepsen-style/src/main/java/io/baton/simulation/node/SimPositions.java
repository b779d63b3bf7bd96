package io.baton.simulation.node;

import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Simulates the replication positions of the members of the last group: active members advance, and the others trail behind. Members of other groups report no position, so that other failover rules decide there.
 */
public final class SimPositions {
  private static final long EVERY = SimScheduler.SECOND / 2;
  private static final int STEP = 20;
  private static final int FURTHEST_BEHIND = 300;

  private final SimulatedCluster world;
  private final Map<SimAgent, Long> said = new HashMap<>();

  private long furthest;

  public SimPositions(SimulatedCluster world) {
    this.world = world;
  }

  public void begin() {
    world
        .scheduler()
        .after(
            EVERY,
            () -> {
              String last = world.groups().get(world.groups().size() - 1);
              world.agents().stream().filter(a -> a.group().equals(last)).forEach(this::move);
              begin();
            });
  }

  private void move(SimAgent agent) {
    if (!agent.life().running()) {
      return;
    }
    long position = said.getOrDefault(agent, 0L);
    if (!agent.beliefs().isEmpty()) {
      position += world.random().nextInt(STEP);
      furthest = Math.max(furthest, position);
    } else if (world.random().nextInt(4) == 0) {
      long behind = world.random().nextInt(FURTHEST_BEHIND);
      position = Math.max(position, furthest - behind);
    }
    said.put(agent, position);
    agent.say(new MemberProgress(position, MemberProgress.NONE.resyncPermille()));
  }
}
