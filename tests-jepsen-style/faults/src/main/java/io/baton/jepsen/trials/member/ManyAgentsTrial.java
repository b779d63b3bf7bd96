package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.load.AgentFleet;
import io.baton.jepsen.trials.load.FleetListener;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Runs 2,000 agents against three coordinators for a minute. No session may be lost. The scheduling
 * delay is printed to help explain a loss, but it does not excuse one.
 */
public final class ManyAgentsTrial {
  private static final int AGENTS = 2_000;
  private static final int SECONDS = 60;
  private static final int GROUPS = 200;
  private static final int TTL_MILLIS = 3_000;
  private static final int MAX_THREADS = 64;
  private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(3);

  private final TrialLog log;

  private ManyAgentsTrial(TrialLog log) {
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      new ManyAgentsTrial(log).run();
      return log.finish("many");
    };
  }

  private void run() throws InterruptedException {
    ClusterPlan plan = ClusterPlan.of(3).withJvmOptions("-Xmx512m");
    try (LocalCluster cluster = LocalCluster.started(plan);
        AdminClient adminClient = new AdminClient(cluster.endpoints());
        AgentFleet fleet = new AgentFleet()) {
      List<String> groups = IntStream.range(0, GROUPS).mapToObj(i -> "g" + i).toList();
      for (String group : groups) {
        adminClient.create(group, TTL_MILLIS);
      }
      FleetListener listener = new FleetListener(log);
      long startNanos = System.nanoTime();
      try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
        fleet.start(AGENTS, groups, cluster.endpoints(), listener);
        Await.until(
            AGENTS + " sessions and " + GROUPS + " active members",
            JOIN_TIMEOUT,
            () -> fleet.active() == GROUPS && adminClient.status().getSessions() == AGENTS);
        log.print(
            "%d agents in %d groups joined in %.1f s; TTL %d ms; onPassive calls meanwhile: %s;"
                + " highest scheduling delay %.0f ms",
            AGENTS,
            GROUPS,
            (System.nanoTime() - startNanos) / 1e9,
            TTL_MILLIS,
            listener.losses(),
            delayProbe.maxDelayMillis());
      }
      watch(cluster, adminClient, fleet, listener);
    }
  }

  private void watch(
      LocalCluster cluster, AdminClient adminClient, AgentFleet fleet, FleetListener listener)
      throws InterruptedException {
    GetStatusResponse initial = adminClient.status();
    listener.resetLosses();
    Map<String, Long> pids = new LinkedHashMap<>();
    int leader = cluster.awaitLeader(Duration.ofSeconds(30));
    for (int i = 0; i < cluster.size(); i++) {
      pids.put(cluster.id(i) + (i == leader ? " (leader)" : ""), cluster.pid(i));
    }
    pids.put("agents", ProcessHandle.current().pid());
    Map<String, ProcessUsage> before = new LinkedHashMap<>();
    pids.forEach((name, pid) -> before.put(name, ProcessUsage.of(pid)));
    long threads = AgentFleet.threads();
    double worstMillis;
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (int second = 0; second < SECONDS; second++) {
        TimeUnit.SECONDS.sleep(1);
        threads = Math.max(threads, AgentFleet.threads());
      }
      worstMillis = delayProbe.maxDelayMillis();
    }
    log.print(
        "ran for %d s; highest scheduling delay %.0f ms; the leader's term went from %d to %d",
        SECONDS, worstMillis, initial.getTerm(), adminClient.status().getTerm());
    pids.forEach((name, pid) -> print(name, before.getOrDefault(name, ProcessUsage.of(pid)), pid));
    check(adminClient, fleet, listener, initial.getRevision(), threads);
  }

  private void print(String name, ProcessUsage before, long pid) {
    ProcessUsage now = ProcessUsage.of(pid);
    double cpu = (now.cpuMillis() - before.cpuMillis()) / 1e3;
    log.print(
        "  %-12s %6.1f s of CPU (%4.1f %% of a core), %d MB resident",
        name, cpu, 100 * cpu / SECONDS, now.residentMegabytes());
  }

  private void check(
      AdminClient adminClient, AgentFleet fleet, FleetListener listener, long from, long threads) {
    int sessions = adminClient.status().getSessions();
    List<Event> lost =
        adminClient.events(from + 1).stream()
            .filter(e -> e.getType().equals("SESSION_ENDED") || e.getType().equals("MEMBER_GONE"))
            .toList();
    log.print(
        "%d of %d sessions alive, %d agents connected, %d sessions or members lost; %d onPassive"
            + " calls; %d threads",
        sessions,
        AGENTS,
        fleet.connected(),
        lost.size(),
        listener.losses().values().stream().mapToInt(AtomicInteger::get).sum(),
        threads);
    if (sessions != AGENTS || !lost.isEmpty()) {
      log.recordViolation(
          "%d of %d sessions are alive; lost: %s",
          sessions, AGENTS, lost.stream().limit(3).map(Event::getText).toList());
    }
    if (!listener.losses().isEmpty()) {
      log.recordViolation("onPassive was called: %s", listener.losses());
    }
    if (threads > MAX_THREADS) {
      log.recordViolation("the agents use %d threads", threads);
    }
  }
}
