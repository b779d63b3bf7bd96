package io.baton.run.api;

import io.baton.run.os.ProcessInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/** Tells the command's processes, which the guard can kill, from all others. Not thread-safe. */
final class CommandProcesses {
  private static final int MAX_REMEMBERED = 1_024;

  private final IntSupplier guardPid;

  /** The latest callers, least recent first. No process can leave the guard's tree alive. */
  private final Map<String, Holder> remembered = new LinkedHashMap<>(16, 0.75f, true);

  CommandProcesses(IntSupplier guardPid) {
    this.guardPid = guardPid;
  }

  /** Returns the process with this PID, if it is a descendant of the guard. */
  Optional<Holder> find(int pid) {
    Optional<ProcessInfo> process = ProcessInfo.of(pid);
    if (process.isEmpty()) {
      return Optional.empty();
    }
    // The name changes if the process executes another program, which may be a mere relay.
    String key = process.get().identity() + " " + process.get().name();
    Holder holder = remembered.computeIfAbsent(key, _ -> trace(process.get()).orElse(null));
    if (remembered.size() > MAX_REMEMBERED) {
      remembered.remove(remembered.keySet().iterator().next());
    }
    return Optional.ofNullable(holder);
  }

  private Optional<Holder> trace(ProcessInfo process) {
    int guard = guardPid.getAsInt();
    // The first attempt fails if an ancestor exits during it.
    return traceOnce(process, guard)
        .or(() -> process.reread().flatMap(again -> traceOnce(again, guard)));
  }

  private static Optional<Holder> traceOnce(ProcessInfo process, int guard) {
    List<ProcessInfo> ancestors = new ArrayList<>();
    Optional<ProcessInfo> next = process.readParent();
    for (; next.isPresent(); next = next.get().readParent()) {
      ancestors.add(next.get());
      if (next.get().pid() == guard) {
        return Optional.of(new Holder(process, ancestors));
      }
    }
    return Optional.empty();
  }
}
