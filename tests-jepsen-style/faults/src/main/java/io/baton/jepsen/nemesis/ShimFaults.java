package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.shim.DiskError;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.uptime.Impairment;
import io.baton.testing.Need;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Nemeses that use the shim library to inject clock and disk faults into a process. */
final class ShimFaults {
  /**
   * Keeps each clock within 0.4 % of real time, so that any two clocks stay within the drift bound
   * of 1 %.
   */
  private static final double SMALL_DRIFT = 0.004;

  private static final long MAX_JUMP_SECONDS = TimeUnit.DAYS.toSeconds(2);
  private static final int MAX_SUSPEND_MILLIS = 6_000;
  private static final int MAX_FSYNC_DELAY_MILLIS = 4_000;
  private static final Duration STALL = Duration.ofDays(1);

  private ShimFaults() {}

  static List<Nemesis> all() {
    return List.of(
        new ShimNemesis("clock-jump", ShimFaults::jump),
        new ShimNemesis("clock-drift", ShimFaults::drift),
        new ShimNemesis("suspend-active", ShimFaults::suspend),
        new ShimNemesis("slow-fsync", ShimFaults::slowFsync),
        new ShimNemesis(
            "stall-disks",
            (env, random) -> delaySyncs(env, someCoordinators(env, 1, random), STALL)),
        new ShimNemesis(
            Nemeses.STALL_LOG,
            (env, random) ->
                delaySyncs(
                    env, someCoordinators(env, env.coordinators().majority(), random), STALL)),
        new ShimNemesis("failing-fsync", ShimFaults::failFsync),
        new ShimNemesis("failing-writes", ShimFaults::failWrites));
  }

  /**
   * Returns a nemesis that exceeds the drift bound on which guarantee 1 (at most one active member)
   * depends. Only fencing is guaranteed with it.
   */
  static Nemesis excessiveClockDrift() {
    return new ShimNemesis(Nemeses.BEYOND_DRIFT_BOUND, ShimFaults::exceedDriftBound);
  }

  /** A nemesis that requires the shim library. */
  private record ShimNemesis(String name, SimpleNemesis.Action action) implements Nemesis {
    @Override
    public Set<Need> needs() {
      return Set.of(Need.C_COMPILER);
    }

    @Override
    public ActiveFault inject(TestEnvironment env, RandomGenerator random)
        throws InterruptedException {
      return action.inject(env, random);
    }
  }

  private static ShimControl shim(TestEnvironment env, String host) {
    return env.machine(host).shim();
  }

  private static String anyHost(TestEnvironment env, RandomGenerator random) {
    return random.nextBoolean()
        ? VictimPicker.active(env, random).id()
        : env.cluster().id(VictimPicker.leaderOrOther(env, random));
  }

  private static ActiveFault jump(TestEnvironment env, RandomGenerator random) {
    String host = anyHost(env, random);
    long seconds = random.nextLong(-MAX_JUMP_SECONDS, MAX_JUMP_SECONDS);
    shim(env, host).wallOffset(Duration.ofSeconds(seconds));
    return ActiveFault.until(
        host + " " + seconds + " s", () -> shim(env, host).wallOffset(Duration.ZERO));
  }

  /** Gives every host's clock a different random rate for the duration of the fault. */
  private static ActiveFault drift(TestEnvironment env, RandomGenerator random) {
    for (String host : hosts(env)) {
      shim(env, host).rate(1 + SMALL_DRIFT * (2 * random.nextDouble() - 1));
    }
    return ActiveFault.until("all hosts", () -> hosts(env).forEach(h -> shim(env, h).rate(1)));
  }

  /**
   * Slows down an active member's clock and partitions it from the coordinators. A slow clock alone
   * is harmless, because most renewals still arrive in time.
   */
  private static ActiveFault exceedDriftBound(TestEnvironment env, RandomGenerator random) {
    String host = VictimPicker.active(env, random).id();
    double rate = 0.3 + 0.3 * random.nextDouble();
    shim(env, host).rate(rate);
    List<String> all = VictimPicker.names(env, env.coordinators().present());
    FaultRepair repair = env.network().partition(List.of(host), all);
    return ActiveFault.until(
        "%s at clock rate %.2f, partitioned".formatted(host, rate),
        () -> {
          repair.repair();
          shim(env, host).rate(1);
        });
  }

  private static List<String> hosts(TestEnvironment env) {
    List<String> hosts = new ArrayList<>(VictimPicker.names(env, env.coordinators().present()));
    env.members().forEach(member -> hosts.add(member.id()));
    return hosts;
  }

  /**
   * Simulates a suspended machine: the process is frozen, and boot time advances while monotonic
   * time does not.
   */
  private static ActiveFault suspend(TestEnvironment env, RandomGenerator random) {
    MemberProcess member = VictimPicker.active(env, random);
    if (member.process().isFrozen()) {
      throw new IllegalStateException(member.id() + " is already frozen");
    }
    ProcessSuspension suspension = member.freeze();
    long startNanos = System.nanoTime();
    BackgroundTask sleep =
        BackgroundTask.start(
            "suspend",
            stop -> {
              long millis = 200L + random.nextInt(MAX_SUSPEND_MILLIS);
              TimeUnit.MILLISECONDS.sleep(millis);
              suspension.runWhileFrozen(
                  () -> shim(env, member.id()).convertStopToSuspend(frozenDuration(startNanos)));
              suspension.release();
            });
    return ActiveFault.until(member.id(), sleep::close);
  }

  /** Returns the time since {@code nanos}, minus a small allowance for signal delivery. */
  private static Duration frozenDuration(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos - TimeUnit.MILLISECONDS.toNanos(5));
  }

  private static ActiveFault slowFsync(TestEnvironment env, RandomGenerator random) {
    return delaySyncs(
        env,
        someCoordinators(env, 1, random),
        Duration.ofMillis(20L + random.nextInt(MAX_FSYNC_DELAY_MILLIS)));
  }

  /** Returns any set of at least that many coordinators, more often than not with the leader. */
  private static List<String> someCoordinators(
      TestEnvironment env, int atLeast, RandomGenerator random) {
    List<Integer> all =
        Stream.concat(
                Stream.of(VictimPicker.leaderOrOther(env, random)),
                VictimPicker.shuffled(env, random).stream())
            .distinct()
            .toList();
    return VictimPicker.names(env, all.subList(0, random.nextInt(atLeast, all.size() + 1)));
  }

  private static ActiveFault delaySyncs(TestEnvironment env, List<String> hosts, Duration delay) {
    List<ShimControl> disks = hosts.stream().map(host -> shim(env, host)).toList();
    disks.forEach(disk -> disk.fsyncDelay(delay));
    return ActiveFault.until(
            String.join(" ", hosts) + (delay.equals(STALL) ? "" : " " + delay.toMillis() + " ms"),
            () -> disks.forEach(disk -> disk.fsyncDelay(Duration.ZERO)))
        .causing(env, Impairment.STALLING, hosts.toArray(String[]::new));
  }

  private static ActiveFault failFsync(TestEnvironment env, RandomGenerator random) {
    int victim = VictimPicker.leaderOrOther(env, random);
    ShimControl shim = shim(env, env.cluster().id(victim));
    env.coordinators().allowExit(victim);
    long count = random.nextBoolean() ? 1 : ShimControl.ALWAYS;
    shim.failFsyncs(count);
    return ActiveFault.until(
            env.cluster().id(victim) + (count == 1 ? " once" : ""),
            () -> {
              shim.failFsyncs(0);
              env.coordinators().ensureRunning(victim);
            })
        .causing(env, Impairment.DOWN, env.cluster().id(victim));
  }

  private static ActiveFault failWrites(TestEnvironment env, RandomGenerator random) {
    int victim = VictimPicker.leaderOrOther(env, random);
    ShimControl shim = shim(env, env.cluster().id(victim));
    env.coordinators().allowExit(victim);
    DiskError error = random.nextBoolean() ? DiskError.EIO : DiskError.ENOSPC;
    shim.failWrites(error, 1 + random.nextInt(3));
    return ActiveFault.until(
            env.cluster().id(victim) + " " + error,
            () -> {
              shim.failWrites(error, 0);
              env.coordinators().ensureRunning(victim);
            })
        .causing(env, Impairment.DOWN, env.cluster().id(victim));
  }
}
