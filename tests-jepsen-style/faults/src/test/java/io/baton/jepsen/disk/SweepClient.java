package io.baton.jepsen.disk;

import static io.baton.jepsen.disk.SweepCluster.ALL;
import static io.baton.jepsen.disk.SweepCluster.POLL_INTERVAL;
import static io.baton.jepsen.disk.SweepCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Creates groups and watches every coordinator, and then judges what it has observed. */
final class SweepClient implements AutoCloseable {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

  private final SweepCluster cluster;
  private final String id = UUID.randomUUID().toString();
  private final long baseRevision;
  private final Context.CancellableContext watches = Context.ROOT.withCancellation();
  private final ExecutorService watchers = Executors.newCachedThreadPool();
  private final Set<Event> delivered = ConcurrentHashMap.newKeySet();
  private final List<String> acknowledged = new ArrayList<>();
  private long sequence;

  SweepClient(SweepCluster cluster) throws InterruptedException {
    this.cluster = cluster;
    this.baseRevision = awaitSameIndex().get(0).getRevision();
    ALL.forEach(this::watch);
  }

  /** Records the events that the coordinator delivers, until its process ends. */
  void watch(int node) {
    var _ =
        watchers.submit(
            watches.wrap(
                () -> openWatch(node).forEachRemaining(r -> delivered.addAll(r.getEventsList()))));
  }

  private Iterator<WatchResponse> openWatch(int node) {
    return WatchServiceGrpc.newBlockingStub(cluster.nodes.channel(node))
        .withDeadlineAfter(5 * TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .watch(WatchRequest.newBuilder().setFromRevision(baseRevision + 1).build());
  }

  /** Sends one write, and returns the name of its group whether or not the write succeeds. */
  String send(int node, int paddingBytes) {
    String group = id.substring(0, 8) + "-" + ++sequence + "-group";
    try {
      cluster
          .nodes
          .admin(node, CALL_TIMEOUT)
          .createGroup(
              CreateGroupRequest.newBuilder()
                  .setId(
                      RequestId.newBuilder()
                          .setClient(id)
                          .setSequence(sequence)
                          .setBaseRevision(baseRevision))
                  .setActor(Actor.newBuilder().setReason("x".repeat(paddingBytes)))
                  .setName(group)
                  .build());
      acknowledged.add(group);
    } catch (StatusRuntimeException outcomeUnknown) {
      // The history may or may not contain this write.
    }
    return group;
  }

  /** Tries each coordinator once, and returns the group if one acknowledged the write. */
  Optional<String> tryWrite(List<Integer> nodes) {
    return nodes.stream().map(node -> send(node, 0)).filter(acknowledged::contains).findFirst();
  }

  /** Writes until one of the coordinators acknowledges, and returns that write's group. */
  String write(List<Integer> nodes) throws InterruptedException {
    return Await.value("an acknowledged write", TIMEOUT, POLL_INTERVAL, () -> tryWrite(nodes));
  }

  /** Checks the guarantees. All faults must have been repaired. */
  void verify() throws Exception {
    write(ALL);
    int leader = cluster.awaitLeaderAmong(ALL);
    assertOnlyRealEventsWereDelivered(history(leader));

    List<GetStatusResponse> states = awaitSameIndex();
    assertThat(ReplicaComparator.areEqual(states)).as(ReplicaComparator.describe(states)).isTrue();
    for (int node : ALL) {
      List<Event> history = history(node);
      assertThat(history).extracting(Event::getGroup).containsSubsequence(acknowledged);
      delivered.addAll(history);
    }
    assertOnlyRealEventsWereDelivered(history(leader));
  }

  private void assertOnlyRealEventsWereDelivered(List<Event> history) {
    assertThat(delivered.stream().filter(event -> !history.contains(event)))
        .as("events that a watch delivered, but that did not happen")
        .isEmpty();
  }

  private List<GetStatusResponse> awaitSameIndex() throws InterruptedException {
    return ReplicaComparator.atSameIndex(cluster.nodes, ALL, TIMEOUT);
  }

  /** Returns the coordinator's events since this client was created. */
  private List<Event> history(int node) throws Exception {
    long revision =
        Await.value("a status", TIMEOUT, () -> cluster.nodes.localStatus(node)).getRevision();
    Iterator<WatchResponse> watch = watches.call(() -> openWatch(node));
    List<Event> events = new ArrayList<>();
    WatchResponse response;
    do {
      response = watch.next();
      events.addAll(response.getEventsList());
    } while (response.getRevision() < revision);
    return events;
  }

  @Override
  public void close() {
    watches.close();
    watchers.shutdown();
  }
}
