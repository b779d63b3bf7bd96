package io.baton.run.guard;

import io.baton.run.os.Descriptor;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import io.baton.run.os.Spawner;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts programs in the guard, with the process state that they would have inherited without
 * Baton.
 */
final class ProgramStarter {
  /** How long the guard's loop may wait for the last lines of a program that failed. */
  private static final Duration LAST_LINES_TIMEOUT = Duration.ofMillis(25);

  /**
   * The signals that the guard never ignores: SIGILL, SIGBUS, SIGFPE and SIGSEGV, which the JVM
   * needs, and the guard's own signals.
   */
  private static final long NEVER_IGNORED =
      Signal.mask(
          new Signal(4),
          new Signal(7),
          new Signal(8),
          new Signal(11),
          Signal.CHLD,
          GuardLauncher.JVM_SIGNAL,
          DeadlineTimers.EXIT_SIGNAL);

  /** A program that was started. */
  record Child(int pid, OutputRelay output) {
    /** Describes the program's exit, with the last lines of output if it failed. */
    ProgramExit exit(ExitStatus status, ProgramExit.Reason reason) {
      if (status.isSuccess() || reason == ProgramExit.Reason.LEASE_EXPIRED) {
        return new ProgramExit(status, reason, List.of());
      }
      var _ = output.awaitEnd(LAST_LINES_TIMEOUT);
      return new ProgramExit(status, reason, output.lastLines());
    }
  }

  private final InheritedEnvironment inheritance;
  private final GuardLog log;
  private final KillSwitches killSwitches;
  private final OutputRelay.Sink standardOutput;
  private final OutputRelay.Sink standardError;
  private final boolean mergeOutput = isStderrSameAsStdout();
  private final List<OutputRelay> relays = new ArrayList<>();

  ProgramStarter(InheritedEnvironment inheritance, GuardLog log) {
    this.log = log;
    killSwitches = KillSwitches.start(log);
    standardOutput = log.sink(Descriptor.STDOUT);
    standardError = log.sink(Descriptor.STDERR);
    this.inheritance = inheritance;
    // posix_spawn can make a child ignore a signal only if the calling process ignores it too.
    for (int number = 1; number <= Signal.MAX; number++) {
      Signal signal = new Signal(number);
      if (signal.isIn(inheritance.ignoredSignals() & ~NEVER_IGNORED)) {
        ThisProcess.ignore(signal);
      }
    }
  }

  /**
   * Returns whether standard error and standard output are the same file, as with {@code 2>&1}. In
   * that case, using one pipe for both streams keeps their lines in order.
   */
  private static boolean isStderrSameAsStdout() {
    try {
      return Files.isSameFile(Path.of("/proc/self/fd/1"), Path.of("/proc/self/fd/2"));
    } catch (IOException oneIsClosed) {
      return false;
    }
  }

  /**
   * Starts a program as a child of the guard.
   *
   * @param quiet whether to keep its output out of the log
   */
  Child start(Program program, boolean quiet) throws IOException {
    if (quiet) {
      return start(program, (bytes, count) -> {}, null);
    }
    return start(program, standardOutput, mergeOutput ? null : standardError);
  }

  /**
   * Starts a program whose output goes to the sinks.
   *
   * @param stderr null to merge standard error into standard output
   */
  Child start(Program program, OutputRelay.Sink stdout, OutputRelay.@Nullable Sink stderr)
      throws IOException {
    List<Descriptor.Pair> pipes = new ArrayList<>();
    int pid;
    try {
      pipes.add(Descriptor.pipe());
      if (stderr != null) {
        pipes.add(Descriptor.pipe());
      }
      pid = spawn(program, pipes.get(0).far(), pipes.get(pipes.size() - 1).far());
    } catch (IOException e) {
      pipes.forEach(pipe -> pipe.near().close());
      throw e;
    } finally {
      pipes.forEach(pipe -> pipe.far().close());
    }
    OutputRelay output = new OutputRelay(log);
    output.copy(pipes.get(0).near(), stdout);
    if (stderr != null) {
      output.copy(pipes.get(1).near(), stderr);
    }
    relays.removeIf(relay -> relay.awaitEnd(Duration.ZERO));
    relays.add(output);
    return new Child(pid, output);
  }

  /** Starts a program that writes to the guard's own output, so its last lines are not kept. */
  Child startDirect(Program program) throws IOException {
    return new Child(spawn(program, Descriptor.STDOUT, Descriptor.STDERR), new OutputRelay(log));
  }

  private int spawn(Program program, Descriptor stdout, Descriptor stderr) throws IOException {
    int pid =
        Spawner.spawn(program.arguments(), inheritance.with(program.variables()), stdout, stderr);
    killSwitches.cover(pid);
    return pid;
  }

  /** Prepares for a program that may daemonize. */
  void expectDaemon() {
    killSwitches.expectNewGroups();
  }

  /** Waits until the output of all programs has been copied, or until the timeout. */
  void flushOutput(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (OutputRelay relay : relays) {
      var _ = relay.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()));
    }
  }
}
