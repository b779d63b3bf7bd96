package io.baton.run;

import io.baton.agent.ForcedStopException;
import io.baton.agent.internal.base.FailureText;
import io.baton.run.core.Outcome;
import io.baton.run.core.Outcome.Kind;
import io.baton.run.core.Program;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs the blocking steps of a {@link Workload} one after the other, off the supervisor's loop. */
final class WorkloadThread implements Program {

  /** Empty if the supervisor only holds floating addresses. */
  private final Optional<Workload> workload;

  private final ExecutorService thread;
  private final Consumer<String> log;
  private Future<?> latest = CompletableFuture.completedFuture(null);

  WorkloadThread(Optional<Workload> workload, ExecutorService thread, Consumer<String> log) {
    this.workload = workload;
    this.thread = thread;
    this.log = log;
  }

  @Override
  public void begin(Call call, Consumer<Outcome> done) {
    latest.cancel(true);
    latest =
        thread.submit(
            () -> done.accept(workload.map(each -> outcomeOf(each, call)).orElse(Outcome.DONE)));
  }

  @Override
  public void killNow() {
    workload.ifPresent(Workload::emergencyStop);
  }

  private Outcome outcomeOf(Workload workload, Call call) {
    try {
      return run(workload, call);
    } catch (ForcedStopException e) {
      return Kind.KILLED.because(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      Kind kind = workload.hasLeaseExpired() ? Kind.LEASE_EXPIRED : Kind.FAILED;
      return kind.because(String.valueOf(e.getMessage()));
    } catch (InterruptedException nextCallWaits) {
      return Kind.FAILED.because("it was interrupted");
    } catch (RuntimeException | Error e) {
      log.accept("unexpected error: " + e);
      return Kind.FAILED.because("cannot supervise the command: " + FailureText.of(e));
    }
  }

  private static Outcome run(Workload workload, Call call)
      throws IOException, InterruptedException {
    MonotonicDeadline deadline =
        call.limit() == null ? MonotonicDeadline.NONE : MonotonicDeadline.after(call.limit());
    switch (call.step()) {
      case STAND_BY -> {
        return workload.standBy();
      }
      case WATCH -> {
        return workload.watch();
      }
      case IDLE -> {}
      case ARM -> workload.arm();
      case ACTIVATE -> workload.activate();
      case RESTART -> workload.restart();
      case TERMINATE -> workload.terminate(Objects.requireNonNull(call.limit()));
      case DEACTIVATE -> workload.deactivate(deadline, false, call.reason());
      case DEACTIVATE_HUNG -> workload.deactivate(deadline, true, call.reason());
      case KILL -> workload.kill();
      case DISARM -> workload.disarm(call.reason());
      case CLOSE -> workload.close();
    }
    return Outcome.DONE;
  }
}
