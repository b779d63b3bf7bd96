package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.SmallDisk;
import io.baton.jepsen.uptime.Impairment;
import io.baton.testing.Need;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Nemeses that fill a coordinator's disk, or corrupt it while the coordinator is stopped. */
final class DiskFaults {
  private static final int RECORD_BYTES = 100;
  private static final long BELOW_WATERMARK = 40L << 20;

  private DiskFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new FullDisk("disk-full", 0),
        new FullDisk("disk-low", BELOW_WATERMARK),
        new SimpleNemesis("torn-tail", DiskFaults::tearLogTail),
        new BitFlip());
  }

  /** Fills a coordinator's disk. Requires small disks. */
  private record FullDisk(String name, long freeBytes) implements Nemesis {
    @Override
    public Set<Need> needs() {
      return Set.of(Need.NAMESPACES);
    }

    @Override
    public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
      int victim = VictimPicker.leaderOrOther(env, random);
      SmallDisk disk = env.machine(env.cluster().id(victim)).smallDisk().orElseThrow();
      env.coordinators().allowExit(victim);
      env.coordinators().changeFiles(() -> disk.fillTo(freeBytes));
      return ActiveFault.until(
              env.cluster().id(victim),
              () -> {
                disk.empty();
                env.coordinators().ensureRunning(victim);
              })
          .causing(
              env,
              freeBytes == 0 ? Impairment.DOWN : Impairment.STALLING,
              env.cluster().id(victim));
    }
  }

  private static ActiveFault tearLogTail(TestEnvironment env, RandomGenerator random) {
    int victim = VictimPicker.running(env, random);
    StringBuilder detail = new StringBuilder(env.cluster().id(victim));
    env.coordinators()
        .changeFiles(() -> {
          env.coordinators().kill9(victim);
          Optional<OpenSegment> segment = OpenSegment.find(env.cluster().dataDirectory(victim));
          segment.ifPresent(
              s -> s.appendTornRecord(RECORD_BYTES, 1 + random.nextInt(RECORD_BYTES - 1)));
          detail.append(segment.map(s -> " " + s.name()).orElse(": no open segment"));
        });
    return ActiveFault.until(detail.toString(), () -> env.coordinators().ensureRunning(victim));
  }
}
