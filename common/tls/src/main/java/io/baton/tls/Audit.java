package io.baton.tls;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the audit log: rejected requests, and actions that the history does not record. Lines
 * about rejected and unauthenticated requests are rate-limited so that a client cannot fill the
 * disk; lines over the limit are only counted. Thread-safe.
 */
public final class Audit {
  private static final int MAX_FIELD_LENGTH = 400;

  private final LineBudget budget = new LineBudget(System::nanoTime);
  private final Consumer<String> log;

  /** Creates an audit log that writes to the given consumer, which must not block. */
  public Audit(Consumer<String> log) {
    this.log = log;
  }

  /**
   * Returns the host of a remote address as it appears in audit lines, or an empty string if it is
   * not an IP socket address.
   */
  public static String host(@Nullable SocketAddress address) {
    return address instanceof InetSocketAddress remote ? remote.getHostString() : "";
  }

  /** Logs an action that was allowed. These lines are never dropped. */
  public void allowed(String who, String from, String what) {
    log.accept(line("allowed", who, from, what));
  }

  /** Logs a request that was rejected. */
  public void refused(String who, String from, String what, String why) {
    logRateLimited(line("refused", who, from, what) + " why=" + quoted(why));
  }

  /** Logs an unauthenticated request that was served, but will be rejected once TLS is required. */
  public void unauthenticated(String from, String what) {
    logRateLimited(line("unproven", "", from, what));
  }

  private void logRateLimited(String line) {
    budget.admit(line).ifPresent(log);
  }

  private static String line(String outcome, String who, String from, String what) {
    return outcome + " who=" + quoted(who) + " from=" + from + " what=" + quoted(what);
  }

  private static String quoted(String text) {
    return '"'
        + text.substring(0, Math.min(MAX_FIELD_LENGTH, text.length()))
            .replaceAll("[^ -~]|[\"\\\\]", "?")
        + '"';
  }
}
