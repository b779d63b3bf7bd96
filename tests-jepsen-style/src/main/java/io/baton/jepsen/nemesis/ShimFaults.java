package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.ProcessSuspension;
import io.baton.jepsen.environment.HostFaults;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.shim.DiskError;
import io.baton.jepsen.shim.ShimControl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Nemeses that use the shim library to inject clock and disk faults into a process. */
final class ShimFaults {
  /**
   * Keeps each clock within 0.4 % of real time, so that any two clocks stay within the drift bound
   * of 1 %.
   */
  private static final double SMALL_DRIFT = 0.004;

  private static final long LONGEST_JUMP_SECONDS = TimeUnit.DAYS.toSeconds(2);
  private static final int LONGEST_SLEEP_MILLIS = 6_000;
  private static final int LONGEST_FSYNC_MILLIS = 4_000;

  private ShimFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new Lie("clock-jump", ShimFaults::jump),
        new Lie("clock-drift", ShimFaults::drift),
        new Lie("suspend-active", ShimFaults::suspend),
        new Lie("slow-fsync", ShimFaults::slowFsync),
        new Lie("failing-fsync", ShimFaults::failFsync),
        new Lie("failing-writes", ShimFaults::failWrites));
  }

  /**
   * Returns a nemesis that exceeds the drift bound on which guarantee 1 (at most one active member)
   * depends. Only fencing is guaranteed with it.
   */
  static Nemesis wildClocks() {
    return new Lie(Nemeses.BEYOND_THE_BOUND, ShimFaults::wild);
  }

  /** A nemesis that requires the shim library. */
  private record Lie(String name, SimpleNemesis.Action way) implements Nemesis {
    @Override
    public String obstacle(HostFaults hosts) {
      return hosts.shimObstacle();
    }

    @Override
    public ActiveFault strike(TestEnvironment scene, RandomGenerator random)
        throws InterruptedException {
      return way.strike(scene, random);
    }
  }

  private static ShimControl shim(TestEnvironment scene, String host) {
    return scene
        .hosts()
        .shim(host)
        .orElseThrow(() -> new IllegalStateException(host + " has no fault injection shim"));
  }

  private static String anyHost(TestEnvironment scene, RandomGenerator random) {
    return random.nextBoolean()
        ? VictimPicker.active(scene, random).id()
        : scene.cluster().id(VictimPicker.leaderOrOther(scene, random));
  }

  private static ActiveFault jump(TestEnvironment scene, RandomGenerator random) {
    String host = anyHost(scene, random);
    long seconds = random.nextLong(-LONGEST_JUMP_SECONDS, LONGEST_JUMP_SECONDS);
    shim(scene, host).wallOffset(Duration.ofSeconds(seconds));
    return ActiveFault.until(
        host + " " + seconds + " s", () -> shim(scene, host).wallOffset(Duration.ZERO));
  }

  /** Gives every host's clock a different random rate for the duration of the fault. */
  private static ActiveFault drift(TestEnvironment scene, RandomGenerator random) {
    for (String host : hosts(scene)) {
      shim(scene, host).rate(1 + SMALL_DRIFT * (2 * random.nextDouble() - 1));
    }
    return ActiveFault.until("all hosts", () -> hosts(scene).forEach(h -> shim(scene, h).rate(1)));
  }

  /**
   * Slows down an active member's clock and partitions it from the coordinators. A slow clock alone
   * is harmless, because most renewals still arrive in time.
   */
  private static ActiveFault wild(TestEnvironment scene, RandomGenerator random) {
    String host = VictimPicker.active(scene, random).id();
    double rate = 0.3 + 0.3 * random.nextDouble();
    shim(scene, host).rate(rate);
    List<String> all = VictimPicker.names(scene, scene.coordinators().present());
    FaultRepair repair = scene.fabric().partition(List.of(host), all);
    return ActiveFault.until(
        "%s at clock rate %.2f, partitioned".formatted(host, rate),
        () -> {
          repair.repair();
          shim(scene, host).rate(1);
        });
  }

  private static List<String> hosts(TestEnvironment scene) {
    List<String> hosts = new ArrayList<>(VictimPicker.names(scene, scene.coordinators().present()));
    scene.members().forEach(member -> hosts.add(member.id()));
    return hosts;
  }

  /**
   * Simulates a suspended machine: the process is frozen, and boot time advances while monotonic
   * time does not.
   */
  private static ActiveFault suspend(TestEnvironment scene, RandomGenerator random) {
    MemberProcess member = VictimPicker.active(scene, random);
    if (member.process().isHeld()) {
      throw new IllegalStateException(member.id() + " is already frozen");
    }
    ProcessSuspension hold = member.freeze();
    long begun = System.nanoTime();
    BackgroundTask sleep =
        BackgroundTask.start(
            "suspend",
            stop -> {
              long millis = 200L + random.nextInt(LONGEST_SLEEP_MILLIS);
              TimeUnit.MILLISECONDS.sleep(millis);
              hold.during(() -> shim(scene, member.id()).slept(since(begun)));
              hold.release();
            });
    return ActiveFault.until(member.id(), sleep::close);
  }

  /** Returns the time since {@code nanos}, minus a small allowance for signal delivery. */
  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos - TimeUnit.MILLISECONDS.toNanos(5));
  }

  private static ActiveFault slowFsync(TestEnvironment scene, RandomGenerator random) {
    String host = scene.cluster().id(VictimPicker.leaderOrOther(scene, random));
    long millis = 20L + random.nextInt(LONGEST_FSYNC_MILLIS);
    shim(scene, host).fsyncDelay(Duration.ofMillis(millis));
    return ActiveFault.until(
        host + " " + millis + " ms", () -> shim(scene, host).fsyncDelay(Duration.ZERO));
  }

  private static ActiveFault failFsync(TestEnvironment scene, RandomGenerator random) {
    int victim = VictimPicker.leaderOrOther(scene, random);
    ShimControl shim = shim(scene, scene.cluster().id(victim));
    scene.coordinators().excuse(victim);
    long count = random.nextBoolean() ? 1 : ShimControl.ALWAYS;
    shim.failFsyncs(count);
    return ActiveFault.until(
        scene.cluster().id(victim) + (count == 1 ? " once" : ""),
        () -> {
          shim.failFsyncs(0);
          scene.coordinators().ensureRunning(victim);
        });
  }

  private static ActiveFault failWrites(TestEnvironment scene, RandomGenerator random) {
    int victim = VictimPicker.leaderOrOther(scene, random);
    ShimControl shim = shim(scene, scene.cluster().id(victim));
    scene.coordinators().excuse(victim);
    DiskError error = random.nextBoolean() ? DiskError.EIO : DiskError.ENOSPC;
    shim.failWrites(error, 1 + random.nextInt(3));
    return ActiveFault.until(
        scene.cluster().id(victim) + " " + error,
        () -> {
          shim.failWrites(error, 0);
          scene.coordinators().ensureRunning(victim);
        });
  }
}
