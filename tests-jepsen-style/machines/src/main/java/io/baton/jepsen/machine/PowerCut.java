package io.baton.jepsen.machine;

import io.baton.jepsen.net.FaultRepair;
import java.util.List;
import java.util.Optional;

/**
 * A power cut that waits for a sync, as {@link Machine#cutPowerDuringSync} describes. Once it has
 * happened, all syncs of the victims block, and the test must not access their disks. Closing it
 * kills their processes, and brings the machines back with what their disks have kept.
 */
public final class PowerCut implements AutoCloseable {
  /**
   * When the power fails, and what it leaves.
   *
   * @param path a POSIX extended regular expression for a part of the synced path, after the
   *     machine's directory; an empty one matches every sync
   * @param flush the flush that fails, counted from 1 among those during matching syncs; a sync
   *     usually causes one or two
   * @param survivingPercent the probability that an unflushed sector reaches the disk
   */
  public record Plan(String path, int flush, int survivingPercent) {}

  private final PowerSupply supply;
  private final Machine watched;
  private final Plan plan;
  private final List<Machine> victims;

  PowerCut(PowerSupply supply, Machine watched, Plan plan, List<Machine> victims) {
    this.supply = supply;
    this.watched = watched;
    this.plan = plan;
    this.victims = List.copyOf(victims);
    int mask = victims.stream().mapToInt(victim -> 1 << victim.volatileDisk().number()).sum();
    String pattern = "^" + watched.directory() + "\\>.*(" + plan.path() + ")";
    supply.send(
        "arm " + watched.volatileDisk().number() + " " + mask + " " + plan.flush() + " " + pattern);
  }

  /** Returns the path whose sync the cut has interrupted, or empty while the power is still on. */
  public Optional<String> interruptedSync() {
    return Optional.of(supply.send("status"))
        .filter(path -> !path.isEmpty())
        .map(path -> path.replace(watched.directory().toString(), watched.name()));
  }

  @Override
  public void close() {
    List<FaultRepair> repairs =
        victims.stream().map(victim -> victim.powerOff(plan.survivingPercent())).toList();
    FaultRepair.all(repairs).repair();
  }
}
