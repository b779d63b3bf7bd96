package io.baton.coordinator.security;

import io.baton.coordinator.service.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes who was refused, and who did what history does not keep, to the logger {@code audit}. So
 * that nobody fills the disk, lines beyond some a second are counted only. Thread-safe.
 */
public final class Audit {
  private static final Logger LOG = LoggerFactory.getLogger("audit");
  private static final int A_SECOND = 50;
  private static final int LONGEST = 400;

  private final Ticker ticker;
  private final Consumer<String> log;
  private long secondNanos;
  private int written;
  private long omitted;

  /** Of this process. */
  public Audit() {
    this(System::nanoTime, LOG::info);
  }

  /** With another clock and log. */
  public Audit(Ticker ticker, Consumer<String> log) {
    this.ticker = ticker;
    this.log = log;
    this.secondNanos = ticker.nanos();
  }

  /** Somebody has done it; never left out. */
  public void allowed(String who, String from, String what) {
    log.accept(line("allowed", who, from, what));
  }

  /** Somebody was refused. */
  public void refused(String who, String from, String what, String why) {
    bounded(line("refused", who, from, what) + " why=" + quoted(why));
  }

  /** Somebody is served who will be refused once TLS is required. */
  public void unproven(String from, String what) {
    bounded(line("unproven", "", from, what));
  }

  private synchronized void bounded(String line) {
    if (ticker.nanos() - secondNanos >= TimeUnit.SECONDS.toNanos(1)) {
      secondNanos = ticker.nanos();
      written = 0;
    }
    if (written == A_SECOND) {
      omitted++;
      return;
    }
    written++;
    log.accept(omitted == 0 ? line : line + " omitted-before=" + omitted);
    omitted = 0;
  }

  private static String line(String verdict, String who, String from, String what) {
    return verdict + " who=" + quoted(who) + " from=" + from + " what=" + quoted(what);
  }

  private static String quoted(String text) {
    return '"'
        + text.substring(0, Math.min(LONGEST, text.length())).replaceAll("[^ -~]|[\"\\\\]", "?")
        + '"';
  }
}
