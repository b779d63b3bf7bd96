package io.baton.simulation.node;

import io.baton.agent.internal.watch.UpdateFeed;
import io.baton.agent.internal.watch.WatchedView;
import io.baton.coordinator.rpc.codec.GroupViewCodec;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.service.RequestFailure;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.SubscribersSeeTrueViews;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber of one group, with the production code for its view and its updates. It shares the
 * links of one agent's machine. Its streams break and apply backpressure, and its listener is
 * sometimes slow. It has its own random generator, so it does not change the run of a seed.
 */
public final class SimSubscriber {
  private static final long CHECK_NANOS = 250 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final SplittableRandom random;
  private final int machine;
  private final UpdateFeed feed;
  private final WatchedView view;
  private @Nullable Stream stream;
  private int nextCoordinator;

  public SimSubscriber(SimulatedCluster cluster, SubscribersSeeTrueViews views, String group) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = new SplittableRandom(cluster.seed() * 31 + group.hashCode());
    this.machine = cluster.agents().get(random.nextInt(cluster.setup().agents())).index();
    this.feed = new UpdateFeed(group, views::onUpdate, call -> scheduler.after(delay(), call));
    this.view = new WatchedView(group, feed::offer, scheduler.now());
  }

  /** Checks the stream now and at every interval, as a watch does. */
  public void begin() {
    long now = scheduler.now();
    if (view.updateStaleness(now)) {
      feed.setCurrent(!view.isStale());
    }
    if (stream == null || view.isStalled(now) || random.nextInt(120) == 0) {
      reconnect();
    }
    scheduler.after(CHECK_NANOS, this::begin);
  }

  /** Returns a short time, or sometimes up to a second. */
  private long delay() {
    return random.nextLong(random.nextInt(20) == 0 ? SimScheduler.SECOND : SimScheduler.MILLI);
  }

  private void reconnect() {
    if (stream != null) {
      stream.end();
    }
    SimCoordinator to = cluster.coordinators().get(nextCoordinator++ % cluster.coordinatorCount());
    if (to.process().alive()) {
      stream = new Stream(to);
      stream.open(view.beginStream("", scheduler.now()));
    }
  }

  /** One call of {@code WatchGroup}. It falls silent for good once its link has been cut. */
  private final class Stream implements CoordinatorApi.GroupSink {
    private final SimCoordinator server;
    private final SimProcess process;
    private CoordinatorApi.@Nullable Subscription subscription;
    private long lastArrival;
    private boolean full;
    private boolean silent;

    Stream(SimCoordinator server) {
      this.server = server;
      this.process = server.process();
    }

    void open(WatchGroupRequest request) {
      process.run(() -> {
        if (stream == this) {
          subscription =
              server.api().watchGroup(request.getGroup(), request.getFromRevision(), "", this);
        }
      });
    }

    void end() {
      stream = null;
      view.onStreamEnded();
      if (subscription != null) {
        process.run(subscription::cancel);
      }
    }

    @Override
    public boolean isReady() {
      return !full;
    }

    @Override
    public void deliver(GroupViewUpdate update) {
      WatchGroupResponse message = GroupViewCodec.encode(update);
      send(() ->
          cluster.recordCase(
              CoverageCase.VIEW_FROM_LAGGARD,
              view.onMessage(message, scheduler.now()) != WatchedView.Verdict.USEFUL));
      if (random.nextInt(20) == 0) {
        full = true;
        scheduler.after(random.nextLong(SimScheduler.SECOND), () -> process.run(this::resume));
      }
    }

    private void resume() {
      full = false;
      if (subscription != null) {
        subscription.resume();
      }
    }

    @Override
    public void compacted(long compactedRevision) {
      send(() -> {
        view.onCompacted();
        end();
      });
    }

    @Override
    public void refuse(RequestFailure why) {
      send(this::end);
    }

    private void send(Runnable onArrival) {
      silent |= cluster.links().isCutBetween(machine, server.index());
      if (!silent) {
        lastArrival = Math.max(lastArrival + 1, scheduler.now() + delay());
        scheduler.at(
            lastArrival,
            () -> {
              if (stream == this) {
                onArrival.run();
              }
            });
      }
    }
  }
}
