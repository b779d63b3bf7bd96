package io.baton.agent;

import java.util.List;

/**
 * Receives the active members of a group. The agent calls an observer when it joins the group and
 * after every change, whether or not its own member is active. Register an observer with {@link
 * Agent#observe}.
 */
@FunctionalInterface
public interface ActiveObserver {
  /**
   * Called with the current active members of a group.
   *
   * <p>Calls are made in order, one at a time. A call may block without affecting leases or other
   * observers. Views that are superseded in the meantime are skipped, but the latest view is always
   * delivered.
   *
   * @param group the group's name
   * @param active the active members, ordered by slot; empty if there are none
   */
  void changed(String group, List<ActiveMember> active);
}
