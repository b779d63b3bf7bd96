package io.baton.agent.internal.stuck;

import java.util.List;

/**
 * A cycle of threads that wait for each other's locks, and the path that leads to it.
 *
 * @param stacks the watched thread, followed by the owner of the lock that each one waits for
 * @param permanent whether no wait in the cycle can time out or be interrupted
 */
record WaitCycle(List<ThreadStack> stacks, boolean permanent) {}
