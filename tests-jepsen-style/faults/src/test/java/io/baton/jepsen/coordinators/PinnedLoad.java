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
import java.util.function.Consumer;

/**
 * Sends requests to every coordinator periodically, without waiting for responses or following the
 * leader. All tasks share one thread, so they must not block.
 */
public final class PinnedLoad implements AutoCloseable {
  /** Without a limit, a slow machine would get so far behind that every request times out. */
  private static final int MAX_IN_FLIGHT = 4;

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

  /** Starts to write once and to read twice per interval, on each coordinator. */
  public void startClients(Duration interval, boolean localReads) {
    for (int i = 0; i < cluster.size(); i++) {
      startClient(i, localReads, interval.dividedBy(2), PinnedClient::read);
      startClient(i, localReads, interval, PinnedClient::write);
    }
  }

  private void startClient(
      int index, boolean localReads, Duration interval, Consumer<PinnedClient> request) {
    PinnedClient client =
        new PinnedClient(
            cluster.id(index), cluster.channel(index), group, localReads, acknowledgements);
    repeat(
        interval,
        () -> {
          if (client.inFlight() < MAX_IN_FLIGHT) {
            request.accept(client);
          }
        });
  }

  /** Opens a session on one coordinator, and sends its keepalives. */
  RawSession startSession(int index, Duration interval) {
    RawSession session =
        new RawSession(cluster.id(index), cluster.channel(index), acknowledgements);
    repeat(interval, session::keepAlive);
    return session;
  }

  private void repeat(Duration interval, Runnable task) {
    var _ = thread.scheduleWithFixedDelay(task, 0, interval.toNanos(), TimeUnit.NANOSECONDS);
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
