package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.Presence;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Restores the cluster from a backup while its leases live on extensions, with the shortest wait
 * that the manual allows. It is no {@link Nemesis}, because a restore ends the history that the
 * clients and watchers check.
 */
public final class ClusterRestore {
  /** Longer than every TTL. */
  private static final Duration STALL = Duration.ofSeconds(8);

  /** Longer than the shortened wait and the last promise, so that successors start meanwhile. */
  private static final Duration CUT_OFF = Duration.ofSeconds(12);

  private static final String WAITING = "waiting for a bootstrap or a restore";

  private ClusterRestore() {}

  /**
   * Restores a healthy cluster, and resumes its groups without checking that any holder has
   * stopped. Holders that can work on their peers' promises are cut off from the coordinators
   * meanwhile, so they cannot claim their leases.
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
    List<String> cutOff =
        env.members().stream()
            .filter(member -> member.groupPlan().isHeldByPeers() && member.isActive())
            .map(MemberProcess::id)
            .toList();
    FaultRepair partition = env.network().partition(cutOff, VictimPicker.names(env, all));
    stall.repair();

    env.cluster().listOnly(all);
    if (all.stream().map(env.cluster()::home).allMatch(ClusterPlan.of(1).home()::equals)) {
      startOnEmptyDisks(env, timeout); // The previous release would bootstrap by itself.
    }
    for (Machine machine : machines) {
      machine.run("find . -mindepth 1 -delete");
      baton(
          env,
          machine,
          "snapshot restore ../torture.backup --yes --old-cluster-is-down --config=../baton.yaml --node.data-dir=\"$PWD\" --node.id="
              + machine.name());
    }
    all.forEach(env.coordinators()::ensureRunning);
    try {
      // The guarantees cover a rash order only if one of the holder's peers is a member.
      Await.until(
          "the other members to join the restored cluster",
          timeout,
          () -> countPresent(env) >= env.members().size() - cutOff.size());
      env.groupPlans().forEach(group -> resume(env, group.name()));
      TimeUnit.NANOSECONDS.sleep(CUT_OFF.toNanos());
    } finally {
      partition.repair();
    }
  }

  private static long countPresent(TestEnvironment env) {
    try {
      return env
          .admin()
          .read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()))
          .getMembersList()
          .stream()
          .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
          .count();
    } catch (LeaderAdminClient.FailedException notServing) {
      return 0;
    }
  }

  private static void resume(TestEnvironment env, String group) {
    PauseRequest.Builder request = PauseRequest.newBuilder().setGroup(group).setResume(true);
    try {
      var _ = env.admin().command((stub, id) -> stub.pause(request.setId(id).build()));
    } catch (LeaderAdminClient.FailedException failure) {
      throw new IllegalStateException("the restored group " + group + " was not resumed", failure);
    }
  }

  /**
   * Restarts the coordinators on empty disks, as their units would, and requires that they wait. If
   * they serve instead, a deployment creates the groups and starts members beside the old holders,
   * which the checkers of the work then report.
   */
  private static void startOnEmptyDisks(TestEnvironment env, Duration timeout)
      throws InterruptedException {
    LocalCluster cluster = env.cluster();
    List<Integer> all = env.coordinators().present();
    Map<Integer, Long> earlier = new HashMap<>();
    for (int index : all) {
      env.machine(cluster.id(index)).run("find . -mindepth 1 -delete");
      earlier.put(index, cluster.countInLog(index, WAITING));
      cluster.start(index);
    }
    Await.until(
        "the empty coordinators to wait for a restore",
        timeout,
        () ->
            cluster.leader().isPresent()
                || all.stream()
                    .allMatch(i -> cluster.countInLog(i, WAITING) > earlier.getOrDefault(i, 0L)));
    if (cluster.leader().isPresent()) {
      env.groupPlans().forEach(env::createGroup);
      env.members().stream().filter(MemberProcess::isActive).forEach(env::startTwin);
      TimeUnit.NANOSECONDS.sleep(STALL.toNanos());
      throw new IllegalStateException("the coordinators bootstrapped a cluster on empty disks");
    }
    all.forEach(cluster::kill9);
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
