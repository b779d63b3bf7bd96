package io.baton.operator.internal;

import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.proto.v1.WatchServiceGrpc.WatchServiceStub;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Delivers a snapshot of a group's view, followed by its changes. This class blocks, and is not thread-safe.
 */
public final class GroupViewStream extends WatchStream<WatchGroupResponse> {
  private String group = "";
  private Predicate<WatchGroupResponse> wantsMore = message -> false;
  private String clusterId = "";
  private long next;

  /**
   * The highest revision delivered so far.
   */
  private long highest;

  GroupViewStream(
      CoordinatorSelector route, ChannelPool channels, Consumer<String> notices, Duration timeout) {
    super(route, channels, notices, timeout);
  }

  /**
   * Delivers messages until the sink returns false.
   * @param fromRevision the revision of the first change to deliver, or 0 to start with a snapshot
   * @param sink receives each message, and returns false to stop
   * @throws CommandFailure if no coordinator serves the watch
   */
  public void follow(long fromRevision, String ofGroup, Predicate<WatchGroupResponse> sink) {
    next = fromRevision;
    group = ofGroup;
    wantsMore = sink;
    run(null);
  }

  @Override
  WatchCall<?, WatchGroupResponse> open(Endpoint endpoint, ChannelPool over) {
    WatchGroupRequest request =
        WatchGroupRequest.newBuilder()
            .setGroup(group)
            .setFromRevision(next)
            .setClusterId(clusterId)
            .build();
    return new WatchCall<>(endpoint, over.to(endpoint), WatchServiceStub::watchGroup, request);
  }

  /**
   * Detects a snapshot that is older than a message that was already delivered.
   */
  @Override
  boolean isBehind(WatchGroupResponse message) {
    return message.getSnapshot().getBegins() && message.getRevision() < highest;
  }

  @Override
  boolean take(WatchGroupResponse message) {
    highest = Math.max(highest, message.getRevision());
    if (message.getSnapshot().getBegins()) {
      clusterId = message.getSnapshot().getClusterId();
    }
    if (!message.getMore()) {
      next = Math.max(next, message.getRevision() + 1);
    }
    return wantsMore.test(message);
  }

  @Override
  void compacted() {
    notice("the history from revision " + next + " is no longer complete; restarting from a new snapshot");
    next = 0;
  }

  @Override
  String resuming() {
    return next == 0 ? "restarting from a new snapshot" : "resuming from revision " + next;
  }

  @Override
  String advice() {
    return "restart the watch later";
  }
}
