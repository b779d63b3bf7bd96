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
 * coordinator may exit if its disk fails, its files are corrupt or it is removed, and an agent may
 * exit if it was closed or if its service did not stop by the deadline (protocol rule 15). Any
 * other exit is a bug, even if the process is restarted at once. Thread-safe.
 */
public final class UnexpectedExits {
  private static final int EXIT_OK = 0;
  private static final int EXIT_FAILED = 1;

  /** The exit code with which the agent halts its process. */
  private static final int EXIT_HALTED = 75;

  private final Set<String> allowedToExit = ConcurrentHashMap.newKeySet();
  private final Set<String> removed = ConcurrentHashMap.newKeySet();
  private final ConcurrentLinkedQueue<String> unexpected = new ConcurrentLinkedQueue<>();
  private final AtomicLong expectedCount = new AtomicLong();

  /** Allows the coordinator to exit until the cluster has recovered. */
  public void allowExit(String coordinator) {
    allowedToExit.add(coordinator);
  }

  /** Expects what the manual promises: the coordinator logs its removal, and exits with 1. */
  void onRemovalRequested(String coordinator) {
    removed.add(coordinator);
  }

  /** Withdraws the permissions of {@link #allowExit}. */
  void clearAllowedExits() {
    allowedToExit.clear();
  }

  void onCoordinatorExit(String id, int exitCode, Path log) {
    recordExit(id, exitCode, log, allowedToExit.contains(id) || isRemoval(id, exitCode, log));
  }

  private boolean isRemoval(String id, int exitCode, Path log) {
    return removed.contains(id)
        && exitCode == EXIT_FAILED
        && lines(log).stream()
            .anyMatch(line -> line.contains("coordinator " + id + " was removed from the cluster"));
  }

  void onMemberExit(String id, int exitCode, Path log) {
    recordExit(id, exitCode, log, exitCode == EXIT_OK || exitCode == EXIT_HALTED);
  }

  private void recordExit(String name, int exitCode, Path log, boolean expected) {
    if (expected) {
      expectedCount.incrementAndGet();
    } else {
      unexpected.add(
          "%s exited unexpectedly with code %d; the last line of %s is: %s"
              .formatted(name, exitCode, log.getFileName(), lastLine(log)));
    }
  }

  private static String lastLine(Path log) {
    List<String> lines = lines(log);
    return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
  }

  private static List<String> lines(Path log) {
    try {
      return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of("(" + unreadable.getMessage() + ")");
    }
  }

  /** Returns the number of expected exits. */
  public long expectedCount() {
    return expectedCount.get();
  }

  /** Describes the unexpected exits since the last call. */
  public List<String> drain() {
    List<String> all = new ArrayList<>();
    for (String next = unexpected.poll(); next != null; next = unexpected.poll()) {
      all.add(next);
    }
    return all;
  }
}
