package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Lists all nemeses. */
public final class Nemeses {
  /**
   * The name of the nemesis that exceeds the clock drift bound. With it, two members may be active
   * at once, and only fencing is guaranteed.
   */
  public static final String BEYOND_DRIFT_BOUND = "clock-wild";

  /**
   * The name of the nemesis that stalls a majority of the disks, so that leases need extensions.
   */
  public static final String STALL_LOG = "stall-log";

  /** The name of the nemesis that makes a holder fail, and leaves the network alone. */
  public static final String FAIL_HOLDER = "fail-holder";

  /** The names of the default nemeses for one coordinator, which has no peer and no spare disk. */
  public static final Set<String> FOR_ONE_COORDINATOR =
      Set.of(
          "kill-all",
          "pause-leader",
          "kill-active",
          "kill-member",
          "pause-active",
          "cut-active",
          "twin",
          "ill-member",
          "resign",
          FAIL_HOLDER);

  private Nemeses() {}

  /** Returns the nemeses under which all guarantees must hold. Each has a unique name. */
  public static List<Nemesis> defaults() {
    List<Nemesis> defaults = new ArrayList<>();
    defaults.addAll(ProcessFaults.all());
    defaults.addAll(NetworkFaults.all());
    defaults.addAll(DiskFaults.all());
    defaults.addAll(ShimFaults.all());
    defaults.add(new MembershipFaults());
    defaults.addAll(scheduled());
    defaults.addAll(OperatorActions.all());
    defaults.addAll(PolicyActions.all());
    defaults.addAll(SlowHandovers.all());
    defaults.addAll(HealthFaults.all());
    defaults.addAll(FailoverFaults.all(GroupPlan::failsOverAutomatically));
    return defaults;
  }

  /** Returns the nemeses that make a holder of the group fail, and that a trial can inject. */
  public static List<Nemesis> failoversIn(GroupPlan group) {
    return FailoverFaults.all(group::equals);
  }

  /** Returns the nemeses that a run injects once in this order, in addition to random picks. */
  public static List<Nemesis> scheduled() {
    List<Nemesis> scheduled = new ArrayList<>(DiskWipe.all());
    scheduled.add(new LeadershipTransfers());
    return scheduled;
  }

  /** Returns the {@link #defaults} nemeses, and the one that exceeds the clock drift bound. */
  public static List<Nemesis> all() {
    List<Nemesis> all = defaults();
    all.add(ShimFaults.excessiveClockDrift());
    return all;
  }
}
