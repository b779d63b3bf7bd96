package io.baton.run.guard;

import io.baton.run.guard.ProgramExit.Reason;
import io.baton.run.guard.ProgramStarter.Child;
import io.baton.run.os.Descendants;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command's processes: every descendant of the guard that does not belong to a running hook.
 * The command counts as exited only when none of them is left. Used by the guard's loop only.
 */
final class CommandTree {
  private static final int NO_PROCESS = 0;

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
   */
  private record Run(long id, Child child, boolean forking) {}

  private final ProgramStarter starter;
  private final RunningHooks hooks;
  private final GuardResponse.Sender supervisor;
  private final List<Long> killRequests = new ArrayList<>();
  private final Set<String> signalled = new HashSet<>();

  private State state = State.IDLE;
  private @Nullable Run run;
  private int mainPid = NO_PROCESS;
  private SignalReadiness readiness = new SignalReadiness(NO_PROCESS);
  private Signal stopSignal = Signal.TERM;
  private ExitStatus status = ExitStatus.killedBy(Signal.KILL);
  private Reason reason = Reason.NORMAL;

  CommandTree(ProgramStarter starter, RunningHooks hooks, GuardResponse.Sender supervisor) {
    this.starter = starter;
    this.hooks = hooks;
    this.supervisor = supervisor;
  }

  void start(long id, Program program, boolean forking) throws IOException {
    requireIdle();
    begin(id, starter.start(program, false), forking);
  }

  void startDirect(long id, Program program) throws IOException {
    requireIdle();
    begin(id, starter.startDirect(program), false);
  }

  private void requireIdle() throws IOException {
    if (state != State.IDLE) {
      throw new IOException("processes of the previous command are still running");
    }
  }

  private void begin(long id, Child child, boolean forking) {
    run = new Run(id, child, forking);
    state = State.RUNNING;
    reason = Reason.NORMAL;
    follow(child.pid());
    supervisor.send(id, new GuardResponse.Started());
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
      if (mainPid != NO_PROCESS) {
        ProcessInfo.of(mainPid).ifPresent(this::sendStopSignal);
      }
    }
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
      status = exitStatus;
    }
  }

  /** Acts on the current processes, and returns whether the caller must repeat that soon. */
  boolean advance(boolean guardHasChildren) {
    if (state == State.IDLE || (mainPid != NO_PROCESS && state != State.KILLING)) {
      return false;
    }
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
      Optional<ProcessInfo> daemon =
          run != null && run.forking() && status.isSuccess() ? daemon(roots) : Optional.empty();
      if (daemon.isPresent()) {
        follow(daemon.get().pid());
        return false;
      }
      reason = Reason.LEFT_PROCESSES;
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

  private List<ProcessInfo> roots() {
    List<ProcessInfo> children = Descendants.childrenOf(ThisProcess.PID);
    children.removeIf(hooks::owns);
    return children;
  }

  /**
   * Returns the new main process of a command that has daemonized: the oldest process that the
   * command left behind.
   */
  private Optional<ProcessInfo> daemon(List<ProcessInfo> roots) {
    return roots.stream()
        .filter(root -> !hooks.isBackgroundJob(root))
        .min(Comparator.comparingLong(ProcessInfo::startTicks).thenComparingInt(ProcessInfo::pid));
  }

  private void finish() {
    state = State.IDLE;
    signalled.clear();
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
