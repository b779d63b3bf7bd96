package io.baton.operator.internal.watch;

import io.baton.connection.internal.AddressSelector;
import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchServiceGrpc.WatchServiceStub;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Delivers a snapshot of a group's view, followed by its changes. This class blocks, and is not
 * thread-safe.
 */
public final class GroupViewStream extends WatchStream<WatchGroupResponse> {
  private String group = "";
  private Predicate<WatchGroupResponse> listener = message -> false;
  private String clusterId = "";
  private long nextRevision;

  /** The highest revision delivered so far. */
  private long highestRevision;

  public GroupViewStream(
      AddressSelector selector,
      ConnectionPool channels,
      Consumer<String> notices,
      Duration timeout) {
    super(selector, channels, notices, timeout);
  }

  /**
   * Delivers messages until the sink returns false.
   *
   * @param fromRevision the revision of the first change to deliver, or 0 to start with a snapshot
   * @param sink receives each message, and returns false to stop
   * @throws CommandFailure if no coordinator serves the watch
   */
  public void follow(long fromRevision, String groupName, Predicate<WatchGroupResponse> sink) {
    nextRevision = fromRevision;
    group = groupName;
    listener = sink;
    run();
  }

  @Override
  WatchCall<?, WatchGroupResponse> open(HostPort endpoint, ManagedChannel channel) {
    WatchGroupRequest request =
        WatchGroupRequest.newBuilder()
            .setGroup(group)
            .setFromRevision(nextRevision)
            .setClusterId(clusterId)
            .build();
    return new WatchCall<>(endpoint, channel, WatchServiceStub::watchGroup, request);
  }

  /** Detects a snapshot that is older than a message that was already delivered. */
  @Override
  boolean isBehind(WatchGroupResponse message) {
    return message.getSnapshot().getBegins() && message.getRevision() < highestRevision;
  }

  @Override
  boolean onBatch(WatchGroupResponse message) {
    highestRevision = Math.max(highestRevision, message.getRevision());
    if (message.getSnapshot().getBegins()) {
      clusterId = message.getSnapshot().getClusterId();
    }
    if (!message.getMore()) {
      nextRevision = Math.max(nextRevision, message.getRevision() + 1);
    }
    return listener.test(message);
  }

  @Override
  void onCompacted() {
    notice(
        "the history from revision "
            + nextRevision
            + " is no longer complete; restarting from a new snapshot");
    nextRevision = 0;
  }

  @Override
  String describeResume() {
    return nextRevision == 0
        ? "restarting from a new snapshot"
        : "resuming from revision " + nextRevision;
  }

  @Override
  String retryAdvice() {
    return "restart the watch later";
  }
}
