package io.baton.run.guard;

import io.baton.run.guard.GuardConnection.Call;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor's interface to the guard, through which it starts, signals and kills processes. A
 * guard that has died is replaced when the next process must be started. Thread-safe.
 */
public final class GuardClient implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration NO_TIMEOUT = Duration.ofDays(3_650);

  /** How long the guard has for a kill before the supervisor also kills the processes itself. */
  private static final Duration KILL_TIMEOUT = Duration.ofMillis(100);

  private static final int MAX_FAILED_STARTS = 30;

  private final GuardRequest.Configure configuration;
  private final Consumer<String> log;
  private final Object startLock = new Object();
  private final AtomicInteger failedStarts = new AtomicInteger();
  private volatile String startFailure = "";
  private volatile CompletableFuture<?> latestKill = CompletableFuture.completedFuture(null);
  private @Nullable GuardConnection connection;
  private GuardRequest.@Nullable Arm armed;
  private List<String> reports = List.of();
  private boolean closed;

  /** Starts a guard that deletes no epoch file. */
  public GuardClient(
      InheritedEnvironment inheritance,
      Containment containment,
      String marker,
      Consumer<String> log)
      throws IOException, InterruptedException {
    this(inheritance, containment, marker, "", log);
  }

  /**
   * Starts a guard, and waits until it is ready.
   *
   * @param inheritance what the command and its hooks inherit
   * @param marker a file that the guard writes to once the supervisor and all of its processes are
   *     gone; empty for none
   * @param epochFile a file that the guard deletes when the deadline passes or the supervisor dies;
   *     empty for none
   * @throws IOException if the guard does not start
   */
  public GuardClient(
      InheritedEnvironment inheritance,
      Containment containment,
      String marker,
      String epochFile,
      Consumer<String> log)
      throws IOException, InterruptedException {
    this.configuration = new GuardRequest.Configure(inheritance, containment, marker, epochFile);
    this.log = log;
    var _ = connect();
  }

  private GuardConnection connect() throws IOException, InterruptedException {
    try {
      GuardConnection guard = startIfNeeded();
      failedStarts.set(0);
      return guard;
    } catch (IOException e) {
      startFailure = String.valueOf(e.getMessage());
      failedStarts.incrementAndGet();
      throw e;
    }
  }

  /** Returns why a guard that has died cannot be replaced, as after the removal of this Java. */
  public Optional<String> lastingStartFailure() {
    return failedStarts.get() < MAX_FAILED_STARTS
        ? Optional.empty()
        : Optional.of("cannot replace the guard process: " + startFailure);
  }

  private GuardConnection startIfNeeded() throws IOException, InterruptedException {
    synchronized (startLock) {
      Optional<GuardConnection> current = current();
      if (current.isPresent()) {
        return current.get();
      }
      GuardConnection next =
          new GuardConnection(
              configuration.containment(), configuration.inheritance().descriptors());
      boolean ready = false;
      try {
        GuardResponse response = await(next.send(configuration).done(), START_TIMEOUT);
        if (response instanceof GuardResponse.Failed failed) {
          throw new IOException("the guard process did not start: " + failed.message());
        }
        if (!GuardResponse.OK.equals(response)) {
          throw new IOException("the guard process did not start");
        }
        install(next);
        ready = true;
        return next;
      } finally {
        if (!ready) {
          next.process().kill();
          next.terminated().join();
        }
      }
    }
  }

  private synchronized void install(GuardConnection next) throws IOException {
    if (closed) {
      throw new IOException("the supervisor is shutting down");
    }
    if (connection != null) {
      log.accept("the guard process had died; started a new one");
    }
    connection = next;
    if (armed != null) {
      var _ = next.send(armed);
    }
    if (!reports.isEmpty()) {
      var _ = next.send(new GuardRequest.LeaveReports(reports));
    }
  }

  /** See {@link GuardRequest.LeaveReports}. The guard reads them before it can see the death. */
  synchronized void leaveReports(List<String> next) {
    if (!closed && !next.equals(reports)) {
      reports = next;
      current().ifPresent(guard -> send(guard, new GuardRequest.LeaveReports(next)));
    }
  }

  /** Returns the connection to the guard, or empty if the guard has died. */
  synchronized Optional<GuardConnection> current() {
    return Optional.ofNullable(connection).filter(open -> !open.isClosed());
  }

  /** Reaps the daemons that this process has adopted as a subreaper, such as a mailer's. */
  public static void reapAdoptedProcesses() {
    GuardProcess.reapAdopted();
  }

  /** Returns whether a guard is running. */
  public boolean isRunning() {
    return current().isPresent();
  }

  /** Returns the guard's PID in this process's namespace, or 0 if no guard is running. */
  public int pid() {
    return current().map(guard -> guard.process().guardPid()).orElse(0);
  }

  /**
   * Sets the time at which the guard kills every process. After that time, nothing can be started
   * before {@link #disarm} is called.
   *
   * @param deadlineNanos the deadline, on the clock of {@link io.baton.run.os.KernelTimer#nowNanos}
   * @param onExpiry the program to run after the processes have been killed, even if the supervisor
   *     dies before the deadline
   */
  public synchronized void arm(long deadlineNanos, @Nullable Program onExpiry) {
    GuardRequest.Arm arm = new GuardRequest.Arm(deadlineNanos, onExpiry);
    armed = arm;
    current().ifPresent(guard -> guard.send(arm));
  }

  /**
   * Like {@link #arm}, but also resumes a stopped guard, and reports when the deadline is in force.
   *
   * @return completes with true once the guard has set its timers, and with false if it has died
   */
  synchronized CompletableFuture<Boolean> armAndConfirm(
      long deadlineNanos, @Nullable Program onExpiry) {
    GuardRequest.Arm arm = new GuardRequest.Arm(deadlineNanos, onExpiry);
    armed = arm;
    return current()
        .map(guard -> send(guard, arm).done().thenApply(GuardResponse.OK::equals))
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  /**
   * Returns whether the guard has acted on its deadline since the last {@link #disarm}. The lease
   * may still be valid, if a renewal arrived just too late for the guard.
   */
  public boolean hasExpired() {
    return current()
        .map(guard -> send(guard, new GuardRequest.Ping()).done())
        .filter(response -> completesWithin(response, PING_TIMEOUT))
        .filter(response -> response.join().equals(new GuardResponse.Done(false)))
        .isPresent();
  }

  /** Removes the deadline. */
  public synchronized void disarm() {
    armed = null;
    current().ifPresent(guard -> guard.send(new GuardRequest.Disarm()));
  }

  /**
   * Starts the command. If this is interrupted, the command may start nevertheless.
   *
   * @param maxDaemonAge a process that the main process leaves behind at a successful exit takes
   *     its place if it is younger than this, and is otherwise killed
   * @return the command's exit, which is reported once none of its processes is left
   */
  public CompletableFuture<ProgramExit> startCommand(Program program, Duration maxDaemonAge)
      throws IOException, InterruptedException {
    return start(new GuardRequest.StartCommand(program, maxDaemonAge));
  }

  /**
   * Like {@link #startCommand}, but the command gets this process's standard output and standard
   * error instead of pipes. It therefore sees a terminal, a full disk or a closed pipe itself. The
   * command runs until its background work has ended too. Daemons that have detached are then
   * killed.
   */
  public CompletableFuture<ProgramExit> startDirect(Program program)
      throws IOException, InterruptedException {
    return start(new GuardRequest.StartDirect(program));
  }

  private CompletableFuture<ProgramExit> start(GuardRequest request)
      throws IOException, InterruptedException {
    Call call = send(connect(), request);
    if (await(call.started(), NO_TIMEOUT) instanceof GuardResponse.Failed failed) {
      throw new IOException(failed.message());
    }
    return call.done().thenApply(response -> ((GuardResponse.Exited) response).exit());
  }

  /**
   * Runs a role hook. Its background processes run until {@link #killHookJobs} is called, or until
   * the command exits.
   *
   * @throws IOException if it cannot be started, or was killed after the timeout
   * @throws InterruptedException after the hook has been killed
   */
  public ProgramExit runHook(Program program, Duration timeout)
      throws IOException, InterruptedException {
    return run(new GuardRequest.RunHook(program, false), timeout);
  }

  /** Runs a health check, whose output is not logged. An interrupt kills it. */
  public ProgramExit runCheck(Program program) throws IOException, InterruptedException {
    return runCheck(program, NO_TIMEOUT);
  }

  /** Runs a check, and throws if it had to be killed after the timeout. */
  public ProgramExit runCheck(Program program, Duration timeout)
      throws IOException, InterruptedException {
    return run(new GuardRequest.RunHook(program, true), timeout);
  }

  private ProgramExit run(GuardRequest.RunHook request, Duration timeout)
      throws IOException, InterruptedException {
    GuardConnection guard = connect();
    Call call = send(guard, request);
    try {
      GuardResponse response = await(call.done(), timeout);
      if (response instanceof GuardResponse.Exited exited) {
        return exited.exit();
      }
      throw new IOException(
          response instanceof GuardResponse.Failed failed ? failed.message() : "timed out");
    } finally {
      killIfRunning(guard, call);
    }
  }

  /**
   * Runs a recipe's action. However this method ends, the action's processes are gone by then.
   *
   * @param logPrefix precedes each line of its standard error in the log
   * @param mutedLines lines of its standard error that are not logged
   * @param commandExit kills the action when it completes
   * @throws IOException if it cannot be started, or was killed after the timeout or the command's
   *     exit
   */
  public ActionResult runAction(
      Program program,
      String logPrefix,
      List<String> mutedLines,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    GuardConnection guard = connect();
    Call call = send(guard, new GuardRequest.RunAction(program, logPrefix, mutedLines));
    try {
      Object first = await(CompletableFuture.anyOf(call.done(), commandExit), timeout);
      if (first instanceof GuardResponse.ActionExited exited) {
        return exited.result();
      } else if (first instanceof GuardResponse.Exited guardDied) {
        return new ActionResult(guardDied.exit(), "", false);
      } else if (first instanceof GuardResponse.Failed failed) {
        throw new IOException(failed.message());
      }
      throw new IOException(commandExit.isDone() ? "the command has exited" : "timed out");
    } finally {
      killIfRunning(guard, call);
    }
  }

  private static void killIfRunning(GuardConnection guard, Call hook) {
    if (!hook.done().isDone()) {
      var _ = send(guard, new GuardRequest.KillHook(hook.id()));
      hook.done().join();
    }
  }

  /**
   * Kills the background processes of role hooks that have exited, and waits until they are gone.
   */
  public void killHookJobs(boolean spareLatest) throws InterruptedException {
    var _ = request(new GuardRequest.KillHookJobs(spareLatest));
  }

  /** Sends a signal to the command's main process, if it is running. Does not wait. */
  public void forward(Signal signal) {
    current().ifPresent(guard -> send(guard, new GuardRequest.SendSignal(signal, false)));
  }

  /**
   * Signals the command's main process if the process is ready to handle the signal. Returns
   * whether the signal was sent.
   */
  public boolean signalIfHandled(Signal signal) throws InterruptedException {
    return GuardResponse.OK.equals(request(new GuardRequest.SendSignal(signal, true)));
  }

  /**
   * Sends the stop signal to the command, and later to any processes that the command leaves
   * behind. Does not wait.
   */
  public void stopCommand(Signal signal) {
    current().ifPresent(guard -> send(guard, new GuardRequest.StopCommand(signal)));
  }

  /** Kills the command's processes, and returns when they are gone, even if interrupted. */
  public void killCommand() {
    current()
        .ifPresent(guard -> {
          CompletableFuture<?> done = send(guard, new GuardRequest.KillCommand()).done();
          latestKill = done;
          if (!completesWithin(done, KILL_TIMEOUT)) {
            guard.process().killDescendants();
          }
          done.join();
        });
  }

  /** Returns whether a kill of the command has been requested, and is not complete. */
  public boolean isKillingCommand() {
    return !latestKill.isDone();
  }

  private @Nullable GuardResponse request(GuardRequest request) throws InterruptedException {
    Optional<GuardConnection> guard = current();
    return guard.isPresent() ? await(send(guard.get(), request).done(), NO_TIMEOUT) : null;
  }

  private static Call send(GuardConnection guard, GuardRequest request) {
    Call call = guard.send(request);
    guard.process().resume();
    return call;
  }

  /** Waits for the response, and returns null if the timeout expires first. */
  private static <T> @Nullable T await(CompletableFuture<T> response, Duration timeout)
      throws InterruptedException {
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return null;
    } catch (ExecutionException e) {
      throw new IllegalStateException("responses never complete exceptionally", e);
    }
  }

  private static boolean completesWithin(CompletableFuture<?> future, Duration timeout) {
    return future
        .thenApply(result -> true)
        .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  /** Kills whatever still runs, and waits until the guard has flushed the output and exited. */
  @Override
  public void close() {
    synchronized (this) {
      leaveReports(List.of()); // to the guard, the end of the connection looks like a death
      closed = true;
    }
    current()
        .ifPresent(guard -> {
          guard.shutDown();
          if (!completesWithin(guard.terminated(), GuardMain.FLUSH_TIMEOUT)) {
            guard.process().kill();
          }
        });
  }
}
