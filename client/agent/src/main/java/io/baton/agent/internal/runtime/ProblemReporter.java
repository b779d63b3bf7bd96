package io.baton.agent.internal.runtime;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.agenda.Agenda;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private final Map<String, AgentProblem> rejections = new HashMap<>();
  private final Map<String, Problem> groupProblems = new LinkedHashMap<>();
  private @Nullable AgentProblem agentProblem;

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
   * @param problem the problem, or null if it has been resolved
   */
  void report(@Nullable String group, @Nullable AgentProblem problem) {
    if (group != null) {
      set(rejections, group, problem);
    } else if (!Objects.equals(problem, agentProblem)) {
      AgentProblem before = agentProblem;
      agentProblem = problem;
      if (problem != null) {
        log.warn(problem.message());
      } else if (before != null) {
        log.info("the previously reported problem is resolved: " + before.code());
      }
    }
  }

  /** Drops the problems of a group that the agent has left. */
  void forget(String group) {
    rejections.remove(group);
    groupProblems.remove(group);
  }

  private static void set(
      Map<String, AgentProblem> byGroup, String group, @Nullable AgentProblem problem) {
    if (problem == null) {
      byGroup.remove(group);
    } else {
      byGroup.put(group, problem.inGroup(group));
    }
  }

  /**
   * Updates what prevents the member from becoming active in a group. It may be the same as in the
   * last call.
   *
   * @param unexpected whether the problem is not part of a normal startup
   * @return when to call again because the problem is due to be logged, or {@link Agenda#NEVER}
   */
  long update(String group, String problem, boolean unexpected, long nanos) {
    AgentProblem refusal = rejections.get(group);
    String text = refusal == null ? problem : refusal.message();
    Problem before = groupProblems.get(group);
    if (text.isEmpty()) {
      if (before != null) {
        resolve(group, before);
      }
      return Agenda.NEVER;
    }
    Problem unchanged = before != null && before.text.equals(text) ? before : null;
    if (unchanged != null && unchanged.logged) {
      return Agenda.NEVER;
    }
    long since = before == null ? nanos : before.sinceNanos;
    boolean due = refusal != null || unexpected || nanos - since >= LOG_DELAY_NANOS;
    if (due) {
      log.warn(prefix(group) + text);
    }
    boolean anyLogged = due || (before != null && before.anyLogged);
    if (unchanged == null || due) {
      groupProblems.put(group, new Problem(text, since, due, anyLogged));
    }
    return due ? Agenda.NEVER : since + LOG_DELAY_NANOS;
  }

  private void resolve(String group, Problem before) {
    groupProblems.remove(group);
    if (before.anyLogged) {
      log.info(prefix(group) + "the previously reported problem is resolved");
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
    if (agentProblem != null) {
      return Optional.of(agentProblem.message());
    }
    return groupProblems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            groupProblems.entrySet().stream()
                .map(each -> prefix(each.getKey()) + each.getValue().text)
                .collect(Collectors.joining("; ")));
  }

  /**
   * Returns the problems behind {@link #text}, followed by the others, which keep no member
   * passive.
   *
   * @param notReady returns the code for a group whose member has joined, but is not ready
   */
  List<AgentProblem> list(Function<String, ProblemCode> notReady, List<AgentProblem> others) {
    if (agentProblem != null) {
      return List.of(agentProblem);
    }
    List<AgentProblem> all = new ArrayList<>();
    groupProblems.forEach((group, problem) ->
        all.add(
            rejections.getOrDefault(
                group, new AgentProblem(notReady.apply(group), group, "", problem.text))));
    all.addAll(others);
    return List.copyOf(all);
  }

  /** Returns whether the coordinators refuse the member, as opposed to being unavailable. */
  boolean isRejected(String group) {
    return ofMembership(group)
        .filter(each ->
            each.code() != ProblemCode.UNAVAILABLE && each.code() != ProblemCode.WRONG_CLUSTER)
        .isPresent();
  }

  /** Returns why the agent cannot reach the cluster or join the group, if that is known. */
  Optional<AgentProblem> ofMembership(String group) {
    return Optional.ofNullable(agentProblem != null ? agentProblem : rejections.get(group));
  }
}
