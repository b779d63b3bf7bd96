package io.baton.agent.internal.definition;

import io.baton.agent.internal.base.OptionalRoleWork;

/**
 * What a member's work needs from its group's mode.
 *
 * @param singleActive whether the member explicitly declares active-passive
 * @param listener says whether the member's listener has work that is bound to the role
 */
public record RoleRequirement(boolean singleActive, OptionalRoleWork listener) {
  public static final RoleRequirement NONE = new RoleRequirement(false, () -> false);

  public boolean appliesToListener() {
    return singleActive && listener.hasRoleWork();
  }
}
