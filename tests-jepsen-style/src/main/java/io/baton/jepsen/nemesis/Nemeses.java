package io.baton.jepsen.nemesis;

import java.util.ArrayList;
import java.util.List;

/** All kinds of faults. */
public final class Nemeses {
  /** Under this one two members may be active at a time, and only fences hold. */
  public static final String BEYOND_THE_BOUND = "clock-wild";

  private Nemeses() {}

  /** Those under which every promise has to hold; each with a name of its own. */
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

  /** These, and the one that goes beyond what is promised. */
  public static List<Nemesis> all() {
    List<Nemesis> all = usual();
    all.add(ShimFaults.wildClocks());
    return all;
  }
}
