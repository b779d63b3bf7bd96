package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.GroupViewReader;
import io.baton.coordinator.service.GroupViewReader.View;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every event that changes a group's view declares that in its {@link
 * HistoryEvent.ViewPart}. It follows the transcripts, because each new event type gets one, whereas
 * the random walks of {@link GroupFeedPropertyTest} do not reach the rare types.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
final class EventsUpdateViewsTest {
  /** These lines replace the state, or apply several rounds. */
  private static final String NOT_ONE_ROUND = "> (level|lose-cluster|sweep)\\b.*";

  @Test
  void theEventsOfEachCommandBringEveryWatchUpToDate() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/scenarios"))) {
      for (Path transcript : files.sorted().toList()) {
        follow(transcript);
      }
    }
  }

  private static void follow(Path transcript) throws IOException {
    Scenario scenario = new Scenario();
    for (String line : Files.readAllLines(transcript)) {
      if (!line.startsWith("> ")) {
        continue;
      }
      Map<String, View> before = new TreeMap<>();
      ClusterState earlier = scenario.state();
      earlier.groups().keySet().forEach(group -> before.put(group, View.of(earlier, group)));
      long revision = earlier.revision();

      var _ = scenario.continueWith(line);

      if (!line.matches(NOT_ONE_ROUND)) {
        ClusterState state = scenario.state();
        List<HistoryEvent> events = state.revision() == revision ? List.of() : scenario.events();
        before.forEach((group, view) ->
            assertThat(contents(updated(view, new AffectedParts(state, group, events))))
                .as("the view of %s in %s after '%s'", group, transcript.getFileName(), line)
                .isEqualTo(contents(View.of(state, group))));
      }
    }
  }

  private static View updated(View view, AffectedParts affected) {
    GroupViewReader earlier = new GroupViewReader();
    earlier.views.add(view);
    GroupViewReader reader = GroupViewReader.resumingFrom(earlier);
    affected.toUpdates(false).forEach(reader::deliver);
    return reader.latest();
  }

  private static View contents(View view) {
    return new View(0, view.outline(), view.actives(), view.members());
  }
}
