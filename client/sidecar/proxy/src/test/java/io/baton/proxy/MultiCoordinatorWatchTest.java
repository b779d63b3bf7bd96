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
  private final List<StandInWatch> watches = new ArrayList<>();
  private final List<Long> told = new ArrayList<>();
  private final GroupWatch news =
      new MultiCoordinatorWatch(
          List.of("n1:7000, n2:7000,", "n3:7000"),
          "jobs",
          this::open,
          picture -> told.add(picture.revision()),
          () -> {});

  private GroupWatch open(String address, GroupListener listener) {
    StandInWatch watch = new StandInWatch();
    coordinators.put(address, listener);
    watches.add(watch);
    return watch;
  }

  private void says(String host, long revision) {
    Objects.requireNonNull(coordinators.get(host + ":7000"))
        .changed(new GroupSnapshot("jobs", revision, true, 1, new TreeMap<>(), new TreeMap<>()));
  }

  @Test
  void whoeverTellsFirstIsHeardAndWhoLagsTurnsNothingBack() {
    says("n1", 5);
    says("n2", 7);
    says("n1", 6);
    says("n1", 7);
    says("n3", 8);

    assertThat(told).containsExactly(5L, 7L, 8L);
  }

  @Test
  void theGroupIsKnownWhenOneHasToldOfIt() throws InterruptedException {
    assertThat(news.await(Duration.ZERO)).isEmpty();

    says("n3", 5);

    assertThat(news.await(Duration.ofMinutes(1)).map(GroupSnapshot::revision)).contains(5L);
  }

  @Test
  void aCoordinatorThatIsAwayIsNoProblemWhileAnotherAnswers() {
    watches.forEach(watch -> watch.problem = Optional.of("away"));
    assertThat(news.problem()).contains("away");

    watches.get(1).connected = true;
    watches.get(1).problem = Optional.empty();
    assertThat(news.problem()).isEmpty();

    watches.get(1).problem = Optional.of("group jobs does not exist");
    assertThat(news.problem()).contains("group jobs does not exist");
  }

  @Test
  void itsEndIsThatOfAllWatches() {
    news.close();

    assertThat(watches).hasSize(3).allMatch(watch -> watch.closed);
  }
}
