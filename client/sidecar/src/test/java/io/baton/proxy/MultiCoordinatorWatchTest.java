package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class MultiCoordinatorWatchTest {
  private final Map<String, GroupListener> coordinators = new TreeMap<>();
  private final List<StubGroupWatch> watches = new ArrayList<>();
  private final List<Long> deliveredRevisions = new ArrayList<>();
  private final GroupWatch combined =
      new MultiCoordinatorWatch(
          List.of("n1:7000, n2:7000,", "n3:7000"),
          "jobs",
          this::open,
          view -> deliveredRevisions.add(view.revision()),
          () -> {});

  private GroupWatch open(String address, GroupListener listener) {
    StubGroupWatch watch = new StubGroupWatch();
    coordinators.put(address, listener);
    watches.add(watch);
    return watch;
  }

  private void publish(String host, long revision) {
    Objects.requireNonNull(coordinators.get(host + ":7000"))
        .changed(new GroupSnapshot("jobs", revision, true, 1, new TreeMap<>(), new TreeMap<>()));
  }

  @Test
  void deliversEachNewRevisionOnceAndIgnoresLaggingCoordinators() {
    publish("n1", 5);
    publish("n2", 7);
    publish("n1", 6);
    publish("n1", 7);
    publish("n3", 8);

    assertThat(deliveredRevisions).containsExactly(5L, 7L, 8L);
  }

  @Test
  void awaitReturnsOnceAnyCoordinatorHasSentAView() throws InterruptedException {
    assertThat(combined.await(Duration.ZERO)).isEmpty();

    publish("n3", 5);

    assertThat(combined.await(Duration.ofMinutes(1)).map(GroupSnapshot::revision)).contains(5L);
  }

  @Test
  void ignoresAnUnreachableCoordinatorWhileAnotherIsConnected() {
    watches.forEach(watch -> watch.problem = Optional.of("away"));
    assertThat(combined.problem()).contains("away");

    watches.get(1).connected = true;
    watches.get(1).problem = Optional.empty();
    assertThat(combined.problem()).isEmpty();

    watches.get(1).problem = Optional.of("group jobs does not exist");
    assertThat(combined.problem()).contains("group jobs does not exist");
  }

  @Test
  void closesAllUnderlyingWatches() {
    combined.close();

    assertThat(watches).hasSize(3).allMatch(watch -> watch.closed);
  }
}
