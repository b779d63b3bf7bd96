package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;

/** Tells a supervisor whether its group needs its member. */
public final class Vacancies {
  private Vacancies() {}

  /** Returns whether the group is known to have a slot that no other member holds. */
  public static boolean existIn(Agent agent, String group) {
    GroupRuntime runtime = ((RunningAgent) agent).engine().groups().get(group).runtime();
    return runtime.membersView().hasSlotFor(runtime.settings().member());
  }
}
