package io.baton.run.api;

import io.baton.run.api.Orphans.Orphan;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends the processes that the cancellation of one grant's work has orphaned.
 *
 * <p>A program that cancels a subprocess kills only that process, and cannot wait for the children
 * of a shell script. An orphan is ended only if a cancellation explains it: {@link KilledScripts}
 * knows its parent, or it appeared after a cancellation that the client reports. Any other orphan
 * may be a daemon, so it is never signalled. It gets a moment to exit, and is then reported.
 *
 * <p>The kernel does not know which grant a process belongs to. A mark on the work's thread would
 * miss the subprocesses of its goroutines, and would include the daemons that it starts.
 */
final class OrphanDrain {
  /** A client learns of a timeout within the work only when the work returns. */
  private static final Duration NOTICE_DELAY = Duration.ofSeconds(1);

  private static final Duration UNEXPLAINED_WAIT = Duration.ofSeconds(5);

  private record Call(Exchange exchange, Optional<Duration> cancelledAfter) {}

  private final Consumer<String> log;
  private final Orphans orphans;
  private final long grantedAtNanos;
  private final Set<String> terminated = new HashSet<>();
  private final Set<String> reported = new HashSet<>();
  private volatile @Nullable Call call;
  private boolean closed;

  /** Creates the drain of a grant that has yet to be sent. */
  OrphanDrain(Orphans orphans, Consumer<String> log) {
    this.log = log;
    this.orphans = orphans;
    orphans.observe();
    grantedAtNanos = System.nanoTime();
  }

  /** Begins the drain. Any thread may call this, whereas the grant's thread calls the rest. */
  synchronized void begin(Exchange exchange, Optional<Duration> cancelledAfter) throws Refusal {
    if (closed) {
      throw GrantKeeper.ended();
    } else if (call != null) {
      throw ApiError.BAD_REQUEST.because("the grant is already being drained");
    }
    call = new Call(exchange, cancelledAfter);
  }

  /**
   * Signals the orphans if a drain has begun, and responds once none is left to wait for.
   *
   * @param releaseRequested whether a deadline is running, which a daemon must not use up
   */
  void step(boolean lost, boolean releaseRequested) {
    Call current = call;
    if (current == null) {
      orphans.observe();
      return;
    }
    boolean waiting = false;
    for (Orphan orphan : orphans.since(grantedAtNanos)) {
      if (orphans.isOfKilledScript(orphan) || followsCancellation(orphan, current)) {
        waiting = true;
        if (lost || terminated.add(orphan.process().identity())) {
          Descendants.signal(orphan.process(), lost ? Signal.KILL : Signal.TERM);
        }
      } else if (!lost && !releaseRequested && mayStillExit(orphan)) {
        waiting = true;
      } else {
        report(orphan.process());
      }
    }
    if (!waiting) {
      call = null;
      current.exchange().respondNoContent();
    }
  }

  private boolean followsCancellation(Orphan orphan, Call current) {
    Duration noticedAfter = NOTICE_DELAY.plusNanos(orphan.foundAtNanos() - grantedAtNanos);
    return current.cancelledAfter().filter(after -> after.compareTo(noticedAfter) < 0).isPresent();
  }

  private boolean mayStillExit(Orphan orphan) {
    return !orphans.hasLeftSession(orphan)
        && System.nanoTime() - orphan.foundAtNanos() < UNEXPLAINED_WAIT.toNanos();
  }

  private void report(ProcessInfo orphan) {
    if (reported.add(orphan.identity())) {
      log.accept(
          "process %d (%s) was orphaned during the grant and keeps running"
                  .formatted(orphan.pid(), orphan.name())
              + "; unless it is a daemon, make the work end it before returning");
    }
  }

  synchronized void close() {
    closed = true;
    Call current = call;
    if (current != null) {
      current.exchange().refuse(GrantKeeper.ended());
    }
  }
}
