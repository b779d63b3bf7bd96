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
 * What one observer has still to be told: the latest view of each group. It is told of one at a
 * time, in order; views that were overtaken while it was busy are left out, so that an observer
 * that blocks holds one thread and nothing grows. Changing a view never blocks.
 */
final class ObserverMailbox {
  private final ActiveObserver observer;
  private final Executor threads;
  private final AsyncLog log;
  private final Map<String, List<ActiveMember>> untold = new LinkedHashMap<>();
  private boolean telling;

  ObserverMailbox(ActiveObserver observer, Executor threads, AsyncLog log) {
    this.observer = observer;
    this.threads = threads;
    this.log = log;
  }

  /** Without a thread to tell it, the view waits for the next change, or a {@link #retry}. */
  void changed(String group, List<ActiveMember> present) {
    synchronized (untold) {
      untold.put(group, present);
    }
    boolean unused = retry();
  }

  /** Has told what waits; false if there still is no thread for it. */
  boolean retry() {
    synchronized (untold) {
      if (telling || untold.isEmpty()) {
        return true;
      }
      telling = true;
    }
    try {
      threads.execute(this::tell);
      return true;
    } catch (RuntimeException | Error e) {
      synchronized (untold) {
        telling = false;
      }
      return false;
    }
  }

  private void tell() {
    for (Map.Entry<String, List<ActiveMember>> view = next(); view != null; view = next()) {
      try {
        observer.changed(view.getKey(), view.getValue());
      } catch (Throwable e) { // Kotlin and Scala throw checked exceptions undeclared
        log.error(
            "an observer of group " + view.getKey() + " failed: " + CallbackRun.describe(e), e);
      }
    }
  }

  private Map.@Nullable Entry<String, List<ActiveMember>> next() {
    synchronized (untold) {
      telling = !untold.isEmpty();
      if (!telling) {
        return null;
      }
      String group = untold.keySet().iterator().next();
      return Map.entry(group, untold.remove(group));
    }
  }
}
