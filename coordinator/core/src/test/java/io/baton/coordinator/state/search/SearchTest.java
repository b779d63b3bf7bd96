package io.baton.coordinator.state.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.state.Scenario;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the search itself. */
final class SearchTest {
  private static final int MAX_STATES = 1_000_000;

  @Test
  void aSearchThatExceedsItsStateLimitFails() {
    Search search = new Search(new LeaseModel("", new Bounds(1, 1, 0)), 10);

    assertThatThrownBy(search::run).hasMessageContaining("incomplete");
  }

  /** Promises that b never gets the slot. */
  private static final class FalsePromise extends LeaseModel {
    FalsePromise() {
      super("", new Bounds(0, 1, 0));
    }

    @Override
    void check() {
      expect(!slots.get(0).member.equals("b"), Violation.MOVES_BY_ITSELF);
    }
  }

  @Test
  void aCounterexampleIsAsShortAsPossibleAndReplays() {
    Model<?> model = new FalsePromise();
    Search.Counterexample found = search(model).run().violations().get(Violation.MOVES_BY_ITSELF);

    assertThat(found.transcript()).contains("# An operator sends a command.", "# a has stopped.");
    assertThat(search(model).runWithoutMerging(found.steps() - 1).violations()).isEmpty();
    // The search restores a snapshot before every step, and a replay never does.
    Scenario replay = new Scenario();
    assertThat(replay.continueWith(found.transcript())).isEqualTo(found.transcript());
    assertThat(replay.checkpoint().entities()).isEqualTo(found.end());
  }

  @Test
  @Tag(Tier.SLOW)
  void mergingEquivalentStatesHidesNoState() {
    assertMergingHidesNoState(new LeaseModel("", new Bounds(1, 1, 0)), 3);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.SIMULATION)
  void mergingEquivalentStatesHidesNoStateOfAnyModel() {
    Bounds bounds = new Bounds(1, 1, 2);
    assertMergingHidesNoState(new LeaseModel("", bounds), 6);
    assertMergingHidesNoState(new HandoverModel("", new Bounds(1, 2, 0)), 7);
    assertMergingHidesNoState(new LockModel(List.of(1), 1_000, bounds), 5);
    assertMergingHidesNoState(new JobModel(2, bounds), 6);
    assertMergingHidesNoState(
        new ReplicationModel(
            ReplicationSetup.of(ReplicationSetup.ASYNCHRONOUS).withDetach(true), bounds),
        6);
  }

  private static void assertMergingHidesNoState(Model<?> model, int depth) {
    Search.Result merged = search(model).run(depth);
    Search.Result unmerged = search(model).runWithoutMerging(depth);

    assertThat(merged.transitions()).as(merged.title()).isLessThan(unmerged.transitions());
    assertThat(merged.states().size()).as(merged.title()).isEqualTo(unmerged.states().size());
  }

  private static Search search(Model<?> model) {
    return new Search(model, MAX_STATES);
  }
}
