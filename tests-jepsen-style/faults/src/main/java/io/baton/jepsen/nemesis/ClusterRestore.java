package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.uptime.Impairment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Restores the cluster from a backup while its leases live on extensions, with the shortest wait
 * that the manual allows. It is no {@link Nemesis}, because a restore ends the history that the
 * clients and watchers check.
 */
public final class ClusterRestore {
  /** Longer than every TTL. */
  private static final Duration STALL = Duration.ofSeconds(8);

  private ClusterRestore() {}

  /**
   * Restores a healthy cluster, and returns when the holders of all earlier leases have stopped.
   */
  public static void run(TestEnvironment env, Duration timeout) throws InterruptedException {
    List<Integer> all = env.coordinators().present();
    List<Machine> machines = VictimPicker.names(env, all).stream().map(env::machine).toList();
    baton(
        env,
        machines.get(0),
        "snapshot save ../torture.backup --endpoints="
            + String.join(",", env.coordinators().endpoints()));
    FaultRepair stall =
        FaultRepair.all(
            machines.stream()
                .filter(machine -> machine.optionalShim().isPresent())
                .map(machine ->
                    env.impairments()
                        .until(Impairment.STALLING.of(machine.name()), machine.stallDisk()))
                .toList());
    TimeUnit.NANOSECONDS.sleep(STALL.toNanos());
    all.forEach(env.coordinators()::kill9);
    stall.repair();

    env.cluster().listOnly(all);
    for (Machine machine : machines) {
      machine.run("find . -mindepth 1 -delete");
      baton(
          env,
          machine,
          "snapshot restore ../torture.backup --yes --old-cluster-is-down --config=../baton.yaml --node.data-dir=\"$PWD\" --node.id="
              + machine.name());
    }
    List<AgentEvent> held = serving(env).toList();
    all.forEach(env.coordinators()::ensureRunning);
    // Only then may an operator resume the groups whose members work without coordinators.
    Await.until(
        "the holders from before the restore to stop",
        timeout,
        () -> serving(env).noneMatch(held::contains));
  }

  private static Stream<AgentEvent> serving(TestEnvironment env) {
    return env.members().stream().flatMap(member -> member.process().serving().values().stream());
  }

  private static void baton(TestEnvironment env, Machine machine, String arguments) {
    machine.run(
        "BATON_JAVA_OPTS='-Djava.io.tmpdir=%s %s' '%s/bin/baton' %s"
            .formatted(
                env.cluster().temporaryDirectory(),
                String.join(" ", machine.location().jvmOptions()),
                ClusterPlan.of(1).home(),
                arguments));
  }
}
