package io.baton.agent.internal.runtime;

import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.agent.internal.stuck.Finding;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.Silence;
import io.baton.agent.internal.stuck.WatchedWork.Kind;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the findings about one group's work. Work that hangs under a lease costs that slot if the
 * member has other slots that work. Otherwise the member is UNHEALTHY. Either lasts until that work
 * goes on or has ended. All other findings are warnings.
 *
 * <p>This class never stops work by itself, so a wrong finding can cost a role, but not safety.
 */
final class HangReporter implements GroupWork.Listener {
  private static final Condition UNWATCHED =
      new Condition(
          Source.WORK,
          Condition.Kind.UNCHECKED,
          "no task or guarded call has run, and max-silence does not cover a listener's own threads");

  private static final String SIMULATED =
      "stalled: no progress, because a test has stalled this member";

  private final GroupEngine group;
  private final AsyncLog log;

  /** The findings that have been logged. Like {@link #withoutTasks}, for the watcher's thread. */
  private Set<Finding> logged = Set.of();

  private @Nullable Silence withoutTasks;

  /** Written under the agent's lock. */
  private volatile List<Condition> published = List.of();

  /** The evidence for each slot that has failed alone. */
  private volatile Map<Integer, String> hungSlots = Map.of();

  HangReporter(GroupEngine group, AsyncLog log) {
    this.group = group;
    this.log = log;
  }

  /** Returns why a new lease for the slot cannot start, or null if earlier work does not hang. */
  @Nullable String obstacleTo(int slot) {
    return Fitness.of(published) == Fitness.HUNG
        ? Fitness.worst(published).orElseThrow().text()
        : hungSlots.get(slot);
  }

  /** For the test kit: reports the member as if its work had been silent for a long time. */
  void simulateStall(boolean stalled) {
    Source source = group.work().maxSilence().isZero() ? Source.SILENCE : Source.WORK;
    List<Condition> conditions =
        stalled ? List.of(new Condition(source, Condition.Kind.HUNG, SIMULATED)) : List.of();
    group.drive((core, now) -> core.setConditions(now, group.name(), "hang by a test", conditions));
  }

  @Override
  public void onSample(long nowNanos, List<Finding> findings) {
    List<Condition> fallback = isUnwatched(nowNanos) ? List.of(UNWATCHED) : List.of();
    if (!findings.isEmpty() || !published.equals(fallback)) {
      group.drive((core, now) -> judge(core, now, findings, fallback));
      logNew(findings);
    }
  }

  private boolean isUnwatched(long nowNanos) {
    GroupWork work = group.work();
    if (work.sawTasks()
        || work.maxSilence().isZero()
        || !group.runtime().settings().health().loopMaxAges().isEmpty()
        || group.runtime().heldLeases().isEmpty()) {
      withoutTasks = null;
      return false;
    }
    withoutTasks = withoutTasks == null ? new Silence(nowNanos) : withoutTasks;
    return withoutTasks.sample(nowNanos, false, work.maxSilence()) == Silence.State.EXCEEDED;
  }

  private void judge(
      AgentCore core, AgentInstant now, List<Finding> findings, List<Condition> fallback) {
    Set<HeldLease> working = new HashSet<>(group.runtime().heldLeases());
    findings.stream().filter(Finding::isFailure).forEach(each -> working.remove(each.lease()));
    Map<Integer, String> slots = new HashMap<>();
    Map<Source, Condition> strongest = new EnumMap<>(Source.class);
    long workedAt = NanoTimes.NEVER;
    for (Finding each : findings) {
      Condition condition = each.condition();
      long lastSign = AgentClock.toAgentTime(each.workedAtNanos(), now);
      if (each.isFailure()
          && each.lease() instanceof HeldLease lease
          && canIsolate(each, lease, !working.isEmpty())) {
        slots.putIfAbsent(lease.slot(), each.detail());
        if (lease.isolate()) {
          core.onLastWorked(now, group.name(), lease.lifecycle().epoch(), lastSign);
          core.failSlot(now, lease.lifecycle(), each.detail());
        }
        String text = "stuck: slot " + lease.slot() + ": " + each.evidence();
        condition = new Condition(Source.OTHER_WORK, Condition.Kind.HUNG, text);
      } else if (each.isFailure()) {
        workedAt = Math.min(workedAt, lastSign);
      }
      strongest.putIfAbsent(condition.source(), condition);
    }
    hungSlots = slots;
    published = findings.isEmpty() ? fallback : List.copyOf(strongest.values());
    core.setConditions(now, group.name(), "hangs", published, workedAt);
  }

  /** The listener's calls are serial, so one that hangs, or waits for a hung task, blocks all. */
  private static boolean canIsolate(Finding finding, HeldLease lease, boolean othersWork) {
    boolean blocksListener =
        finding.kind() == Kind.CALLBACK
            || (!lease.isIsolated() && lease.hasEnded() && lease.hasTasksInFlight());
    return !blocksListener && (othersWork || lease.isIsolated());
  }

  /** Nested work has the same evidence, which is logged once. */
  private void logNew(List<Finding> findings) {
    Set<String> lines = new HashSet<>();
    for (Finding each : findings) {
      if (!logged.contains(each) && lines.add(each.detail())) {
        String subject = each.lease() == null ? "group " + group.name() : each.lease().toString();
        log(subject + ": " + each.detail(), each);
      }
    }
    logged = new HashSet<>(findings);
  }

  private void log(String line, Finding finding) {
    if (finding.stacks().isEmpty()) {
      log.warn(line);
    }
    String prefix = line;
    for (Throwable stack : finding.stacks()) {
      if (finding.condition().source() != Source.SILENCE) {
        log.warn(prefix, stack);
      } else {
        log.info(prefix, stack);
      }
      prefix = "group " + group.name() + ": that thread waits for a lock that this one holds";
    }
  }
}
