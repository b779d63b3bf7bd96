package io.baton.agent.internal.runtime;

import io.baton.agent.Readiness;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.health.ReadinessEvaluator.Result;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.stuck.Finding;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.Silence;
import io.baton.agent.internal.stuck.WatchedWork.Kind;
import io.baton.files.internal.WorkVerdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the findings about one group's work. Work that hangs under a lease costs that slot if the
 * member has other slots that work. Otherwise the member is UNHEALTHY. Either lasts until that work
 * goes on or has ended. All other findings only appear in the readiness detail.
 *
 * <p>This class never stops work by itself, so a wrong finding can cost a role, but not safety.
 */
final class HangReporter implements GroupWork.Listener {
  private static final String UNWATCHED =
      WorkVerdict.UNWATCHED.detail(
          "no task or guarded call has run, and max-silence does not cover a listener's own threads");

  private static final String SIMULATED =
      WorkVerdict.STALLED.detail("no progress, because a test has stalled this member");

  private final GroupEngine group;
  private final AsyncLog log;

  /** The findings that have been logged. Like {@link #withoutTasks}, for the watcher's thread. */
  private Set<Finding> logged = Set.of();

  private @Nullable Silence withoutTasks;

  /** Written under the agent's lock. */
  private volatile Verdict verdict = Verdict.NONE;

  private volatile boolean simulated;

  /**
   * The state to report.
   *
   * @param hangs whether the member as a whole has failed
   * @param hungSlots the evidence for each slot that has failed alone
   */
  private record Verdict(boolean hangs, String detail, Map<Integer, String> hungSlots) {
    static final Verdict NONE = new Verdict(false, "", Map.of());
  }

  HangReporter(GroupEngine group, AsyncLog log) {
    this.group = group;
    this.log = log;
  }

  /** Returns the readiness to report instead of the one that follows from all other inputs. */
  Result apply(Result other) {
    Verdict current =
        simulated ? new Verdict(!group.work().maxSilence().isZero(), SIMULATED, Map.of()) : verdict;
    if (current.hangs()) {
      return new Result(Readiness.UNHEALTHY, current.detail());
    }
    boolean matters = other.detail().isEmpty() || WorkVerdict.STUCK.isCodeOf(current.detail());
    return other.readiness() == Readiness.READY && matters
        ? new Result(Readiness.READY, current.detail())
        : other;
  }

  /** Returns why a new lease for the slot cannot start, or null if earlier work does not hang. */
  @Nullable String obstacleTo(int slot) {
    Verdict current = verdict;
    return current.hangs() ? current.detail() : current.hungSlots().get(slot);
  }

  /** For the test kit: reports the member as if its work had been silent for a long time. */
  void simulateStall(boolean stalled) {
    if (simulated != stalled) {
      simulated = stalled;
      group.drive(group::publishReadiness);
    }
  }

  @Override
  public void onSample(long nowNanos, List<Finding> findings) {
    String fallback = isUnwatched(nowNanos) ? UNWATCHED : "";
    if (!findings.isEmpty() || !verdict.detail().equals(fallback)) {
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

  private void judge(AgentCore core, AgentInstant now, List<Finding> findings, String fallback) {
    Set<HeldLease> working = new HashSet<>(group.runtime().heldLeases());
    findings.stream().filter(Finding::isFailure).forEach(each -> working.remove(each.lease()));
    Map<Integer, String> hungSlots = new HashMap<>();
    Finding fatal = null;
    for (Finding each : findings) {
      if (each.isFailure() && each.lease() instanceof HeldLease lease) {
        if (canIsolate(each, lease, !working.isEmpty())) {
          hungSlots.putIfAbsent(lease.slot(), each.detail());
          if (lease.isolate()) {
            core.failSlot(now, lease.lifecycle(), each.detail());
          }
        } else if (fatal == null) {
          fatal = each;
        }
      }
    }
    Verdict next =
        fatal != null
            ? new Verdict(true, fatal.detail(), hungSlots)
            : new Verdict(
                false, findings.isEmpty() ? fallback : remark(findings.get(0)), hungSlots);
    if (!next.equals(verdict)) {
      verdict = next;
      group.publishReadiness(core, now);
    }
  }

  /** The listener's calls are serial, so one that hangs, or waits for a hung task, blocks all. */
  private static boolean canIsolate(Finding finding, HeldLease lease, boolean othersWork) {
    boolean blocksListener =
        finding.kind() == Kind.CALLBACK
            || (!lease.isIsolated() && lease.hasEnded() && lease.hasTasksInFlight());
    return !blocksListener && (othersWork || lease.isIsolated());
  }

  /** A slot that has failed is a warning, whichever evidence has shown that. */
  private static String remark(Finding finding) {
    return finding.isFailure() && finding.lease() instanceof HeldLease lease
        ? WorkVerdict.STUCK.detail("slot " + lease.slot() + ": " + finding.evidence())
        : finding.detail();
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
      if (finding.isFailure()) {
        log.warn(prefix, stack);
      } else {
        log.info(prefix, stack);
      }
      prefix = "group " + group.name() + ": that thread waits for a lock that this one holds";
    }
  }
}
