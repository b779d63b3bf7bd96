package io.baton.run.guard;

import io.baton.run.guard.ProgramExit.Reason;
import io.baton.run.guard.ProgramStarter.Child;
import io.baton.run.os.Descendants;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The command's processes: every descendant of the guard that does not belong to a running hook.
 * The command counts as exited only when none of them is left. Used by the guard's loop only.
 */
final class CommandTree {
  private static final int NO_PROCESS = 0;
  private static final Signal SIGPIPE = new Signal(13);

  /** SIGABRT, SIGBUS, SIGKILL and SIGSEGV. */
  private static final List<Signal> CRASHES =
      List.of(new Signal(6), new Signal(7), Signal.KILL, new Signal(11));

  private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private enum State {
    /** No command is running. Background processes of hooks may still be running. */
    IDLE,
    RUNNING,
    /** The stop signal was sent; processes that are left behind get it too. */
    STOPPING,
    KILLING
  }

  /**
   * One run of the command. It has the id of the start request, because the command's exit is the
   * response to that request.
   *
   * @param maxDaemonAge after a successful exit of the main process, the oldest process that is
   *     younger than this takes its place
   * @param awaitsBackgroundWork whether the command runs for as long as it has background work
   */
  private record Run(long id, Child child, Duration maxDaemonAge, boolean awaitsBackgroundWork) {}

  private final ProgramStarter starter;
  private final RunningHooks hooks;
  private final GuardLog log;
  private final GuardResponse.Sender supervisor;
  private final List<Long> killRequests = new ArrayList<>();
  private final Set<String> signalled = new HashSet<>();

  /** The daemons that the command has left beside the one that became its main process. */
  private final Map<Integer, String> otherDaemons = new HashMap<>();

  private State state = State.IDLE;
  private @Nullable Run run;
  private int mainPid = NO_PROCESS;

  /** Until when the main process may be ending because its predecessor has told it to. */
  private long handoverEndNanos;

  /** A process of the background work for which the command waits after its main process. */
  private @Nullable ProcessInfo awaited;

  private SignalReadiness readiness = new SignalReadiness(NO_PROCESS);
  private Signal stopSignal = Signal.TERM;
  private ExitStatus status = ExitStatus.killedBy(Signal.KILL);
  private Reason reason = Reason.NORMAL;

  CommandTree(
      ProgramStarter starter, RunningHooks hooks, GuardLog log, GuardResponse.Sender supervisor) {
    this.starter = starter;
    this.hooks = hooks;
    this.log = log;
    this.supervisor = supervisor;
  }

  void start(long id, Program program, Duration maxDaemonAge) throws IOException {
    requireIdle();
    begin(new Run(id, starter.start(program, false), maxDaemonAge, false));
  }

  void startDirect(long id, Program program) throws IOException {
    requireIdle();
    begin(new Run(id, starter.startDirect(program), Duration.ZERO, true));
  }

  private void requireIdle() throws IOException {
    if (state != State.IDLE) {
      throw new IOException("processes of the previous command are still running");
    }
  }

  private void begin(Run next) {
    starter.expectDaemon();
    run = next;
    state = State.RUNNING;
    reason = Reason.NORMAL;
    handoverEndNanos = 0;
    follow(next.child().pid());
    supervisor.send(next.id(), new GuardResponse.Started());
  }

  private void follow(int pid) {
    mainPid = pid;
    readiness = new SignalReadiness(pid);
  }

  /** Signals the main process, and returns whether the signal was sent. */
  boolean signal(Signal signal, boolean onlyIfHandled) {
    if (mainPid == NO_PROCESS || (onlyIfHandled && !readiness.admit(signal))) {
      return false;
    }
    ThisProcess.signalChild(mainPid, signal);
    return true;
  }

  void stop(Signal signal) {
    if (state == State.RUNNING) {
      state = State.STOPPING;
      stopSignal = signal;
      cutBackgroundWorkShort(signal);
      if (mainPid != NO_PROCESS) {
        ProcessInfo.of(mainPid).ifPresent(this::sendStopSignal);
      }
    }
  }

  /** A command whose background work does not finish has failed, whatever its main process said. */
  private void cutBackgroundWorkShort(Signal signal) {
    if (awaited != null && status.isSuccess()) {
      status = ExitStatus.killedBy(signal);
    }
    awaited = null;
  }

  private void sendStopSignal(ProcessInfo child) {
    if (signalled.add(child.identity())) {
      ThisProcess.signalChild(child.pid(), stopSignal);
      if (child.stopped()) {
        ThisProcess.signalChild(child.pid(), Signal.CONT);
      }
    }
  }

  /** Kills all processes, and responds to the request once they are gone. */
  void kill(long id) {
    killRequests.add(id);
    beginKilling();
  }

  /** Kills all processes because the lease has expired. */
  void expire() {
    if (state != State.KILLING) {
      reason = Reason.LEASE_EXPIRED;
    }
    beginKilling();
  }

  private void beginKilling() {
    state = State.KILLING;
    cutBackgroundWorkShort(Signal.KILL);
    if (mainPid != NO_PROCESS) {
      // Signal the process group first. This needs no scan of /proc, and reaches most processes of
      // most commands.
      ThisProcess.signalChildGroup(mainPid, Signal.KILL);
      ThisProcess.signalChild(mainPid, Signal.KILL);
    }
  }

  void onExit(int pid, ExitStatus exitStatus) {
    if (pid == mainPid) {
      mainPid = NO_PROCESS;
      status = wasStoppedByPredecessor(exitStatus) ? status : exitStatus;
    }
    // An exit code or SIGTERM may be the ordinary end of a helper.
    String daemon = otherDaemons.remove(pid);
    if (daemon != null
        && state == State.RUNNING
        && mainPid != NO_PROCESS
        && CRASHES.stream().anyMatch(exitStatus::isCausedBy)) {
      log.println(
          "baton: the command's process "
              + daemon
              + ", PID "
              + pid
              + ", "
              + exitStatus
              + "; killing the others");
      beginKilling();
    }
  }

  /** A script that kills its helper and exits has finished, although the helper was followed. */
  private boolean wasStoppedByPredecessor(ExitStatus exitStatus) {
    return state == State.RUNNING
        && KernelTimer.nowNanos() < handoverEndNanos
        && (exitStatus.isCausedBy(Signal.TERM) || exitStatus.isCausedBy(SIGPIPE));
  }

  /** Acts on the current processes, and returns whether the caller must repeat that soon. */
  boolean advance(boolean guardHasChildren) {
    if (state == State.IDLE || (mainPid != NO_PROCESS && state != State.KILLING)) {
      return false;
    }
    // The wait can take hours, so it reads one process instead of listing all of them.
    if (awaited != null && awaited.reread().filter(this::isBackgroundWork).isPresent()) {
      return true;
    }
    awaited = null;
    List<ProcessInfo> roots = guardHasChildren ? roots() : List.of();
    if (roots.isEmpty()) {
      // If the guard still has children although no hook is running, /proc is hiding them.
      // This happens to setuid processes if /proc is mounted with hidepid.
      boolean hidden = guardHasChildren && hooks.isEmpty();
      if (!hidden) {
        finish();
      }
      return hidden;
    }
    if (state == State.RUNNING) {
      if (followDaemon(roots)) {
        return false;
      }
      awaited = roots.stream().filter(this::isBackgroundWork).findFirst().orElse(null);
      if (awaited != null) {
        // No signal announces that a process has detached.
        return true;
      }
      roots.stream()
          .filter(root -> !LeftProcesses.isToolDaemon(root))
          .findFirst()
          .ifPresent(this::onLeftProcess);
      state = State.KILLING;
    }
    for (ProcessInfo root : roots) {
      if (state == State.STOPPING) {
        // Signal only the top-level processes, because a daemon such as nginx shuts its workers
        // down itself.
        sendStopSignal(root);
      } else {
        Descendants.killTree(root.pid());
      }
    }
    return true;
  }

  /** A job's daemon may be doing the job's work, so a job whose daemon is killed has failed. */
  private void onLeftProcess(ProcessInfo process) {
    reason = Reason.LEFT_PROCESSES;
    if (run != null && run.awaitsBackgroundWork()) {
      log.println(
          "baton: killing "
              + process.name()
              + ", PID "
              + process.pid()
              + ", which the command left behind, so that it cannot outlive the lock; keep the work in the foreground");
      status = status.isSuccess() ? ExitStatus.killedBy(Signal.KILL) : status;
    }
  }

  private List<ProcessInfo> roots() {
    List<ProcessInfo> children = Descendants.childrenOf(ThisProcess.PID);
    children.removeIf(hooks::owns);
    return children;
  }

  /** Makes the oldest process that the command has left behind its main process, if it may. */
  private boolean followDaemon(List<ProcessInfo> roots) {
    if (run == null || !status.isSuccess()) {
      return false;
    }
    Duration maxAge = run.maxDaemonAge();
    List<ProcessInfo> daemons =
        roots.stream()
            .filter(root -> !hooks.isBackgroundJob(root) && !LeftProcesses.isToolDaemon(root))
            .filter(root -> !LeftProcesses.isHousekeeping(root))
            .filter(root -> root.age().compareTo(maxAge) < 0)
            .toList();
    daemons.forEach(daemon -> otherDaemons.put(daemon.pid(), daemon.name()));
    Optional<ProcessInfo> oldest =
        daemons.stream()
            .min(
                Comparator.comparingLong(ProcessInfo::startTicks)
                    .thenComparingInt(ProcessInfo::pid));
    oldest.ifPresent(daemon -> {
      follow(daemon.pid());
      otherDaemons.remove(daemon.pid());
      handoverEndNanos = KernelTimer.nowNanos() + HANDOVER_NANOS;
      starter.expectDaemon();
      log.println(
          "baton: the command's main process is now " + daemon.name() + ", PID " + daemon.pid());
    });
    return oldest.isPresent();
  }

  private boolean isBackgroundWork(ProcessInfo root) {
    // The first process leads the command's session.
    return run != null
        && run.awaitsBackgroundWork()
        && LeftProcesses.isBackgroundWork(root, run.child().pid());
  }

  private void finish() {
    state = State.IDLE;
    signalled.clear();
    otherDaemons.clear();
    hooks.forgetJobs();
    Run finished = run;
    run = null;
    if (finished != null) {
      supervisor.send(
          finished.id(), new GuardResponse.Exited(finished.child().exit(status, reason)));
    }
    killRequests.forEach(id -> supervisor.send(id, GuardResponse.OK));
    killRequests.clear();
  }
}
