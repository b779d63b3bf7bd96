package io.baton.agent.internal.runtime;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.ReadinessBlocker;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the problems that prevent an agent from working, or its members from becoming active. A problem is visible to queries immediately. It is logged once at WARN, and its resolution is logged too. Called under the agent's lock.
 */
final class ProblemReporter {
  /**
   * How long a member may be not ready yet, or drained, before that is logged.
   */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final AsyncLog log;
  private final Map<String, String> refused = new HashMap<>();
  private final Map<String, Standing> ofGroups = new LinkedHashMap<>();
  private String ofAll = "";

  ProblemReporter(AsyncLog log) {
    this.log = log;
  }

  /**
   * The current problem of the member in one group.
   * @param known whether this text has been logged
   * @param mentioned whether any problem has been logged since the member last had none
   */
  private record Standing(String text, long sinceNanos, boolean known, boolean mentioned) {}

  /**
   * Records that the coordinators are unreachable, or have rejected the agent or one of its members.
   * @param group the affected group, or null for the whole agent
   * @param text the problem, or null if it has been resolved
   */
  void said(@Nullable String group, @Nullable String text) {
    String next = text == null ? "" : text;
    if (group != null) {
      refused.put(group, next);
    } else if (!next.equals(ofAll)) {
      ofAll = next;
      if (next.isEmpty()) {
        log.info("the previously reported problem is resolved");
      } else {
        log.warn(next);
      }
    }
  }

  /**
   * Updates what prevents the member from becoming active in a group. It may be the same as in the last call.
   * @param causes maps the text of a problem to the exception that caused it
   */
  void look(
      String group,
      ReadinessBlocker obstacle,
      Function<String, @Nullable Throwable> causes,
      long nanos) {
    String refusal = refused.getOrDefault(group, "");
    String text = refusal.isEmpty() ? obstacle.text() : refusal;
    Standing before = ofGroups.get(group);
    if (text.isEmpty()) {
      if (before != null) {
        over(group, before);
      }
      return;
    }
    Standing same = before != null && before.text.equals(text) ? before : null;
    if (same != null && same.known) {
      return;
    }
    long since = before == null ? nanos : before.sinceNanos;
    boolean due = !refusal.isEmpty() || obstacle.sudden() || nanos - since >= PATIENCE_NANOS;
    if (due) {
      warn(of(group) + text, causes.apply(text));
    }
    boolean mentioned = due || (before != null && before.mentioned);
    if (same == null || due) {
      ofGroups.put(group, new Standing(text, since, due, mentioned));
    }
  }

  private void over(String group, Standing before) {
    ofGroups.remove(group);
    if (before.mentioned) {
      log.info(of(group) + "the previously reported problem is resolved");
    }
  }

  private void warn(String line, @Nullable Throwable cause) {
    if (cause == null) {
      log.warn(line);
    } else {
      log.warn(line, cause);
    }
  }

  private static String of(String group) {
    return "group " + group + ": ";
  }

  /**
   * Returns the problem of the whole agent if there is one, and otherwise the problems of its groups.
   */
  Optional<String> text() {
    if (!ofAll.isEmpty()) {
      return Optional.of(ofAll);
    }
    return ofGroups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ofGroups.entrySet().stream()
                .map(each -> of(each.getKey()) + each.getValue().text)
                .collect(Collectors.joining("; ")));
  }
}
