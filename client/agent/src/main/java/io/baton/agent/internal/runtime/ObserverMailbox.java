package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.internal.concurrent.AsyncLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the latest view of each group to one observer, one at a time and in order. Views that
 * are superseded while the observer is busy are dropped, so a blocked observer occupies one thread
 * and no queue grows. Submitting a view never blocks.
 */
final class ObserverMailbox {
  private final ActiveObserver observer;
  private final Executor threads;
  private final AsyncLog log;
  private final Map<String, List<ActiveMember>> pending = new LinkedHashMap<>();
  private boolean delivering;

  ObserverMailbox(ActiveObserver observer, Executor threads, AsyncLog log) {
    this.observer = observer;
    this.threads = threads;
    this.log = log;
  }

  /**
   * Submits a view. If no thread is available, the view waits for the next change or {@link
   * #retry}.
   */
  void changed(String group, List<ActiveMember> activeMembers) {
    synchronized (pending) {
      pending.put(group, activeMembers);
    }
    boolean unused = retry();
  }

  /**
   * Schedules the delivery of pending views. Returns false if there still is no thread available.
   */
  boolean retry() {
    synchronized (pending) {
      if (delivering || pending.isEmpty()) {
        return true;
      }
      delivering = true;
    }
    try {
      threads.execute(this::deliver);
      return true;
    } catch (RuntimeException | Error e) {
      synchronized (pending) {
        delivering = false;
      }
      return false;
    }
  }

  private void deliver() {
    for (Map.Entry<String, List<ActiveMember>> view = next(); view != null; view = next()) {
      try {
        observer.changed(view.getKey(), view.getValue());
      } catch (Throwable e) { // Kotlin and Scala can throw undeclared checked exceptions
        log.error(
            "an observer of group " + view.getKey() + " failed: " + CallbackRun.describe(e), e);
      }
    }
  }

  private Map.@Nullable Entry<String, List<ActiveMember>> next() {
    synchronized (pending) {
      delivering = !pending.isEmpty();
      if (!delivering) {
        return null;
      }
      String group = pending.keySet().iterator().next();
      return Map.entry(group, pending.remove(group));
    }
  }
}
