package io.baton.tls;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes who was refused, and who did what history does not keep. So that nobody fills the disk,
 * lines beyond some a second are counted only. Thread-safe.
 */
public final class Audit {
  private static final int LONGEST = 400;

  private final LineBudget budget = new LineBudget(System::nanoTime);
  private final Consumer<String> log;

  /** Into that log, which must not block. */
  public Audit(Consumer<String> log) {
    this.log = log;
  }

  /** The other side of a connection, as a line names it. */
  public static String host(@Nullable SocketAddress address) {
    return address instanceof InetSocketAddress remote ? remote.getHostString() : "";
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

  private void bounded(String line) {
    budget.admit(line).ifPresent(log);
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
