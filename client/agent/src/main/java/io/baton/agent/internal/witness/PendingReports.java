package io.baton.agent.internal.witness;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the reports that the agents of a dead process have left with its witness or its guard.
 * Each report waits for its {@link DeathProof}, for {@link NoSurvivors} if it names a session, and
 * then for its hold. Whatever fails here, the TTL applies.
 */
public final class PendingReports implements Runnable {
  private static final int MAX_THREADS = 16;

  /**
   * How long the reports may take beyond the hold. That covers an election. It must be short,
   * because systemd restarts a unit only when the witness or the guard has exited.
   */
  private static final long SHORT_TIMEOUT_MILLIS = 3_000;

  /**
   * The same for an explicit witness outside systemd, which waits for its marker and for outages.
   */
  private static final long LONG_TIMEOUT_MILLIS = 90_000;

  private final Queue<PendingReport> queue;
  private final long deathNanos;
  private final @Nullable NoSurvivors noSurvivors;
  private final AtomicInteger accepted = new AtomicInteger();

  private PendingReports(List<PendingReport> reports, long deathNanos, String witness) {
    this.queue = new ConcurrentLinkedQueue<>(reports);
    this.deathNanos = deathNanos;
    // Only default witnesses name a session, and only they have a hold.
    PendingReport last = reports.getLast();
    noSurvivors =
        last.session() == PendingReport.NO_SESSION
            ? null
            : new NoSurvivors(last.member().process(), last.session(), witness);
  }

  /**
   * Delivers a guard's reports, whose holds begin now, and returns how many were accepted. The
   * caller must have seen the end of its connection to the member's process, and must exit
   * afterwards.
   */
  public static int deliver(List<String> encoded) throws IOException, InterruptedException {
    return deliver(encoded, System.nanoTime(), "");
  }

  /** Like {@link #deliver(List)}, for a process's own witness, which has the given PID. */
  static int deliver(List<String> encoded, long deathNanos, String witness)
      throws IOException, InterruptedException {
    List<PendingReport> reports = new ArrayList<>();
    for (String each : encoded) {
      reports.add(PendingReport.decode(each));
    }
    if (reports.isEmpty()) {
      return 0;
    }
    Collections.sort(reports);
    boolean held = reports.getFirst().holdMillis() > 0;
    if (held) {
      WitnessMain.startThread(new RouteCheck(reports.getFirst().member(), null));
    }
    long timeoutMillis =
        held || System.getenv(WitnessLauncher.SYSTEMD_VARIABLE) != null
            ? SHORT_TIMEOUT_MILLIS
            : LONG_TIMEOUT_MILLIS;
    return new PendingReports(reports, deathNanos, witness)
        .deliverWithin(reports.getLast().holdMillis() + timeoutMillis);
  }

  private int deliverWithin(long millis) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    List<Thread> threads = new ArrayList<>();
    for (int i = Math.min(queue.size(), MAX_THREADS); i > 0; i--) {
      threads.add(WitnessMain.startThread(this));
    }
    for (Thread thread : threads) {
      TimeUnit.NANOSECONDS.timedJoin(thread, endNanos - System.nanoTime());
    }
    return accepted.get();
  }

  @Override
  public void run() {
    for (PendingReport report = queue.poll(); report != null; report = queue.poll()) {
      Registration member = report.member();
      try (var proof = new DeathProof(member.process(), report.directory(), member.marker())) {
        if (awaitEnd(report, proof)
            && ReportDelivery.deliver(member.coordinators(), member.secret())) {
          accepted.incrementAndGet();
        }
      } catch (IOException noProof) {
        // The TTL applies.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /**
   * The hold counts from the death, so that it covers this JVM's start, unless work ended later.
   */
  private boolean awaitEnd(PendingReport report, DeathProof proof)
      throws IOException, InterruptedException {
    List<Evidence> needed =
        noSurvivors == null || report.session() == PendingReport.NO_SESSION
            ? List.of(proof)
            : List.of(proof, noSurvivors);
    long endedNanos = deathNanos;
    for (Evidence evidence : needed) {
      if (!evidence.isComplete()) {
        if (!evidence.await()) {
          return false;
        }
        endedNanos = System.nanoTime();
      }
    }
    TimeUnit.NANOSECONDS.sleep(
        endedNanos + TimeUnit.MILLISECONDS.toNanos(report.holdMillis()) - System.nanoTime());
    return true;
  }
}
