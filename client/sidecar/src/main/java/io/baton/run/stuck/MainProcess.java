package io.baton.run.stuck;

import io.baton.run.os.ProcessDetails;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThreadState;
import io.baton.run.stuck.ProcessSample.Activity;
import io.baton.run.stuck.ProcessSample.Halted;
import io.baton.run.stuck.ProcessSample.Usage;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Samples a program's main process, which is its oldest. Not thread-safe. */
public final class MainProcess {
  private static final int MAX_WRAPPERS = 4;

  /** A server may have many threads, so most samples read only the main one and halted ones. */
  private static final int SAMPLES_PER_SEARCH = 5;

  private final Supplier<List<Integer>> roots;
  private Optional<ProcessInfo> main = Optional.empty();
  private ProcessSample previous = ProcessSample.NONE;
  private long samples;

  MainProcess(Supplier<List<Integer>> roots) {
    this.roots = roots;
  }

  /** Returns the process that has started first. */
  public static Optional<ProcessInfo> oldestOf(Collection<Integer> pids) {
    return pids.stream()
        .flatMap(pid -> ProcessInfo.of(pid).stream())
        .min(Comparator.comparingLong(ProcessInfo::startTicks).thenComparingInt(ProcessInfo::pid));
  }

  /** Takes a sample. Unless it is {@code starting}, a working program may be reported as idle. */
  Activity activity(boolean starting) {
    main = main.flatMap(ProcessInfo::reread).or(() -> oldestOf(roots.get()));
    List<Halted> halted = main.map(each -> haltedThreads(unwrap(each).pid())).orElse(List.of());
    Map<Integer, Usage> usage = new HashMap<>();
    if (starting || !halted.isEmpty()) {
      ProcessEvidence.withDescendants(roots.get()).forEach(pid -> usage.put(pid, Usage.of(pid)));
    }
    ProcessSample earlier = previous;
    previous = new ProcessSample(halted, usage);
    return previous.since(earlier);
  }

  /** All threads count, because the main thread of a JVM only waits for the others. */
  private List<Halted> haltedThreads(int pid) {
    Stream<Integer> others =
        samples++ % SAMPLES_PER_SEARCH == 0
            ? ProcessDetails.threads(pid).stream()
            : previous.halted().stream().map(each -> each.thread().id());
    return Stream.concat(Stream.of(pid), others)
        .distinct()
        .flatMap(id -> ThreadState.withoutCall(pid, id).stream())
        .filter(thread -> thread.isStopped() || thread.isUninterruptible())
        .map(thread -> new Halted(thread, ProcessSample.ioOf(pid, thread.id())))
        .toList();
  }

  /** A script that only waits for one child is represented by that child. */
  private static ProcessInfo unwrap(ProcessInfo outermost) {
    ProcessInfo process = outermost;
    for (int i = 0; i < MAX_WRAPPERS; i++) {
      List<ProcessInfo> awaited = process.awaitedChildren();
      if (awaited.size() != 1) {
        break;
      }
      process = awaited.get(0);
    }
    return process;
  }
}
