package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.internal.health.CrashLoop;

/** Lets a supervisor report the starts and failures of its command, which the agent cannot see. */
public final class CrashLoops {
  private CrashLoops() {}

  /** Returns the detector behind the group's {@code /healthy} endpoint. */
  public static CrashLoop of(Agent agent, String group) {
    return ((RunningAgent) agent).engine().groupRuntimes().get(group).crashLoop();
  }
}
