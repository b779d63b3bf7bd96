package io.baton.agent.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.GroupBookmark;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests when a view counts as stale. */
final class WatchedViewTest {
  private final List<AssembledView> published = new ArrayList<>();
  private final WatchedView view = new WatchedView("g", published::add, 0);
  private long revision;
  private long nowNanos;

  private void bookmark(boolean leaderKnown) {
    receive(
        WatchGroupResponse.newBuilder()
            .setBookmark(GroupBookmark.newBuilder().setLeaderKnown(leaderKnown)));
  }

  private void changesFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nowNanos += TimeUnit.SECONDS.toNanos(1);
      revision++;
      receive(WatchGroupResponse.newBuilder().setChanges(GroupChanges.getDefaultInstance()));
    }
  }

  private void receive(WatchGroupResponse.Builder message) {
    var unusedVerdict = view.onMessage(message.setRevision(revision).build(), nowNanos);
    var _ = view.updateStaleness(nowNanos);
  }

  @Test
  void steadyChangesFromACoordinatorThatLagsDoNotKeepTheViewCurrent() {
    changesFor(10);
    assertThat(view.isStale()).isFalse();

    bookmark(false);
    changesFor(4);
    assertThat(view.isStale()).isTrue();
    assertThat(view.isStalled(nowNanos)).isTrue();

    bookmark(true);
    assertThat(view.isStale()).isFalse();
  }

  @Test
  void aShortElectionIsNotReported() {
    changesFor(1);
    bookmark(false);
    changesFor(2);

    assertThat(view.isStale()).isFalse();
  }

  @Test
  void theFirstViewWaitsUntilItsCoordinatorHasCaughtUp() {
    bookmark(false);
    changesFor(2);
    assertThat(published).isEmpty();
    assertThat(view.isConnected(nowNanos)).isFalse();

    bookmark(true);
    assertThat(published).hasSize(1);
  }

  @Test
  void withoutAQuorumTheFirstViewComesLateAndIsStale() {
    bookmark(false);
    changesFor(4);
    bookmark(false);

    assertThat(published).hasSize(1);
    assertThat(view.isStale()).isTrue();
  }
}
