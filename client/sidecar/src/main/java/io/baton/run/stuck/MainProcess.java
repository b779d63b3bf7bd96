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

/**
 * Samples a program's main process, which is its oldest, or those for which that one waits as a
 * script. Not thread-safe.
 */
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
    boolean search = samples++ % SAMPLES_PER_SEARCH == 0;
    List<Halted> halted =
        main.stream()
            .flatMap(script -> unwrap(script, MAX_WRAPPERS))
            .flatMap(process -> haltedThreads(process.pid(), search))
            .toList();
    Map<Integer, Usage> usage = new HashMap<>();
    if (starting || !halted.isEmpty()) {
      ProcessEvidence.withDescendants(roots.get()).forEach(pid -> usage.put(pid, Usage.of(pid)));
    }
    ProcessSample earlier = previous;
    previous = new ProcessSample(halted, usage);
    return previous.since(earlier);
  }

  /** All threads count, because the main thread of a JVM only waits for the others. */
  private Stream<Halted> haltedThreads(int pid, boolean search) {
    Stream<Integer> others =
        search
            ? ProcessDetails.threads(pid).stream()
            : previous.halted().stream().map(each -> each.thread().id());
    return Stream.concat(Stream.of(pid), others)
        .distinct()
        .flatMap(id -> ThreadState.withoutCall(pid, id).stream())
        .filter(thread -> thread.isStopped() || thread.isUninterruptible())
        .map(thread -> new Halted(thread, ProcessSample.ioOf(pid, thread.id())));
  }

  /**
   * A script that only waits for one pipeline is represented by the stages of that pipeline, each
   * of which the work needs. A single child is such a pipeline, and a server's workers are not.
   */
  private static Stream<ProcessInfo> unwrap(ProcessInfo process, int depth) {
    List<ProcessInfo> awaited = depth == 0 ? List.of() : process.awaitedChildren();
    return countPipesBetween(awaited) == awaited.size() - 1
        ? awaited.stream().flatMap(stage -> unwrap(stage, depth - 1))
        : Stream.of(process);
  }

  private static long countPipesBetween(List<ProcessInfo> processes) {
    List<String> inputs = pipes(processes, 0).toList();
    return pipes(processes, 1).filter(inputs::contains).count();
  }

  private static Stream<String> pipes(List<ProcessInfo> processes, int descriptor) {
    return processes.stream()
        .map(process -> ProcessDetails.openFile(process.pid(), descriptor))
        .filter(target -> target.startsWith("pipe:"))
        .distinct();
  }
}
