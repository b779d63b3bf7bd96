package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Runs trials: in a healthy cluster, a holder fails in each group that fails over automatically,
 * and stays failed until its successor works. In a storm, a repair or another fault would excuse
 * most late failovers. Not thread-safe.
 */
final class FailoverTrials {
  /** Longer than any failover that is on time, and shorter than {@code lease.max-ttl}. */
  private static final Duration LONGEST = Duration.ofSeconds(45);

  private final TestEnvironment env;
  private final ActiveIntervals work;
  private final List<GroupPlan> groups;
  private final Set<String> selected;
  private final SplittableRandom random;
  private int turn;

  /** Uses those of the selected nemeses after which a failover must be on time. */
  FailoverTrials(
      TortureOptions options, List<Nemesis> selected, TestEnvironment env, ActiveIntervals work) {
    this.env = env;
    this.work = work;
    this.groups =
        env.groupPlans().stream()
            .filter(each -> options.has(TortureOptions.Workload.EXCLUSION))
            .filter(GroupPlan::failsOverAutomatically)
            .toList();
    this.selected = selected.stream().map(Nemesis::name).collect(Collectors.toSet());
    this.random = new SplittableRandom(options.seed()).split();
  }

  boolean areEnabled() {
    return !groups.isEmpty() && !nemesesFor(groups.get(0)).isEmpty();
  }

  /**
   * Runs the next trial, as the given empty storm. Only one group's nemesis may obstruct the
   * network, because two obstructions could stop the log.
   */
  void runNext(FaultStorm storm) throws InterruptedException {
    GroupPlan first = groups.get(random.nextInt(groups.size()));
    List<Nemesis> choices = nemesesFor(first);
    List<Nemesis> trial = new ArrayList<>(List.of(choices.get(turn++ % choices.size())));
    groups.stream()
        .filter(group -> !group.equals(first))
        .flatMap(group -> nemesesFor(group).stream())
        .filter(each -> each.name().equals(Nemeses.FAIL_HOLDER))
        .forEach(trial::add);
    int earlier = env.failures().all().size();
    long end = System.nanoTime() + LONGEST.toNanos();
    storm.runAlone(
        trial,
        random,
        injected -> System.nanoTime() - end > 0 || replacedSince(earlier) >= injected);
  }

  private long replacedSince(int earlierFailures) {
    return env.failures().all().stream()
        .skip(earlierFailures)
        .filter(each -> each.replacedNanos(work) != Long.MAX_VALUE)
        .count();
  }

  private List<Nemesis> nemesesFor(GroupPlan group) {
    return Nemeses.failoversIn(group).stream()
        .filter(each -> selected.contains(each.name()))
        .toList();
  }
}
