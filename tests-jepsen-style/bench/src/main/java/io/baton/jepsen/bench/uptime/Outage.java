package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.BenchmarkMetric;
import io.baton.jepsen.bench.ServerProcesses;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TcpConnection;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fault of the servers or their network, which a healthy holder should outlast. */
public enum Outage {
  DISKS_STALL(20, BenchmarkMetric.STOP_DISKS_STALL, BenchmarkMetric.STOP_DISKS_STALL_SHORTEST),
  DISKS_SLOW(90, BenchmarkMetric.STOP_DISKS_SLOW, BenchmarkMetric.STOP_DISKS_SLOW_SHORTEST),
  LEADER_KILLED(5, null, BenchmarkMetric.STOP_LEADER_KILLED),
  LEADER_FROZEN(10, null, BenchmarkMetric.STOP_LEADER_FROZEN),
  LEADER_DISK(10, null, BenchmarkMetric.STOP_LEADER_DISK),
  LEADER_UNREACHABLE(12, BenchmarkMetric.STOP_LEADER_UNREACHABLE, null),
  SILENT_CONNECTIONS(12, BenchmarkMetric.STOP_SILENT_CONNECTIONS, null);

  /** Baton's default TTL. */
  public static final int USUAL_TTL_MILLIS = 5_000;

  /** The time of each sync on a slow disk. */
  public static final Duration SLOW_SYNC = Duration.ofSeconds(1);

  /**
   * The Unix group whose packets no filter drops. Baton's coordinators need it, because they also
   * call each other's client ports.
   */
  public static final int SERVER_GID = 65_534;

  private static final Duration STALL = Duration.ofMinutes(10);

  private final Duration duration;
  private final @Nullable BenchmarkMetric atUsualTtl;
  private final @Nullable BenchmarkMetric atShortestTtl;

  Outage(
      int seconds, @Nullable BenchmarkMetric atUsualTtl, @Nullable BenchmarkMetric atShortestTtl) {
    this.duration = Duration.ofSeconds(seconds);
    this.atUsualTtl = atUsualTtl;
    this.atShortestTtl = atShortestTtl;
  }

  Duration duration() {
    return duration;
  }

  /** Returns the TTL of each holder that takes part in a trial. */
  Map<BenchmarkMetric, Integer> ttlMillis(ElectionService system) {
    Map<BenchmarkMetric, Integer> ttls = new EnumMap<>(BenchmarkMetric.class);
    if (atUsualTtl != null) {
      ttls.put(atUsualTtl, USUAL_TTL_MILLIS);
    }
    if (atShortestTtl != null) {
      ttls.put(atShortestTtl, system.shortestTtlMillis());
    }
    return ttls;
  }

  FaultRepair inject(ElectionService system) throws InterruptedException {
    int leader = system.leader();
    return switch (this) {
      case DISKS_STALL -> DelayedSyncs.inject(system, system.pids(), STALL);
      case DISKS_SLOW -> DelayedSyncs.inject(system, system.pids(), SLOW_SYNC);
      case LEADER_DISK -> DelayedSyncs.inject(system, List.of(system.pids().get(leader)), STALL);
      case LEADER_KILLED -> {
        system.kill(leader);
        yield system::start;
      }
      case LEADER_FROZEN -> system.freeze(leader)::release;
      case LEADER_UNREACHABLE -> {
        int port = system.clientPort(leader);
        String connecting =
            "OUTPUT -p tcp --syn --dport %d -m owner ! --gid-owner %d -j DROP"
                .formatted(port, SERVER_GID);
        yield filter(
            Stream.concat(Stream.of(List.of(connecting.split(" "))), dropConnections(List.of(port)))
                .toList());
      }
      case SILENT_CONNECTIONS ->
          filter(
              dropConnections(
                      IntStream.range(0, ServerProcesses.COUNT)
                          .mapToObj(system::clientPort)
                          .toList())
                  .toList());
    };
  }

  private static Stream<List<String>> dropConnections(List<Integer> ports) {
    return TcpConnection.ofThisProcess().stream()
        .filter(connection -> ports.contains(connection.remotePort()))
        .flatMap(connection -> connection.dropRules().stream());
  }

  private static FaultRepair filter(List<List<String>> rules) {
    if (!Need.NAMESPACES.isMet()) {
      throw new IllegalStateException("packet filters need the sandbox of scripts/bench uptime");
    }
    if (rules.isEmpty()) {
      throw new IllegalStateException("found no connection to drop");
    }
    rules.forEach(rule -> iptables("-A", rule));
    return () -> rules.forEach(rule -> iptables("-D", rule));
  }

  private static void iptables(String action, List<String> rule) {
    Programs.run(
        Path.of("/"), Stream.concat(Stream.of("iptables", "-w", action), rule.stream()).toList());
  }
}
