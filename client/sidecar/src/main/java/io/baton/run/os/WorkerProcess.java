package io.baton.run.os;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A process that runs the same program as its parent, in its parent's session. The guard, the
 * command and each hook lead a session, so none of them is a worker.
 *
 * @param identity see {@link ProcessInfo#identity}
 */
public record WorkerProcess(String identity, int pid, int parent) {
  /** Python starts these helpers beside the first worker. */
  private static final Pattern HELPER =
      Pattern.compile("from multiprocessing\\.(resource_tracker|forkserver)");

  /** Returns the workers among the descendants of this process. */
  public static List<WorkerProcess> findAll() {
    return ProcessHandle.current()
        .descendants()
        .flatMap(handle -> ProcessInfo.of((int) handle.pid()).stream())
        .filter(WorkerProcess::isWorker)
        .map(process -> new WorkerProcess(process.identity(), process.pid(), process.parent()))
        .toList();
  }

  private static boolean isWorker(ProcessInfo process) {
    if (ProcessInfo.of(process.parent()).filter(p -> p.session() == process.session()).isEmpty()) {
      return false;
    }
    String program = ProcessDetails.executable(process.pid());
    String arguments = ProcessDetails.commandLine(process.pid());
    boolean sameProgram =
        ProcessDetails.isUnchangedFork(process.pid())
            || (!program.isEmpty() && program.equals(ProcessDetails.executable(process.parent())));
    return sameProgram && !arguments.isEmpty() && !HELPER.matcher(arguments).find();
  }
}
