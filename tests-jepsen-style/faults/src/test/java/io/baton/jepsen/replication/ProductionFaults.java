package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.replication.ProductionSetup.Version;
import io.baton.jepsen.replication.RandomFault.Effect;
import io.baton.jepsen.replication.RandomFault.Injected;
import io.baton.jepsen.replication.RandomFault.Victim;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Random faults in a {@link ProductionCluster} with a logical subscriber and long queries. No
 * acknowledged commit may be lost, no two servers may acknowledge commits, and the cluster must
 * recover from each round by itself. In the end, the archive must have every commit.
 *
 * <p>The options are {@code -Dminutes=5} and {@code -Dfaults=NAME,...}. A run also lasts until each
 * fault has taken effect, so {@code -Dminutes=0} injects each one once.
 */
final class ProductionFaults {
  private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("minutes", 5));

  /** A clone from a backup replays the slow archive from there. */
  private static final Duration BACKUP_INTERVAL = Duration.ofMinutes(3);

  private final Random random;
  private final ProductionCluster production;
  private final DatabaseCluster cluster;
  private final LogicalSubscriber subscriber;
  private final LongQueries queries;
  private final RandomFaults faults;
  private long backupNanos = System.nanoTime();
  private Duration longestPause = Duration.ZERO;
  private String longestRound = "";

  ProductionFaults(Testbed testbed, Version version) throws IOException, InterruptedException {
    BatonManager.startCoordinators(testbed, 3);
    random = new Random(Seed.get() + version.name().hashCode());
    production = new ProductionCluster(testbed, version, Disk.VOLATILE);
    cluster = production.cluster;
    subscriber = production.startSubscriber();
    queries = testbed.closeAfterwards(new LongQueries(production.nodes));
    List<RandomFault> all = new ArrayList<>(InfrastructureFaults.of(cluster, random));
    all.addAll(new AdministratorFaults(production, random).all());
    all.add(new RandomFault("FULL_DISK", Victim.PRIMARY, Effect.DEGRADING, this::fillDisk));
    all.add(new RandomFault("FULL_DISK", Victim.REPLICA, Effect.DEGRADING, this::fillDisk));
    all.add(new RandomFault("DESTROY_DISK", Victim.PRIMARY, Effect.DISCARDS_COPY, this::destroy));
    all.add(new RandomFault("SLOW_DISK", Victim.PRIMARY, Effect.DEGRADING, this::slowDown));
    all.add(new RandomFault("SLOW_DISK", Victim.REPLICA, Effect.DEGRADING, this::slowDown));
    all.add(new RandomFault("BULK_WRITE", Victim.PRIMARY, Effect.DEGRADING, this::writeInBulk));
    for (String catalog : List.of("pg_authid", "pg_class")) {
      all.add(
          new RandomFault(
              "CATALOG_LOCK", Victim.PRIMARY, Effect.DEGRADING, node -> lock(node, catalog)));
    }
    all.add(new RandomFault("POWER_CUT", Victim.PRIMARY, Effect.LASTING, this::powerOff));
    all.add(new RandomFault("POWER_CUT", Victim.REPLICA, Effect.LASTING, this::powerOff));
    all.add(
        new RandomFault(
            "POWER_CUT_EVERYWHERE",
            Victim.ANY,
            Effect.LASTING,
            any -> Injected.until(cluster.powerOff(cluster.nodes))));
    faults = new RandomFaults(all, random);
  }

  void assertSurvived() throws IOException, InterruptedException {
    String version = production.awaitPrimary().sql("SHOW server_version");
    long start = System.nanoTime();
    try {
      subscriber.assertComplete(production.awaitPrimary(), true);
      faults.repeat(LENGTH, this::runRound);
      int restored = production.assertArchiveHasEveryCommit();
      System.out.println("The restored backup has all " + restored + " commits up to its restore.");
    } finally {
      System.out.printf(
          "PostgreSQL %s, %d minutes of faults:%n%s%n%d commits, %d long queries, %d subscriptions%n"
              + "The longest pause was %.1f s, in the round %s%n",
          version,
          Duration.ofNanos(System.nanoTime() - start).toMinutes(),
          faults.summary(),
          cluster.writer.history().commits().size(),
          queries.completed(),
          subscriber.subscriptions(),
          longestPause.toMillis() / 1e3,
          longestRound);
    }
  }

  private void runRound() throws IOException, InterruptedException {
    FaultResult result = cluster.suffer("faults", faults, random);
    if (result.pause().compareTo(longestPause) > 0) {
      longestPause = result.pause();
      longestRound = faults.latestRound();
    }
    assertThat(result.violations(cluster.configuration, false)).as(faults.latestRound()).isEmpty();
    production.keepWalLinked();
    Postgres primary = production.awaitPrimary();
    subscriber.assertComplete(primary, !faults.mayHaveFollowedARepair());
    if (System.nanoTime() - backupNanos > BACKUP_INTERVAL.toNanos()) {
      production.setup.archive.backUp(primary);
      backupNanos = System.nanoTime();
    }
  }

  /** A flush takes between 50 ms and 1.6 s. */
  private Injected slowDown(Server node) {
    return Injected.until(node.machine().slowDownDisk(Duration.ofMillis(50L << random.nextInt(6))));
  }

  /** The standbys need about 20 s for it. */
  private Injected writeInBulk(Server primary) {
    FaultRepair speedUp = () -> {};
    try {
      speedUp = BulkWrites.slowDown(cluster.others(primary), Duration.ofMillis(200));
      var _ = BulkWrites.write(primary, 12);
      return Injected.until(speedUp);
    } catch (IOException anotherFaultHasHit) {
      return new Injected(speedUp, () -> false);
    }
  }

  /** The standbys replay the lock, once the switch to the next segment has flushed it. */
  private static Injected lock(Server primary, String catalog) {
    return Injected.whileOpen(primary, "LOCK " + catalog + "; SELECT pg_switch_wal()");
  }

  private Injected powerOff(Server node) {
    return Injected.until(cluster.powerOff(List.of(node)));
  }

  /** The padding uses up the WAL segments that the server has allocated already. */
  private Injected fillDisk(Server node) {
    FaultRepair repair = node.machine().fillDisk(0);
    writePadding(12);
    return Injected.until(repair);
  }

  /** The disk has WAL that is not yet in the archive. */
  private Injected destroy(Server node) {
    writePadding(3);
    return Injected.until(production.destroy((Postgres) node));
  }

  private void writePadding(int megabytes) {
    for (Server node : cluster.nodes) {
      try (DatabaseClient client = cluster.connect(node)) {
        client.writePadding(megabytes << 20);
      } catch (IOException notAWorkingPrimary) {
        // Only the primary accepts it, and a full disk may crash that.
      }
    }
  }
}
