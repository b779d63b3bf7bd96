package io.baton.run.warm;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.WorkerProcess;
import io.baton.run.warm.WorkerHistory.Verdict;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WorkerHistoryTest {
  private static final int MASTER = 1;
  private static final long LONG = WorkerHistory.WORKER_AGE.toNanos();

  private final WorkerHistory history = new WorkerHistory();
  private long nowNanos;

  /** Lets exactly these children of the master run for a while, and judges by their ages. */
  private Verdict run(long nanos, int... pids) {
    var workers = IntStream.of(pids).mapToObj(pid -> new WorkerProcess("p" + pid, pid, MASTER));
    var running = workers.toList();
    history.sample(running, nowNanos);
    nowNanos += nanos;
    history.sample(running, nowNanos);
    return history.judgeByAge();
  }

  @Test
  void shortLivedChildrenAreTrusted() {
    assertThat(run(LONG - 1, 2, 3)).isEqualTo(Verdict.TRUSTED);
    history.onHook();

    assertThat(run(LONG - 1, 4, 5, 6)).isEqualTo(Verdict.TRUSTED);
  }

  @Test
  void aLongTaskThatReplacesNothingIsTrusted() {
    history.onHook();

    assertThat(run(LONG, 2)).isEqualTo(Verdict.TRUSTED);
    assertThat(run(LONG, 3)).isEqualTo(Verdict.TRUSTED);
  }

  @Test
  void oneWorkerIsTrustedUntilItIsReplacedAndAgainAfterTheNextHook() {
    assertThat(run(1, 2)).isEqualTo(Verdict.TRUSTED);
    history.onHook();
    assertThat(run(LONG, 2)).isEqualTo(Verdict.TRUSTED);
    assertThat(run(LONG)).isEqualTo(Verdict.TRUSTED);

    assertThat(run(LONG, 3)).isEqualTo(Verdict.REPLACED);

    history.onHook();
    assertThat(run(LONG, 3)).isEqualTo(Verdict.TRUSTED);
  }

  @Test
  void severalWorkersAreAProblemUntilOneIsLeft() {
    assertThat(run(LONG, 2, 3)).isEqualTo(Verdict.SEVERAL);
    assertThat(run(1, 4, 5)).isEqualTo(Verdict.SEVERAL);
    assertThat(run(1, 4)).isEqualTo(Verdict.TRUSTED);
  }

  @Test
  void workersThatServeRequestsCountAtAnyAge() {
    run(1, 2);
    history.onHook();
    assertThat(history.judgeServers(MASTER)).isEqualTo(Verdict.TRUSTED);

    run(1, 2, 3);
    assertThat(history.judgeServers(MASTER)).isEqualTo(Verdict.SEVERAL);

    run(1, 3);
    assertThat(history.judgeServers(MASTER)).isEqualTo(Verdict.REPLACED);
  }
}
