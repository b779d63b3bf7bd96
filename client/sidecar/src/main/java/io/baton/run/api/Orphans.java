package io.baton.run.api;

import io.baton.run.os.ProcessInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Records when and how the descendants of a {@link Holder} have lost their parents. Thread-safe.
 */
final class Orphans {
  private static final long OBSERVE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  record Orphan(ProcessInfo process, long foundAtNanos) {}

  private final int session;
  private final KilledScripts killedScripts;
  private final List<ProcessInfo> ancestors;
  private final Predicate<ProcessInfo> isDescendant;
  private final Map<String, Orphan> found = new HashMap<>();
  private long observedAtNanos = System.nanoTime() - OBSERVE_NANOS;

  /** Creates a record of the descendants that one of the holder's ancestors has adopted. */
  Orphans(ProcessInfo holder, List<ProcessInfo> ancestors, Predicate<ProcessInfo> isDescendant) {
    this.session = holder.session();
    this.killedScripts = new KilledScripts(holder);
    this.ancestors = ancestors;
    this.isDescendant = isDescendant;
  }

  /** Looks for new orphans, unless that was done a moment ago. */
  synchronized void observe() {
    if (System.nanoTime() - observedAtNanos >= OBSERVE_NANOS) {
      scan();
    }
  }

  /** Returns the living orphans that were first seen after the given time. */
  synchronized List<Orphan> since(long nanos) {
    scan();
    scan(); // A list of children that changes while it is read can skip an entry.
    return found.values().stream().filter(orphan -> orphan.foundAtNanos() - nanos > 0).toList();
  }

  synchronized boolean isOfKilledScript(Orphan orphan) {
    return killedScripts.haveLeft(orphan.process());
  }

  boolean hasLeftSession(Orphan orphan) {
    return orphan.process().session() != session;
  }

  private void scan() {
    observedAtNanos = System.nanoTime();
    found.values().removeIf(orphan -> Holder.isGone(orphan.process()));
    for (ProcessInfo ancestor : ancestors) {
      for (ProcessInfo child : ancestor.children()) {
        if (!child.exited() && isDescendant.test(child)) {
          found.putIfAbsent(child.identity(), new Orphan(child, System.nanoTime()));
        }
      }
    }
    killedScripts.scan();
  }
}
