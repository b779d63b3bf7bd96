package io.baton.jepsen.coordinators;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.workload.AcknowledgedResponse;
import io.baton.jepsen.workload.Acknowledgements;
import io.baton.jepsen.workload.PinnedClient;
import io.baton.jepsen.workload.RawSession;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to every coordinator at a fixed rate, without waiting for responses or following
 * the leader. All tasks share one thread, so they must not block.
 */
public final class PinnedLoad implements AutoCloseable {
  final Acknowledgements acknowledgements = new Acknowledgements();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final LocalCluster cluster;
  private final String group;

  /** Creates the group that the clients use. */
  public PinnedLoad(Testbed testbed) {
    cluster = testbed.cluster();
    group = "load-" + testbed.operator().status().getRevision();
    testbed.operator().groups().create(group, GroupSpec.getDefaultInstance());
  }

  /** Starts one client for each coordinator, which writes once and reads twice per interval. */
  public void startClients(Duration interval, boolean localReads) {
    for (int i = 0; i < cluster.size(); i++) {
      PinnedClient client =
          new PinnedClient(cluster.id(i), cluster.channel(i), group, localReads, acknowledgements);
      repeat(interval.dividedBy(2), client::read);
      repeat(interval, client::write);
    }
  }

  /** Opens a session on one coordinator, and sends its keepalives. */
  RawSession startSession(int index, Duration interval) {
    RawSession session =
        new RawSession(cluster.id(index), cluster.channel(index), acknowledgements);
    repeat(interval, session::keepAlive);
    return session;
  }

  private void repeat(Duration interval, Runnable task) {
    var unused = thread.scheduleAtFixedRate(task, 0, interval.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns when each write was acknowledged, in order. */
  public List<Long> writeTimes() {
    return acknowledgements.responses().stream()
        .filter(response -> response.kind() == AcknowledgedResponse.Kind.COMMAND)
        .map(AcknowledgedResponse::receivedNanos)
        .sorted()
        .toList();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
