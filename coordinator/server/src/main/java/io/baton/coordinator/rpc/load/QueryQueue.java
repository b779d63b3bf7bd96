package io.baton.coordinator.rpc.load;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.service.session.AgentStream;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The core as clients other than agents use it: their queries run one at a time, each in a task of
 * its own, so renewals are served in between. Clients take turns. A query that has waited for too
 * many others fails as overloaded, because its client is about to give up.
 *
 * <p>A linearizable query joins the queue once its round has been applied. The state that it then
 * reads is at least as new. Owned by the core thread.
 */
public final class QueryQueue implements CoordinatorApi {
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** One query that is slow, because the process is cold or paused, is no overload. */
  private static final long MAX_COUNTED_NANOS = MAX_WAIT_NANOS / 4;

  /** The reads that commands need take their turns like one client. */
  private static final String COMMANDS = "(commands)";

  private final CoordinatorApi core;
  private final Executor lane;
  private final Ticker ticker;

  /** The waiting queries of each client, in the order of the clients' turns. */
  private final SequencedMap<String, Queue<Waiting>> byClient = new LinkedHashMap<>();

  private @Nullable Runnable nextStep;
  private boolean scheduled;

  /** The time that all queries have taken so far. Other delays shed no query. */
  private long busyNanos;

  private record Waiting(Runnable query, ResponseHandler<?> reply, long busyNanosAtArrival) {}

  /**
   * Creates an empty queue.
   *
   * @param lane runs a task on the core thread, at the priority of reads
   */
  public QueryQueue(CoordinatorApi core, Executor lane, Ticker ticker) {
    this.core = core;
    this.lane = lane;
    this.ticker = ticker;
  }

  /** Queues a linearizable query. A local one still runs immediately, as the interface requires. */
  @Override
  public <T> void read(
      boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply) {
    if (linearizable) {
      readInTurn(COMMANDS, true, query, reply);
    } else {
      core.read(false, query, reply);
    }
  }

  /** Queues a query of the named client. */
  public <T> void readInTurn(
      String client, boolean linearizable, Function<StateView, T> query, ResponseHandler<T> reply) {
    Runnable enqueue =
        () -> {
          byClient
              .computeIfAbsent(client, _ -> new ArrayDeque<>())
              .add(new Waiting(() -> core.read(false, query, reply), reply, busyNanos));
          schedule();
        };
    core.read(
        linearizable,
        _ -> enqueue,
        new ResponseHandler<Runnable>() {
          @Override
          public void onResponse(Runnable next) {
            next.run();
          }

          @Override
          public void onFailure(RequestFailure why) {
            reply.onFailure(why);
          }
        });
  }

  /**
   * Lets the running query go on in another task, before any other query starts. So only one
   * unfinished response is in memory.
   */
  public void continueWith(Runnable step) {
    nextStep = step;
    schedule();
  }

  private void schedule() {
    if (!scheduled && (nextStep != null || !byClient.isEmpty())) {
      scheduled = true;
      lane.execute(this::runNext);
    }
  }

  private void runNext() {
    long startNanos = ticker.nanos();
    Runnable next = nextStep != null ? nextStep : takeTurn();
    nextStep = null;
    next.run();
    busyNanos += Math.min(MAX_COUNTED_NANOS, ticker.nanos() - startNanos);
    scheduled = false;
    schedule();
  }

  private Runnable takeTurn() {
    Map.Entry<String, Queue<Waiting>> turn = Objects.requireNonNull(byClient.pollFirstEntry());
    Waiting next = turn.getValue().remove();
    if (!turn.getValue().isEmpty()) {
      byClient.put(turn.getKey(), turn.getValue());
    }
    return busyNanos - next.busyNanosAtArrival() > MAX_WAIT_NANOS
        ? () -> next.reply().onFailure(new RequestFailure.Overloaded())
        : next.query();
  }

  @Override
  public AgentConnection open(OpenRequest open, AgentStream stream) {
    return core.open(open, stream);
  }

  @Override
  public void submit(CommandRequest request, ResponseHandler<Outcome> reply) {
    core.submit(request, reply);
  }

  @Override
  public Subscription watch(long fromRevision, String group, WatchSink sink) {
    return core.watch(fromRevision, group, sink);
  }

  @Override
  public Subscription watchGroup(
      String group, long fromRevision, String clusterId, GroupSink sink) {
    return core.watchGroup(group, fromRevision, clusterId, sink);
  }

  @Override
  public Subscription watchLeader(Consumer<LeaderHint> listener) {
    return core.watchLeader(listener);
  }

  @Override
  public void drain() {
    core.drain();
  }
}
