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
 * Tracks the problems that prevent an agent from working, or its members from becoming active. A
 * problem is visible to queries immediately. It is logged once at WARN, and its resolution is
 * logged too. Called under the agent's lock.
 */
final class ProblemReporter {
  /** How long a member may be not ready yet, or drained, before that is logged. */
  private static final long LOG_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final AsyncLog log;
  private final Map<String, String> rejections = new HashMap<>();
  private final Map<String, Problem> groupProblems = new LinkedHashMap<>();
  private String agentProblem = "";

  ProblemReporter(AsyncLog log) {
    this.log = log;
  }

  /**
   * The current problem of the member in one group.
   *
   * @param logged whether this text has been logged
   * @param anyLogged whether any problem has been logged since the member last had none
   */
  private record Problem(String text, long sinceNanos, boolean logged, boolean anyLogged) {}

  /**
   * Records that the coordinators are unreachable, or have rejected the agent or one of its
   * members.
   *
   * @param group the affected group, or null for the whole agent
   * @param text the problem, or null if it has been resolved
   */
  void report(@Nullable String group, @Nullable String text) {
    String next = text == null ? "" : text;
    if (group != null) {
      rejections.put(group, next);
    } else if (!next.equals(agentProblem)) {
      agentProblem = next;
      if (next.isEmpty()) {
        log.info("the previously reported problem is resolved");
      } else {
        log.warn(next);
      }
    }
  }

  /**
   * Updates what prevents the member from becoming active in a group. It may be the same as in the
   * last call.
   *
   * @param causes maps the text of a problem to the exception that caused it
   */
  void update(
      String group,
      ReadinessBlocker blocker,
      Function<String, @Nullable Throwable> causes,
      long nanos) {
    String refusal = rejections.getOrDefault(group, "");
    String text = refusal.isEmpty() ? blocker.text() : refusal;
    Problem before = groupProblems.get(group);
    if (text.isEmpty()) {
      if (before != null) {
        resolve(group, before);
      }
      return;
    }
    Problem unchanged = before != null && before.text.equals(text) ? before : null;
    if (unchanged != null && unchanged.logged) {
      return;
    }
    long since = before == null ? nanos : before.sinceNanos;
    boolean due = !refusal.isEmpty() || blocker.unexpected() || nanos - since >= LOG_DELAY_NANOS;
    if (due) {
      warn(prefix(group) + text, causes.apply(text));
    }
    boolean anyLogged = due || (before != null && before.anyLogged);
    if (unchanged == null || due) {
      groupProblems.put(group, new Problem(text, since, due, anyLogged));
    }
  }

  private void resolve(String group, Problem before) {
    groupProblems.remove(group);
    if (before.anyLogged) {
      log.info(prefix(group) + "the previously reported problem is resolved");
    }
  }

  private void warn(String line, @Nullable Throwable cause) {
    if (cause == null) {
      log.warn(line);
    } else {
      log.warn(line, cause);
    }
  }

  private static String prefix(String group) {
    return "group " + group + ": ";
  }

  /**
   * Returns the problem of the whole agent if there is one, and otherwise the problems of its
   * groups.
   */
  Optional<String> text() {
    if (!agentProblem.isEmpty()) {
      return Optional.of(agentProblem);
    }
    return groupProblems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            groupProblems.entrySet().stream()
                .map(each -> prefix(each.getKey()) + each.getValue().text)
                .collect(Collectors.joining("; ")));
  }
}
