package io.baton.run.guard;

import io.baton.run.guard.ControlSocket.Frame;
import io.baton.run.guard.ProgramExit.Reason;
import io.baton.run.os.Descendants;
import io.baton.run.os.Descriptor;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.KernelTimer;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import io.baton.run.os.SignalQueue;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The guard's event loop: it serves the supervisor's requests, reaps children and enforces the
 * deadline. It is the only thread that reaps, so a child's PID stays valid while the loop uses it.
 */
final class GuardLoop {
  private static final long NO_DEADLINE = Long.MAX_VALUE;
  private static final int RECHECK_MILLIS = 25;
  private static final long CLEANUP_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * The request id for the cleanup hook's response. The supervisor never uses this id for a
   * request.
   */
  private static final long CLEANUP_ID = -1;

  private enum State {
    SERVING,
    /** The deadline has passed or the supervisor is gone: every process is being killed. */
    KILLING,
    /** The hook for an expired lease is running. */
    CLEANUP,
    /** No process is left, and none starts before the supervisor removes the deadline. */
    EXPIRED
  }

  private final ControlSocket socket;
  private final GuardLog log;
  private final Containment containment;
  private final String epochFile;
  private final SignalQueue signals = new SignalQueue(Signal.mask(Signal.CHLD, Signal.CONT));
  private final DeadlineTimers timers;
  private final RunningHooks hooks;
  private final CommandTree command;

  /**
   * The deferred requests: a Disarm that must wait for the cleanup after an expiry, and all
   * requests that arrived after that Disarm.
   */
  private final Deque<Frame> deferred = new ArrayDeque<>();

  private State state = State.SERVING;
  private long deadlineNanos = NO_DEADLINE;
  private long cleanupDeadlineNanos;
  private @Nullable Program onExpiry;
  private boolean supervisorGone;
  private List<String> reports = List.of();

  GuardLoop(
      ControlSocket socket,
      GuardRequest.Configure configuration,
      ProgramStarter starter,
      GuardLog log)
      throws IOException {
    this.socket = socket;
    this.log = log;
    containment = configuration.containment();
    epochFile = configuration.epochFile();
    timers = new DeadlineTimers(containment);
    hooks = new RunningHooks(starter, log, this::respond);
    command = new CommandTree(starter, hooks, log, this::respond);
  }

  /** Returns the crash reports to deliver, when the supervisor is gone and no process is left. */
  List<String> run() throws IOException {
    while (true) {
      // Handle requests before checking the deadline. If the guard was frozen, a pending request
      // may extend the deadline.
      readRequests();
      expireIfDue();
      boolean hasChildren = ThisProcess.reapChildren(this::onExit);
      boolean busy = hooks.advance(hasChildren);
      busy |= command.advance(hasChildren);
      if (advanceExpiry(hasChildren)) {
        continue;
      }
      if (supervisorGone && state == State.EXPIRED) {
        return reports;
      }
      awaitEvent(busy || state == State.KILLING || state == State.CLEANUP);
    }
  }

  private void awaitEvent(boolean recheck) throws IOException {
    int timeoutMillis = recheck ? RECHECK_MILLIS : -1;
    boolean _ =
        supervisorGone
            ? Descriptor.awaitReadable(timeoutMillis, signals.descriptor())
            : Descriptor.awaitReadable(timeoutMillis, signals.descriptor(), socket.descriptor());
    while (signals.poll().isPresent()) {
      // SIGCHLD and SIGCONT only wake the loop.
    }
  }

  private void readRequests() throws IOException {
    while (!supervisorGone && socket.descriptor().isReadable()) {
      supervisorGone = !socket.fill();
    }
    for (Frame frame = socket.poll(); frame != null; frame = socket.poll()) {
      dispatch(frame);
    }
  }

  private void dispatch(Frame frame) throws IOException {
    GuardRequest request = MessageCodec.decodeRequest(frame.fields());
    if (request instanceof GuardRequest.LeaveReports leave) {
      // Never deferred, because a withdrawal must count even if the supervisor is gone next.
      reports = leave.reports();
      respond(frame.id(), GuardResponse.OK);
      return;
    }
    boolean cleaning = state == State.KILLING || state == State.CLEANUP;
    boolean waits = !deferred.isEmpty() || (cleaning && request instanceof GuardRequest.Disarm);
    if (waits && !(request instanceof GuardRequest.Ping)) {
      deferred.add(frame);
      return;
    }
    try {
      handle(frame.id(), request);
    } catch (IOException e) {
      respond(frame.id(), new GuardResponse.Failed(String.valueOf(e.getMessage())));
    }
  }

  private void handle(long id, GuardRequest request) throws IOException {
    if (request instanceof GuardRequest.StartCommand start) {
      requireUnexpired();
      command.start(id, start.program(), start.maxDaemonAge());
    } else if (request instanceof GuardRequest.StartDirect start) {
      requireUnexpired();
      command.startDirect(id, start.program());
    } else if (request instanceof GuardRequest.RunHook hook) {
      requireUnexpired();
      hooks.start(id, hook.program(), hook.check());
    } else if (request instanceof GuardRequest.RunAction action) {
      requireUnexpired();
      hooks.startAction(id, action);
    } else if (request instanceof GuardRequest.KillCommand) {
      expireIfDue(); // the supervisor also kills at the deadline, and that is no crash
      command.kill(id);
    } else if (request instanceof GuardRequest.Ping) {
      respond(id, new GuardResponse.Done(state == State.SERVING));
    } else if (request instanceof GuardRequest.KillHookJobs kill) {
      hooks.killJobs(id, kill.spareLatest());
    } else if (request instanceof GuardRequest.SendSignal send) {
      respond(id, new GuardResponse.Done(command.signal(send.signal(), send.onlyIfHandled())));
    } else {
      if (request instanceof GuardRequest.Arm arm) {
        arm(arm);
      } else if (request instanceof GuardRequest.Disarm) {
        disarm();
      } else if (request instanceof GuardRequest.StopCommand stop) {
        command.stop(stop.signal());
      } else if (request instanceof GuardRequest.KillHook kill) {
        hooks.kill(kill.hookId());
      }
      respond(id, GuardResponse.OK);
    }
  }

  private void arm(GuardRequest.Arm arm) {
    if (state == State.SERVING) {
      deadlineNanos = arm.deadlineNanos();
      onExpiry = arm.onExpiry();
      try {
        timers.arm(deadlineNanos);
      } catch (IOException e) {
        throw new IllegalStateException("cannot enforce the lease's deadline", e);
      }
    }
  }

  private void disarm() throws IOException {
    state = State.SERVING;
    deadlineNanos = NO_DEADLINE;
    onExpiry = null;
    timers.disarm();
  }

  private void requireUnexpired() throws IOException {
    expireIfDue();
    if (state != State.SERVING) {
      throw new IOException("the lease has expired");
    }
  }

  private void expireIfDue() throws IOException {
    if (state == State.SERVING && (supervisorGone || KernelTimer.nowNanos() >= deadlineNanos)) {
      state = State.KILLING;
      command.expire();
      if (containment == Containment.PID_NAMESPACE) {
        ThisProcess.killNamespace();
        timers.disarm();
      }
    }
  }

  /** Takes the next step after an expiry, and returns whether the state has changed. */
  private boolean advanceExpiry(boolean hasChildren) throws IOException {
    if (state == State.KILLING && hasChildren) {
      for (ProcessInfo child : Descendants.childrenOf(ThisProcess.PID)) {
        Descendants.killTree(child.pid());
      }
    } else if (state == State.KILLING) {
      timers.disarm();
      deleteEpochFile();
      state = startCleanup() ? State.CLEANUP : State.EXPIRED;
      return true;
    } else if (state == State.CLEANUP
        && (hooks.isEmpty() || KernelTimer.nowNanos() >= cleanupDeadlineNanos)) {
      state = State.KILLING;
      return true;
    } else if (state == State.EXPIRED && !deferred.isEmpty() && !supervisorGone) {
      Frame[] frames = deferred.toArray(new Frame[0]);
      deferred.clear();
      for (Frame frame : frames) {
        dispatch(frame);
      }
      return true;
    }
    return false;
  }

  /** A file system can block, so this must not precede the kill. */
  private void deleteEpochFile() {
    try {
      if (!epochFile.isEmpty()) {
        Files.deleteIfExists(Path.of(epochFile));
      }
    } catch (IOException e) {
      log.println("baton: guard: cannot delete the epoch file: " + e);
    }
  }

  private boolean startCleanup() {
    Program hook = onExpiry;
    onExpiry = null;
    if (hook == null) {
      return false;
    }
    try {
      hooks.start(CLEANUP_ID, hook, false);
      cleanupDeadlineNanos = KernelTimer.nowNanos() + CLEANUP_TIMEOUT_NANOS;
      return true;
    } catch (IOException e) {
      log.println("baton: guard: cannot run --on-passive: " + e.getMessage());
      return false;
    }
  }

  private void onExit(int pid, ExitStatus status) {
    command.onExit(pid, status);
    hooks.onExit(pid, status, state == State.KILLING ? Reason.LEASE_EXPIRED : Reason.NORMAL);
  }

  private void respond(long id, GuardResponse response) {
    try {
      socket.write(id, MessageCodec.encode(response));
    } catch (IOException supervisorHasDied) {
      supervisorGone = true;
    }
  }
}
