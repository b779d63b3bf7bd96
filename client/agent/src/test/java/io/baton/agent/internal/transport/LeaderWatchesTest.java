package io.baton.agent.internal.transport;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.runtime.FakeCoordinator;
import io.baton.proto.v1.CoordinatorAddress;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that leader watches stay connected to responsive coordinators and back off from
 * unresponsive ones.
 */
@Timeout(120)
class LeaderWatchesTest {
  /**
   * A scheduler that records the requested delays, and runs each task either immediately or never.
   */
  private static final class RecordingScheduler extends ScheduledThreadPoolExecutor {
    private final List<Long> millis = new CopyOnWriteArrayList<>();
    private final List<Runnable> tasks = new CopyOnWriteArrayList<>();
    private final boolean runs;

    RecordingScheduler(boolean runs) {
      super(1);
      this.runs = runs;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
      millis.add(unit.toMillis(delay));
      tasks.add(command);
      return runs ? super.schedule(command, 0, unit) : super.schedule(command, 1, TimeUnit.DAYS);
    }
  }

  private final ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
  private final CoordinatorChannels channels = new CoordinatorChannels(pool, pool);
  private final List<KnownLeader> hints = new CopyOnWriteArrayList<>();
  private final Consumer<KnownLeader> listener = hints::add;

  @AfterEach
  void stop() {
    channels.close();
    pool.shutdownNow();
  }

  @Test
  void backsOffFromAnAddressThatKeepsFailing() throws Exception {
    RecordingScheduler retries = new RecordingScheduler(true);
    try (FakeCoordinator rejecting = new FakeCoordinator(1_000);
        LeaderWatches watches = new LeaderWatches(channels, retries)) {
      rejecting.refuseWatchers(true);

      watches.subscribe(listener, Set.of(rejecting.address()));

      await().until(() -> retries.millis.size() >= 40);
      assertThat(retries.millis.get(0)).isBetween(250L, 500L);
      assertThat(retries.millis).allMatch(each -> each <= 30_000);
      assertThat(retries.millis.stream().skip(10)).anyMatch(each -> each > 10_000);
    } finally {
      retries.shutdownNow();
    }
  }

  @Test
  void theChannelDoesNotReconnectBetweenRetries() throws Exception {
    String dead;
    try (FakeCoordinator closed = new FakeCoordinator(1_000)) {
      dead = closed.address();
    }
    RecordingScheduler retries = new RecordingScheduler(false);
    try (LeaderWatches watches = new LeaderWatches(channels, retries)) {
      ManagedChannel channel = channels.channelTo(dead);
      watches.subscribe(listener, Set.of(dead));

      await().until(() -> retries.millis.size() == 1);

      await().until(() -> channel.getState(false) == ConnectivityState.IDLE);
    } finally {
      retries.shutdownNow();
    }
  }

  @Test
  void aResponseResetsTheBackoff() throws Exception {
    RecordingScheduler retries = new RecordingScheduler(true);
    try (FakeCoordinator rejecting = new FakeCoordinator(1_000);
        LeaderWatches watches = new LeaderWatches(channels, retries)) {
      rejecting.refuseWatchers(true);
      watches.subscribe(listener, Set.of(rejecting.address()));
      await().until(() -> retries.millis.size() >= 40);
      rejecting.refuseWatchers(false);
      await().until(() -> rejecting.watchers() == 1);
      rejecting.hint(leaderHint(1, "n1:1"));
      await().until(() -> hints.size() == 1);
      int before = retries.millis.size();

      rejecting.endWatches();

      await().until(() -> retries.millis.size() > before);
      assertThat(retries.millis.get(before)).isBetween(250L, 500L);
    } finally {
      retries.shutdownNow();
    }
  }

  @Test
  void connectsToANewLeaderImmediatelyDespiteItsBackoff() throws Exception {
    RecordingScheduler retries = new RecordingScheduler(false);
    try (FakeCoordinator one = new FakeCoordinator(1_000);
        FakeCoordinator two = new FakeCoordinator(1_000);
        LeaderWatches watches = new LeaderWatches(channels, retries)) {
      two.refuseWatchers(true);
      watches.subscribe(listener, Set.of(one.address(), two.address()));
      await().until(() -> one.watchers() == 1 && retries.millis.size() == 1);
      two.refuseWatchers(false);

      one.hint(leaderHint(5, two.address()));

      await().until(() -> two.watchers() == 1);
    } finally {
      retries.shutdownNow();
    }
  }

  @Test
  void closesTheConnectionToAnAddressThatNoListenerUses() throws Exception {
    try (FakeCoordinator kept = new FakeCoordinator(1_000);
        FakeCoordinator removed = new FakeCoordinator(1_000);
        LeaderWatches watches = new LeaderWatches(channels, pool)) {
      watches.subscribe(listener, Set.of(kept.address(), removed.address()));
      await().until(() -> kept.watchers() == 1 && removed.watchers() == 1);

      watches.subscribe(listener, Set.of(kept.address()));

      await().until(() -> removed.connections() == 0);
      assertThat(kept.connections()).isEqualTo(1);
    }
  }

  @Test
  void searchesBehindABalancerAgainOnceItsOnlyCoordinatorLosesTheLeader() throws Exception {
    RecordingScheduler searches = new RecordingScheduler(false);
    try (FakeCoordinator sticky = new FakeCoordinator(1_000);
        LeaderWatches watches = new LeaderWatches(channels, searches)) {
      watches.subscribe(listener, Set.of(sticky.address()));
      await().until(() -> sticky.watchers() == 1);
      io.baton.proto.v1.LeaderHint.Builder hint = leaderHint(1, "n1:1").toBuilder();
      // The fake sends no ID, so it counts as the coordinator at n1:1, and n2 is missing.
      hint.addCoordinators(CoordinatorAddress.newBuilder().setId("n2").setAddress("n2:1"));
      sticky.hint(hint.build());
      await().until(() -> searches.tasks.size() == 1);
      for (int i = 0; i < 20; i++) {
        searches.tasks.get(i).run();
      }
      assertThat(searches.millis.get(20)).isGreaterThan(30_000);

      sticky.hint(hint.clearLeaderAddress().build());

      await().until(() -> searches.millis.size() > 21);
      assertThat(searches.millis.get(21)).isLessThan(5_000);
    } finally {
      searches.shutdownNow();
    }
  }

  private static io.baton.proto.v1.LeaderHint leaderHint(long term, String address) {
    return io.baton.proto.v1.LeaderHint.newBuilder()
        .setTerm(term)
        .setLeaderAddress(address)
        .addCoordinators(CoordinatorAddress.newBuilder().setAddress(address))
        .build();
  }
}
