package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Nemeses that restart a coordinator on an empty disk, and let it rejoin under its name. A majority
 * of the disks always stays intact.
 *
 * <p>The command returns only after the swap, so the nemeses that act in the middle of a rejoin use
 * {@code node.auto-rejoin}.
 *
 * @param automatic whether the coordinator rejoins without a command
 */
record DiskWipe(String name, Target target, boolean automatic, Complication complication)
    implements Nemesis {
  /** Picks the coordinator. */
  interface Target {
    int pick(TestEnvironment env, RandomGenerator random);
  }

  /** A further fault that follows the wipe. */
  interface Complication {
    Complication NONE = (rejoin, random) -> {};

    void inject(CoordinatorRejoin rejoin, RandomGenerator random) throws InterruptedException;
  }

  static List<Nemesis> all() {
    return List.of(
        new DiskWipe(
            "old-disk-after-swap",
            VictimPicker::leaderOrOther,
            false,
            (rejoin, random) -> rejoin.returnOldDiskAfterSwap()),
        new DiskWipe("wipe-leader", VictimPicker::leader, true, Complication.NONE),
        new DiskWipe(
            "old-disk-before-swap",
            VictimPicker::leaderOrOther,
            true,
            (rejoin, random) -> rejoin.returnOldDiskBeforeSwap()),
        new DiskWipe(
            "interrupt-rejoin", VictimPicker::leaderOrOther, true, CoordinatorRejoin::interrupt),
        new DiskWipe("wipe-one", VictimPicker::coordinator, false, Complication.NONE));
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
    int victim = target.pick(env, random);
    env.coordinators().beginRejoin(victim);
    env.cluster().configure(victim, List.of("--node.auto-rejoin=" + automatic));
    RemovableDisk disk = new RemovableDisk(env, victim);
    disk.exchange();
    BackgroundTask work =
        BackgroundTask.start(
            name,
            stormOver -> {
              try (disk) {
                CoordinatorRejoin rejoin =
                    new CoordinatorRejoin(env, victim, disk, automatic, stormOver);
                complication.inject(rejoin, random);
                rejoin.complete();
                env.coordinators().endRejoin(victim);
              }
            });
    return ActiveFault.selfEnding(env.cluster().id(victim), work::close);
  }
}
