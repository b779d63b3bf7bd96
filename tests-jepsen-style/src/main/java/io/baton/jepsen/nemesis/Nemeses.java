package io.baton.jepsen.nemesis;

import java.util.ArrayList;
import java.util.List;

/** Lists all nemeses. */
public final class Nemeses {
  /**
   * The name of the nemesis that exceeds the clock drift bound. With it, two members may be active
   * at once, and only fencing is guaranteed.
   */
  public static final String BEYOND_THE_BOUND = "clock-wild";

  private Nemeses() {}

  /** Returns the nemeses under which all guarantees must hold. Each has a unique name. */
  public static List<Nemesis> usual() {
    List<Nemesis> usual = new ArrayList<>();
    usual.addAll(ProcessFaults.all());
    usual.addAll(NetworkFaults.all());
    usual.addAll(DiskFaults.all());
    usual.addAll(ShimFaults.all());
    usual.add(new MembershipFaults());
    usual.addAll(OperatorActions.all());
    usual.addAll(PolicyActions.all());
    usual.addAll(SlowHandovers.all());
    usual.addAll(HealthFaults.all());
    return usual;
  }

  /** Returns the {@link #usual} nemeses, and the one that exceeds the clock drift bound. */
  public static List<Nemesis> all() {
    List<Nemesis> all = usual();
    all.add(ShimFaults.wildClocks());
    return all;
  }
}
