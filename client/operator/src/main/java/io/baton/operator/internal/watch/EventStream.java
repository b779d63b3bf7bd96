package io.baton.operator.internal.watch;

import io.baton.connection.internal.AddressSelector;
import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.WatchRequest;
import io.baton.proto.v1.WatchResponse;
import io.baton.proto.v1.WatchServiceGrpc.WatchServiceStub;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Delivers every event from a given revision on, exactly once and in order. This class blocks, and
 * is not thread-safe.
 */
public final class EventStream extends WatchStream<WatchResponse> {
  private final Supplier<HelloResponse> hello;
  private final LongSupplier oldestRevision;
  private String group = "";
  private Predicate<Event> listener = event -> false;
  private long nextRevision;

  public EventStream(
      AddressSelector selector,
      ConnectionPool channels,
      Supplier<HelloResponse> hello,
      LongSupplier oldestRevision,
      Consumer<String> notices,
      Duration timeout) {
    super(selector, channels, notices, timeout);
    this.hello = hello;
    this.oldestRevision = oldestRevision;
  }

  /**
   * Delivers events until the sink returns false.
   *
   * @param fromRevision the first revision to deliver, or 0 for new events only
   * @param groupName the group's name, or an empty string for the whole cluster
   * @param sink receives each event, and returns false to stop
   * @throws CommandFailure if the requested history has been compacted, or no coordinator serves
   *     the watch
   */
  public void follow(long fromRevision, String groupName, Predicate<Event> sink) {
    nextRevision = fromRevision > 0 ? fromRevision : hello.get().getRevision() + 1;
    group = groupName;
    listener = sink;
    run();
  }

  @Override
  WatchCall<?, WatchResponse> open(HostPort endpoint, ManagedChannel channel) {
    WatchRequest request =
        WatchRequest.newBuilder().setFromRevision(nextRevision).setGroup(group).build();
    return new WatchCall<>(endpoint, channel, WatchServiceStub::watch, request);
  }

  @Override
  boolean onBatch(WatchResponse response) {
    for (Event event : response.getEventsList()) {
      if (event.getRevision() < nextRevision) {
        continue;
      }
      nextRevision = event.getRevision() + 1;
      if (!listener.test(event)) {
        return false;
      }
    }
    nextRevision = Math.max(nextRevision, response.getRevision() + 1);
    return true;
  }

  @Override
  void onCompacted() {
    long oldest = oldestRevision.getAsLong();
    throw new CommandFailure(
        ExitCode.FAILED,
        "COMPACTED: the history from revision "
            + nextRevision
            + " is no longer complete; the oldest retained revision is "
            + oldest
            + ", so use --from-revision "
            + oldest);
  }

  @Override
  String describeResume() {
    return "resuming from revision " + nextRevision;
  }

  @Override
  String retryAdvice() {
    return "resume later with --from-revision " + nextRevision;
  }
}
