package io.baton.coordinator.service.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.GroupViewReader;
import io.baton.coordinator.service.GroupViewReader.View;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.ScenarioWords;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that watches keep the route to a holder that may be working on its peers' promises. */
final class ClaimRoutesTest {
  private static final String GROUP = "orders";
  private static final String CLAIM = "claim-lease A orders a READY peer=a:7100 epoch=6 peers=b";

  private final Scenario scenario =
      new Scenario(
          new Scenario.Checkpoint(
              List.of(ClusterInfo.INITIAL.bootstrapped("c", 60_000, 5_000, 0)), Map.of(), 0));
  private final GroupViewReader reader = new GroupViewReader();
  private final List<HistoryEvent> history = new ArrayList<>();
  private final GroupChangeCache changes =
      new GroupChangeCache(
          from -> history.stream().filter(each -> each.revision() >= from).toList());
  private GroupFeed feed = feed(0, reader);

  private GroupFeed feed(long from, GroupViewReader sink) {
    return new GroupFeed(GROUP, from, "", sink, changes, () -> true, 0);
  }

  private void apply(String... lines) {
    for (String line : lines) {
      history.addAll(scenario.apply(new ScenarioWords(line)).events());
      feed.pump(scenario.state(), 0);
    }
  }

  @BeforeEach
  void aHolderReliesOnItsPeer() {
    apply(
        "raise",
        "create orders ttl=5000 set.GATHER=0 on-loss=hold-if-peers-agree failover=manual",
        "open A",
        "open B",
        "join A orders a READY peer=a:7100",
        "join B orders b READY peer=b:7100",
        "started A orders",
        "peers A orders");
    reader.views.subList(0, reader.views.size() - 1).clear();
  }

  private static boolean routesToHolder(View view) {
    return view.actives().size() == 1
        && view.active(0).epoch() == 6
        && view.members().containsKey("a")
        && view.member("a").member().joinRevision() == view.active(0).joinRevision();
  }

  @Test
  void anExpiredLeaseIsShownUntilItIsResumed() {
    apply("expire A orders", "expire B orders");
    GroupViewReader late = new GroupViewReader();
    feed(0, late).pump(scenario.state(), 0);
    apply(CLAIM);

    assertThat(reader.views).hasSizeGreaterThan(2).allMatch(ClaimRoutesTest::routesToHolder);
    assertThat(late.latest()).matches(ClaimRoutesTest::routesToHolder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"promises orders b valid=0", "failover orders", "crash A"})
  void theHolderIsHiddenOnceItCannotClaim(String command) {
    apply("expire A orders", command);

    assertThat(reader.latest().members()).containsOnlyKeys("b");
    assertThat(reader.latest().actives().values()).noneMatch(lease -> lease.member().equals("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {CLAIM, "resume orders"})
  void afterARestoreAWatchIsAskedToStartOverOnlyOnceTheClaimIsSettled(String command) {
    long seen = scenario.state().revision();
    scenario.continueWith("> backup\n> lose-cluster\n");
    GroupViewReader resumed = GroupViewReader.resumingFrom(reader);
    feed = feed(seen + 1, resumed);

    apply("restore seconds=1", "open A", "over - RESTORE");
    assertThat(resumed.updates).isEmpty();
    assertThat(feed.ended).isFalse();
    apply(command);

    assertThat(feed.ended).isTrue();
  }
}
