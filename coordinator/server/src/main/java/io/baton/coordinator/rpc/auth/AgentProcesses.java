package io.baton.coordinator.rpc.auth;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The credentials with which agents' processes have last authenticated. An agent restarts its
 * leader watch when its certificate changes, so the watch shows what its next session stream will
 * use. Thread-safe.
 */
public final class AgentProcesses {
  private static final int MAX_FORMER = 4_096;
  private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);

  /** The open watches, newest first. Through a balancer, a process can have several. */
  private final Map<String, Deque<Caller>> watching = new HashMap<>();

  private final Map<String, Former> former = new RecentMap<>(MAX_FORMER);

  private record Former(String name, long leftNanos) {}

  synchronized void watchStarted(Caller caller) {
    if (caller.isAuthenticated() && !caller.agent().process().isEmpty()) {
      watching.computeIfAbsent(caller.agent().process(), key -> new ArrayDeque<>(1)).push(caller);
    }
  }

  /** Called at the end of any call. */
  @SuppressWarnings("ReferenceEquality") // each call has its own instance
  synchronized void watchEnded(Caller caller) {
    Deque<Caller> open = watching.get(caller.agent().process());
    if (open != null && open.removeIf(each -> each == caller) && open.isEmpty()) {
      watching.remove(caller.agent().process());
      former.put(caller.agent().process(), new Former(caller.name(), System.nanoTime()));
    }
  }

  /** Returns the current credentials of the caller's process, if it has an open leader watch. */
  public synchronized Optional<Caller> current(Caller caller) {
    return Optional.ofNullable(watching.get(caller.agent().process())).map(Deque::getFirst);
  }

  /** Returns the name under which the caller's process has authenticated within the last hour. */
  synchronized Optional<String> recentName(Caller caller) {
    return current(caller)
        .map(Caller::name)
        .or(() ->
            Optional.ofNullable(former.get(caller.agent().process()))
                .filter(each -> System.nanoTime() - each.leftNanos() < MEMORY_NANOS)
                .map(Former::name));
  }
}
