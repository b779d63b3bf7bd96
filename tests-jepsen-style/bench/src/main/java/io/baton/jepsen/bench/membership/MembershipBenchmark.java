package io.baton.jepsen.bench.membership;

import io.baton.jepsen.bench.BenchmarkMetric;
import io.baton.jepsen.bench.BulkJoin;
import io.baton.jepsen.bench.SessionRenewer;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Measures how one system spreads the changes of a group's membership. */
public final class MembershipBenchmark {
  private static final int CLIENTS = 20;
  private static final int STARTING_MEMBERS = 500;
  private static final int ROUNDS = 3;
  private static final int DYING_MEMBERS = 5_000;
  private static final int COST_SUBSCRIBERS = 200;
  private static final int COST_VISITS = 40;
  private static final Path LOOPBACK_BYTES = Path.of("/sys/class/net/lo/statistics/rx_bytes");

  private final ElectionService system;
  private final BiConsumer<BenchmarkMetric, Double> results;

  public MembershipBenchmark(ElectionService system, BiConsumer<BenchmarkMetric, Double> results) {
    this.system = system;
    this.results = results;
  }

  public void run() throws Exception {
    measureCost();
    for (int i = 0; i < ROUNDS; i++) {
      measureStart();
    }
    measureDeaths();
  }

  private void measureStart() throws Exception {
    try (Roster roster = system.createRoster(CLIENTS)) {
      long startNanos = System.nanoTime();
      Queue<IntSupplier> incomplete = new ArrayDeque<>();
      for (int i = 0; i < STARTING_MEMBERS; i++) {
        incomplete.add(roster.startSubscribingMember(i));
      }
      Await.until(
          "every member to see all",
          Subscribers.TIMEOUT,
          () -> {
            while (!incomplete.isEmpty() && incomplete.element().getAsInt() == STARTING_MEMBERS) {
              incomplete.remove();
            }
            return incomplete.isEmpty();
          });
      results.accept(BenchmarkMetric.ALL_SEE_ALL, (System.nanoTime() - startNanos) / 1e9);
    }
  }

  private void measureDeaths() throws Exception {
    try (Roster roster = system.createRoster(CLIENTS)) {
      Subscribers subscriber = new Subscribers(roster, 1);
      IdleMemberSet members = new IdleMemberSet(roster, DYING_MEMBERS, subscriber);
      TimeUnit.MILLISECONDS.sleep(Roster.TTL_MILLIS); // until the joins no longer load the servers
      subscriber.awaitMembers(DYING_MEMBERS);
      long diedNanos = System.nanoTime();
      members.close();
      subscriber.awaitMembers(0);
      results.accept(BenchmarkMetric.DEATHS_SEEN, (System.nanoTime() - diedNanos) / 1e9);
    }
  }

  /** Both groups exist throughout, so that their renewals cost the same in each measurement. */
  private void measureCost() throws Exception {
    try (Roster small = system.createRoster(CLIENTS);
        Roster large = system.createRoster(CLIENTS)) {
      Subscribers ofSmall = new Subscribers(small, COST_SUBSCRIBERS);
      Subscribers ofLarge = new Subscribers(large, COST_SUBSCRIBERS);
      IdleMemberSet hundred = new IdleMemberSet(small, 100, ofSmall);
      IdleMemberSet thousand = new IdleMemberSet(large, 1_000, ofLarge);
      try (hundred;
          thousand) {
        Cost unusedWarmUp = costOf(ofLarge);
        for (int i = 0; i < 2 * ROUNDS - 1; i++) {
          Cost few = costOf(ofSmall);
          Cost many = costOf(ofLarge);
          results.accept(BenchmarkMetric.CHANGE_BYTES_GROWTH, many.bytes / few.bytes);
          results.accept(BenchmarkMetric.CHANGE_CPU_GROWTH, many.cpuMillis / few.cpuMillis);
        }
      }
    }
  }

  /** The bytes on the loopback interface, and the CPU time of the servers and all clients. */
  private record Cost(double bytes, double cpuMillis) {}

  private Cost costOf(Subscribers subscribers) throws Exception {
    Cost before = used();
    for (int i = 0; i < COST_VISITS; i++) {
      var _ = subscribers.visit();
    }
    Cost after = used();
    return new Cost(after.bytes - before.bytes, after.cpuMillis - before.cpuMillis);
  }

  private Cost used() throws IOException {
    return new Cost(
        Double.parseDouble(Files.readString(LOOPBACK_BYTES)),
        Stream.concat(system.pids().stream(), Stream.of(ProcessHandle.current().pid()))
            .mapToDouble(pid -> ProcessUsage.of(pid).cpuMillis())
            .sum());
  }

  /** Members that renew their sessions until they die together, when this is closed. */
  private static final class IdleMemberSet implements AutoCloseable {
    private final SessionSet sessions;
    private final SessionRenewer renewer;

    IdleMemberSet(Roster roster, int count, Subscribers subscribers) throws InterruptedException {
      sessions = roster.createMembers(count);
      renewer = new SessionRenewer(sessions);
      BulkJoin.joinAll(sessions);
      subscribers.awaitMembers(count);
    }

    @Override
    public void close() {
      renewer.close();
      sessions.close();
    }
  }
}
