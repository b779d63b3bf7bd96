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
 * What keeps an agent, or its members, from being active. Whoever asks is told at once; the log is
 * told once, at WARN, and that it is over. Called under the agent's lock.
 */
final class ProblemReporter {
  /** For as long a member may get ready, or be drained, without a word in the log. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final AsyncLog log;
  private final Map<String, String> refused = new HashMap<>();
  private final Map<String, Standing> ofGroups = new LinkedHashMap<>();
  private String ofAll = "";

  ProblemReporter(AsyncLog log) {
    this.log = log;
  }

  /**
   * What a group's member stands before.
   *
   * @param known whether the log has been told of it
   * @param mentioned whether it has been told of anything since all was well
   */
  private record Standing(String text, long sinceNanos, boolean known, boolean mentioned) {}

  /**
   * The coordinators can't be reached, or refuse the agent or one of its members.
   *
   * @param group null: all of them
   * @param text null: not any more
   */
  void said(@Nullable String group, @Nullable String text) {
    String next = text == null ? "" : text;
    if (group != null) {
      refused.put(group, next);
    } else if (!next.equals(ofAll)) {
      ofAll = next;
      if (next.isEmpty()) {
        log.info("no problem any more");
      } else {
        log.warn(next);
      }
    }
  }

  /**
   * What keeps a group's member from being active now, whether it is news or not.
   *
   * @param causes says what was thrown, by the text of what it led to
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
      log.info(of(group) + "no problem any more");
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

  /** What is wrong with the agent as a whole, or else with each of its groups. */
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
