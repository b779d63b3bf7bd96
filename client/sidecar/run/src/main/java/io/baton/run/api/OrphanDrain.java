package io.baton.run.api;

import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Exchange;
import io.baton.run.api.http.Refusal;
import io.baton.run.os.Descendants;
import io.baton.run.os.ProcessInfo;
import io.baton.run.os.Signal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ends the processes that the cancellation of one grant's work has orphaned.
 *
 * <p>A program that cancels a subprocess kills only that process, and cannot wait for the children
 * of a shell script. The kernel does not know which grant such an orphan belongs to, and Go cannot
 * label the processes of a context. The time tells them apart: unrelated processes keep their
 * parents, or have lost them earlier.
 */
final class OrphanDrain {
  /** A client learns of a timeout within the work only when the work returns. */
  private static final Duration NOTICE_DELAY = Duration.ofSeconds(1);

  /** A list of children that changes while it is read can skip an entry. */
  private static final int EMPTY_SCANS = 2;

  private record Call(Exchange exchange, long sinceNanos) {}

  private final Orphans orphans;
  private final long grantedAtNanos;
  private final Set<String> terminated = new HashSet<>();
  private volatile @Nullable Call call;
  private boolean closed;
  private int emptyScans;

  /** Creates the drain of a grant that has yet to be sent. */
  OrphanDrain(Orphans orphans) {
    this.orphans = orphans;
    orphans.observe();
    grantedAtNanos = System.nanoTime();
  }

  /** Begins the drain. Any thread may call this, whereas the grant's thread calls the rest. */
  synchronized void begin(Exchange exchange, Duration cancelledAfter) throws Refusal {
    if (closed) {
      throw GrantKeeper.ended();
    } else if (call != null) {
      throw ApiError.BAD_REQUEST.because("the grant is already being drained");
    }
    long afterNanos = Math.max(0, cancelledAfter.minus(NOTICE_DELAY).toNanos());
    call = new Call(exchange, grantedAtNanos + afterNanos);
  }

  /** Signals the orphans if a drain has begun, and responds once none is left. */
  void step(boolean lost) {
    Call current = call;
    if (current == null) {
      orphans.observe();
      return;
    }
    List<ProcessInfo> left = orphans.since(current.sinceNanos());
    for (ProcessInfo orphan : left) {
      if (lost || terminated.add(orphan.identity())) {
        Descendants.signal(orphan, lost ? Signal.KILL : Signal.TERM);
      }
    }
    emptyScans = left.isEmpty() ? emptyScans + 1 : 0;
    if (emptyScans == EMPTY_SCANS) {
      emptyScans = 0;
      call = null;
      current.exchange().respondNoContent();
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
