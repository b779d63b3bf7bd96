package io.baton.bridge;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Base class for tests of a rolling migration. It replaces three instances that use the old
 * election with bridged instances, and then those with instances that use only Baton, one at a
 * time. No two instances may ever work at the same time.
 */
@ExtendWith(BatonExtension.class)
@Timeout(180)
abstract class MigrationTrial {
  private static final String GROUP = "reports";

  final Work work = new Work();
  private final CountDownLatch entered = new CountDownLatch(1);

  /**
   * Starts an instance that uses only the old election, in the way that its library documents. The
   * instance records its activity in {@link #work}.
   */
  abstract AutoCloseable startOld(String id) throws Exception;

  abstract OldElection election(String id);

  @Test
  void twoInstancesAreNeverActiveAtTheSameTime(TestCluster cluster) throws Exception {
    Duration hour = Duration.ofHours(1);
    cluster.createGroup(GROUP, TestGroup.activePassive().deadlines(hour, Duration.ofSeconds(30)));
    Map<String, AutoCloseable> instances = new TreeMap<>();
    try {
      for (int i = 1; i <= 3; i++) {
        instances.put("old-" + i, startOld("old-" + i));
        work.awaitWorker(id -> true);
      }
      // Instance 1 started first, so it is usually the leader. Replace a standby first.
      for (int i : new int[] {3, 1, 2}) {
        String id = "bridged-" + i;
        requireNonNull(instances.remove("old-" + i)).close();
        instances.put(
            id,
            new Bridge(signalOnEntry(election(id)))
                .start(cluster.agent(GROUP, id), recordingListener(id)));
        cluster.awaitReady(GROUP, id);
        entered.await();
        work.awaitWorker(instances::containsKey);
      }
      work.awaitWorker(id -> id.startsWith("bridged"));
      for (int i : new int[] {3, 1, 2}) {
        String id = "new-" + i;
        requireNonNull(instances.remove("bridged-" + i)).close();
        Agent agent = cluster.agent(GROUP, id).listener(recordingListener(id)).start();
        instances.put(id, agent);
        cluster.awaitReady(GROUP, id);
        work.awaitWorker(instances::containsKey);
      }
    } finally {
      for (AutoCloseable instance : instances.values()) {
        instance.close();
      }
    }

    assertThat(work.overlaps()).isEmpty();
  }

  /**
   * Wraps an election so that the test can wait until a bridge has entered it. This ensures that
   * the first bridge competes while an old instance is still working.
   */
  private OldElection signalOnEntry(OldElection election) {
    return () -> {
      OldElection.Candidacy candidacy = election.enter();
      entered.countDown();
      return candidacy;
    };
  }

  private RoleListener recordingListener(String id) {
    return new RoleListener() {
      @Override
      public void onActive(Lease lease) {
        work.begin(id);
      }

      @Override
      public void onPassive(Cause cause) {
        work.end(id);
      }
    };
  }
}
