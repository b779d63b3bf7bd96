package io.baton.run.stuck;

import io.baton.run.os.ProcessInfo;
import io.baton.run.os.ThreadState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the state of a program's main process, which is its oldest. Not thread-safe. */
public final class MainProcess {
  private static final int MAX_WRAPPERS = 4;

  private final WatchedProgram program;
  private Optional<ProcessInfo> main = Optional.empty();

  MainProcess(WatchedProgram program) {
    this.program = program;
  }

  /** Returns the process that has started first. */
  public static Optional<ProcessInfo> oldestOf(Collection<Integer> pids) {
    return pids.stream()
        .flatMap(pid -> ProcessInfo.of(pid).stream())
        .min(Comparator.comparingLong(ProcessInfo::startTicks).thenComparingInt(ProcessInfo::pid));
  }

  /** Returns its main thread. A script that only waits for one child is represented by that. */
  Optional<ThreadState> read() {
    main = main.flatMap(ProcessInfo::reread).or(() -> oldestOf(program.processes()));
    return main.map(MainProcess::unwrap)
        .flatMap(process -> ThreadState.withoutCall(process.pid(), process.pid()));
  }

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
