package io.baton.run.api;

import io.baton.run.os.ProcessInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes the processes that a holder's killed subprocesses have left running. Not thread-safe.
 *
 * <p>Before Linux 6.15, only a parent can reliably read an exit status. But a script that waits for
 * its children continues only when one of them exits. If the script is gone and all of them are
 * alive, a signal has ended it. That is never true of a script that starts a daemon and runs to its
 * end.
 */
final class KilledScripts {
  private record Wait(ProcessInfo script, List<ProcessInfo> children) {}

  private final ProcessInfo holder;
  private final Map<String, Wait> waits = new HashMap<>();
  private final Map<String, ProcessInfo> left = new HashMap<>();

  KilledScripts(ProcessInfo holder) {
    this.holder = holder;
  }

  boolean haveLeft(ProcessInfo process) {
    return left.containsKey(process.identity());
  }

  void scan() {
    left.values().removeIf(Holder::isGone);
    List.copyOf(left.values()).forEach(each -> addLeft(each, each.children()));
    for (Wait wait : List.copyOf(waits.values())) {
      // In this order, a script that ends normally between the checks does not look killed.
      boolean gone = Holder.isGone(wait.script());
      boolean continued = wait.children().stream().anyMatch(Holder::isGone);
      if (gone && !continued) {
        addLeft(wait.script(), wait.children());
      }
      if (gone || continued) {
        waits.remove(wait.script().identity());
      }
    }
    for (ProcessInfo script : holder.children()) {
      List<ProcessInfo> awaited = script.awaitedChildren();
      if (!awaited.isEmpty()) {
        waits.put(script.identity(), new Wait(script, awaited));
      }
    }
  }

  /** Leaves out a daemon, which has moved to a session of its own. */
  private void addLeft(ProcessInfo parent, List<ProcessInfo> children) {
    for (ProcessInfo child : children) {
      if (child.session() == parent.session() && left.put(child.identity(), child) == null) {
        addLeft(child, child.children());
      }
    }
  }
}
