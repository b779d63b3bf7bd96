package io.baton.jepsen.environment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records processes that exited without being killed by the test. Some exits are expected: a
 * coordinator may exit if its disk fails or its files are corrupt, and an agent may exit if it was
 * closed or if its service did not stop by the deadline (protocol rule 15). Any other exit is a
 * bug, even if the process is restarted at once. Thread-safe.
 */
public final class UnexpectedExits {
  private static final int IN_GOOD_ORDER = 0;

  /** The exit code with which the agent halts its process. */
  private static final int HALTED = 75;

  private final Set<String> excused = ConcurrentHashMap.newKeySet();
  private final ConcurrentLinkedQueue<String> unexplained = new ConcurrentLinkedQueue<>();
  private final AtomicLong explained = new AtomicLong();

  /** Allows the coordinator to exit until the cluster has recovered. */
  public void excuse(String coordinator) {
    excused.add(coordinator);
  }

  /** Withdraws all permissions to exit. */
  void mended() {
    excused.clear();
  }

  void coordinatorEnded(String id, int status, Path log) {
    judge(id, status, log, excused.contains(id));
  }

  void memberEnded(String id, int status, Path log) {
    judge(id, status, log, status == IN_GOOD_ORDER || status == HALTED);
  }

  private void judge(String who, int status, Path log, boolean may) {
    if (may) {
      explained.incrementAndGet();
    } else {
      unexplained.add(
          "%s exited unexpectedly with code %d; the last line of %s is: %s"
              .formatted(who, status, log.getFileName(), lastLine(log)));
    }
  }

  private static String lastLine(Path log) {
    try {
      List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
      return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    } catch (IOException | UncheckedIOException unreadable) {
      return "(" + unreadable.getMessage() + ")";
    }
  }

  /** Returns the number of expected exits. */
  public long explained() {
    return explained.get();
  }

  /** Describes the unexpected exits since the last call. */
  public List<String> drain() {
    List<String> all = new ArrayList<>();
    for (String next = unexplained.poll(); next != null; next = unexplained.poll()) {
      all.add(next);
    }
    return all;
  }
}
