package io.baton.run.guard;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pings the guard, resumes it if it was stopped, and kills it if it hangs. Run it once a second,
 * from one thread at a time.
 */
public final class GuardMonitor implements Runnable {
  /**
   * The number of runs without a response after which the guard counts as hung. The limit is a
   * count instead of a duration, so that a paused machine does not look like a hung guard.
   */
  private static final int MAX_UNANSWERED_RUNS = 10;

  private final GuardClient client;
  private final Consumer<String> log;
  private @Nullable CompletableFuture<GuardResponse> ping;
  private int unansweredRuns;

  public GuardMonitor(GuardClient client, Consumer<String> log) {
    this.client = client;
    this.log = log;
  }

  @Override
  public void run() {
    client.current().ifPresent(this::check);
  }

  private void check(GuardConnection guard) {
    guard.process().resume();
    guard.process().trackUnrelatedChildren();
    if (ping == null || ping.isDone()) {
      unansweredRuns = 0;
      ping = guard.send(new GuardRequest.Ping()).done();
    } else if (++unansweredRuns == MAX_UNANSWERED_RUNS) {
      guard.process().kill();
      log.accept("the guard process has not responded for 10 s; killed it and the command");
    }
  }
}
