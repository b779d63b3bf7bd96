package io.baton.coordinator.rpc;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.EventStore;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single coordinator without a log, which applies each submitted command immediately to a real
 * {@link ClusterState}.
 */
public final class FakeApi implements CoordinatorApi {
  public ClusterState state = new StateFixture().state();
  public final List<HistoryEvent> history = new CopyOnWriteArrayList<>();
  public final List<CommandRequest> submitted = new CopyOnWriteArrayList<>();
  public final List<FromAgent> received = new CopyOnWriteArrayList<>();
  public final List<OpenRequest> opened = new CopyOnWriteArrayList<>();
  public final List<AgentStream> streams = new CopyOnWriteArrayList<>();
  public final List<WatchSink> watches = new CopyOnWriteArrayList<>();
  public final List<GroupSink> groupWatches = new CopyOnWriteArrayList<>();
  public final List<Consumer<LeaderHint>> leaderListeners = new CopyOnWriteArrayList<>();
  public volatile int closedStreams;
  public volatile int cancelled;
  public volatile int resumed;

  /** The number of linearizable reads. On a real coordinator, each would wait for a round. */
  public final AtomicInteger linearizableReads = new AtomicInteger();

  /** The number of events that queries have read from the recent history. */
  final AtomicInteger eventsRead = new AtomicInteger();

  public volatile LeaderHint hint = LeaderHint.NONE;
  volatile long knownAtMillis;
  public volatile LogStatus log =
      new LogStatus(LogStatus.RaftRole.LEADER, 1, "n1", 1, 1, 1, List.of());

  /** If set, every command, linearizable read and stream fails with this error. */
  public volatile @Nullable RequestFailure injectedFailure;

  /** Called before a command is applied. */
  public volatile Runnable beforeSubmit = () -> {};

  private final List<HistoryEvent> retained = new ArrayList<>();
  private long sequence;

  /** Bootstraps the cluster and returns this instance. */
  public FakeApi bootstrapped() {
    apply(CommandRequest.of(new ClusterCommand.Found("c-1", 60_000, 5_000, List.of())));
    return this;
  }

  public Outcome apply(CommandRequest request) {
    Round round =
        TestCommands.round(
            new RoundId(new UUID(0, 1), ++sequence), 1_000, List.of(), List.of(request));
    RoundResult result = StateMachine.apply(state, round);
    history.addAll(result.events());
    retained.addAll(result.lasting());
    return result.outcomes().get(0);
  }

  @Override
  public AgentConnection open(OpenRequest open, AgentStream stream) {
    opened.add(open);
    streams.add(stream);
    RequestFailure failure = injectedFailure;
    if (failure != null) {
      stream.close(failure);
    } else {
      stream.send(new ToAgent.Welcome("c-1", 7, state.revision(), 10, 5_000, hint));
    }
    return new AgentConnection() {
      @Override
      public void received(FromAgent message) {
        received.add(message);
      }

      @Override
      @SuppressWarnings("NonAtomicVolatileUpdate")
      public void closed() {
        closedStreams++;
      }
    };
  }

  @Override
  public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    RequestFailure failure = injectedFailure;
    if (failure != null) {
      reply.onFailure(failure);
      return;
    }
    beforeSubmit.run();
    submitted.add(request);
    reply.onResponse(apply(request));
  }

  @Override
  public <T> void read(
      boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply) {
    if (linearizable) {
      linearizableReads.incrementAndGet();
    }
    RequestFailure failure = injectedFailure;
    if (linearizable && failure != null) {
      reply.onFailure(failure);
    } else {
      reply.onResponse(query.apply(new FakeView()));
    }
  }

  @Override
  public Subscription watch(long fromRevision, String group, WatchSink sink) {
    watches.add(sink);
    return new CountedSubscription();
  }

  private final class CountedSubscription implements Subscription {
    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void cancel() {
      cancelled++;
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void resume() {
      resumed++;
    }
  }

  @Override
  public Subscription watchGroup(
      String group, long fromRevision, String clusterId, GroupSink sink) {
    groupWatches.add(sink);
    RequestFailure failure = injectedFailure;
    if (failure != null) {
      sink.refuse(failure);
    }
    return new CountedSubscription();
  }

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate")
  public Subscription watchLeader(Consumer<LeaderHint> listener) {
    leaderListeners.add(listener);
    listener.accept(hint);
    return () -> cancelled++;
  }

  @Override
  public void drain() {}

  private final class FakeView implements StateView {
    @Override
    public ClusterState state() {
      return state;
    }

    @Override
    public EventStore store() {
      long compacted = state.cluster().compactedRevision();
      return new ListStore(
          history.stream().filter(e -> e.revision() > compacted).toList(), retained, eventsRead);
    }

    @Override
    public LogStatus log() {
      return log;
    }

    @Override
    public OptionalLong silentMillis(long session) {
      return OptionalLong.of(12);
    }

    @Override
    public LeaderHint leader() {
      return hint;
    }

    @Override
    public long knownAtMillis() {
      return knownAtMillis;
    }

    @Override
    public boolean readOnly() {
      return false;
    }
  }

  private record ListStore(
      List<HistoryEvent> events, List<HistoryEvent> retained, AtomicInteger read)
      implements EventStore {
    @Override
    public void write(
        long term,
        long index,
        Map<Entity.Key, Optional<Entity>> touched,
        List<HistoryEvent> newEvents,
        List<HistoryEvent> newRetained,
        long compactedRevision) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void markApplied(long term, long index) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<HistoryEvent> eventsFrom(long from, int limit) {
      List<HistoryEvent> found =
          events.stream().filter(e -> e.revision() >= from).limit(limit).toList();
      read.addAndGet(found.size());
      return found;
    }

    @Override
    public List<HistoryEvent> eventsBackFrom(long from, int limit) {
      return newestFirst(events).filter(e -> e.revision() <= from).limit(limit).toList();
    }

    @Override
    public List<HistoryEvent> retainedFrom(String group, long from, int limit) {
      return filterByGroup(retained.stream(), group)
          .filter(e -> e.revision() >= from)
          .limit(limit)
          .toList();
    }

    @Override
    public List<HistoryEvent> retainedBackFrom(String group, long from, int limit) {
      return filterByGroup(newestFirst(retained), group)
          .filter(e -> e.revision() <= from)
          .limit(limit)
          .toList();
    }

    private static Stream<HistoryEvent> newestFirst(List<HistoryEvent> events) {
      List<HistoryEvent> newestFirst = new ArrayList<>(events);
      Collections.reverse(newestFirst);
      return newestFirst.stream();
    }

    private static Stream<HistoryEvent> filterByGroup(Stream<HistoryEvent> events, String group) {
      return events.filter(e -> group.isEmpty() || e.group().equals(group));
    }
  }
}
