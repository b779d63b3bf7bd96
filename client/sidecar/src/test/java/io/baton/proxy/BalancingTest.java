package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the way from a group's state to the choice of a backend, with a fake clock. */
final class BalancingTest {
  private static final Duration DRAIN = Duration.ofSeconds(2);

  private final TreeMap<String, GroupMember> members = new TreeMap<>();
  private final TreeMap<Integer, ActiveMember> actives = new TreeMap<>();
  private final TreeMap<Integer, ActiveMember> releasing = new TreeMap<>();
  private final Map<String, OptionalLong> lags = new HashMap<>();
  private long nanos;
  private ConnectionRouter router;
  private RouteUpdater updater;

  private static final class Client implements ConnectionRouter.Connection {
    Backend backend;
    String state = "waiting";

    @Override
    public void routeTo(Backend target) {
      backend = target;
      state = target.address().getHostString();
    }

    @Override
    public void retire() {
      state = "retired";
    }

    @Override
    public void disconnect() {
      state = "closed";
    }
  }

  @Test
  void choosesTheMemberWithTheFewestConnectionsAndRotatesAmongEquals() {
    toPassives(OptionalLong.empty(), false);
    Client first = connect();
    assertThat(first.state).isEqualTo("b");
    assertThat(shortConnections(3)).containsOnly("c");
    router.unregister(first);
    assertThat(shortConnections(4)).containsExactly("b", "c", "b", "c");
  }

  @Test
  void skipsPassivesThatDoNotQualifyAndSaysWhy() {
    toPassives(OptionalLong.of(100), true);
    lags.put("b", OptionalLong.of(100));
    lags.put("c", OptionalLong.of(101));
    member("d", "d:1", Readiness.READY, true);
    member("e", "e:1", Readiness.SYNCING, false);
    member("f", "f", Readiness.READY, false);
    member("g", "g:1", Readiness.READY, false);
    member("h", "h:1", Readiness.READY, false);
    lags.remove("g");
    lags.put("h", OptionalLong.empty());
    publish();

    assertThat(shortConnections(8)).containsOnly("b");
    assertThat(updater.problem().orElseThrow())
        .contains(
            "c lags by more than 100",
            "d is drained",
            "e is SYNCING",
            "f does not advertise",
            "start it with --address HOST:PORT",
            "g is not known to follow",
            "h has an unknown lag");
  }

  @Test
  void closesConnectionsOnlyAfterAWholeDrainTimeoutWithoutQualifying() {
    toPassives(OptionalLong.of(100), false);
    Client client = connect();
    for (long lag : new long[] {101, 0, 101}) {
      lags.put("b", OptionalLong.of(lag));
      publish();
      advance(DRAIN.minusNanos(1));
      assertThat(client.state).isEqualTo("b");
    }
    advance(Duration.ofNanos(1));
    assertThat(client.state).isEqualTo("closed");
  }

  @Test
  void fallsBackToTheActiveUntilAPassiveQualifies() {
    toPassives(OptionalLong.empty(), true);
    lags.clear();
    publish();
    Client client = connect();
    publish();
    advance(DRAIN);
    assertThat(client.state).isEqualTo("a");

    lags.put("c", OptionalLong.empty());
    publish();
    assertThat(shortConnections(2)).containsOnly("c");
    advance(DRAIN);
    assertThat(client.state).isEqualTo("closed");
  }

  @Test
  void avoidsBackendsThatFailedAndTriesThemAgainLater() {
    toPassives(OptionalLong.empty(), true);
    router.onConnectFailed(connect().backend, "refused");
    assertThat(shortConnections(2)).containsOnly("c");
    router.onConnectFailed(connect().backend, "refused");
    Client fallback = connect();
    publish();
    advance(ConnectionRouter.FAILURE_PENALTY);

    assertThat(fallback.state).isEqualTo("a");
    assertThat(shortConnections(2)).containsExactly("b", "c");
  }

  @Test
  void aRetryPrefersABackendThatTheConnectionHasNotTried() {
    toPassives(OptionalLong.empty(), false);
    Client client = connect();
    assertThat(connect().state).isEqualTo("c");
    router.register(client, Set.of(client.backend));
    assertThat(client.state).isEqualTo("c");
  }

  @Test
  void withALagLimitConnectionsWaitWhileTheCoordinatorsAreAway() {
    toPassives(OptionalLong.of(100), false);
    loseCoordinators();
    Client client = connect();
    assertThat(client.state).isEqualTo("waiting");
    assertThat(updater.problem().orElseThrow()).contains("no leader");

    publish();
    assertThat(client.state).isEqualTo("b");
    assertThat(updater.problem()).isEmpty();
  }

  @Test
  void withoutALagLimitTheLastKnownPassivesStayInUse() {
    toPassives(OptionalLong.empty(), false);
    loseCoordinators();
    assertThat(shortConnections(2)).containsExactly("b", "c");
  }

  @Test
  void aReleasingActiveKeepsItsConnectionsUntilItsLeaseEnds() {
    actives.put(1, new ActiveMember(1, 8, "b", "b:1", Map.of(), true));
    actives.put(2, new ActiveMember(2, 9, "c", "c:1", Map.of(), false));
    start(new ProxyTarget.Actives(), Duration.ZERO);
    Client first = connect();
    Client second = connect();

    releasing.put(0, actives.remove(0));
    publish();
    assertThat(shortConnections(3)).containsOnly("b");
    assertThat(first.state).isEqualTo("a");

    releasing.clear();
    publish();
    assertThat(List.of(first.state, second.state)).containsExactly("closed", "b");
  }

  private void toPassives(OptionalLong maxLag, boolean fallback) {
    start(new ProxyTarget.Passives(Map::of, maxLag, fallback, DRAIN), DRAIN);
  }

  private void start(ProxyTarget target, Duration drain) {
    router = new ConnectionRouter(drain, () -> nanos);
    updater = new RouteUpdater(target, router, () -> nanos);
    List.of("a", "b", "c").forEach(id -> member(id, id + ":1", Readiness.READY, false));
    actives.put(0, new ActiveMember(0, 7, "a", "a:1", Map.of(), true));
    publish();
  }

  private void member(String id, String address, Readiness readiness, boolean drained) {
    members.put(id, new GroupMember(id, address, Map.of(), readiness, "", drained, "", ""));
    lags.put(id, OptionalLong.of(0));
  }

  private void publish() {
    updater.onGroupChanged(new GroupSnapshot("db", 1, true, 1, actives, members, releasing));
    updater.poll(() -> Map.copyOf(lags));
  }

  private void loseCoordinators() {
    updater.poll(() -> {
      throw new IllegalStateException("no leader");
    });
    advance(RouteUpdater.MAX_READING_AGE);
  }

  private void advance(Duration time) {
    nanos += time.toNanos();
    updater.refresh();
  }

  private Client connect() {
    Client client = new Client();
    router.register(client);
    return client;
  }

  private List<String> shortConnections(int count) {
    List<String> reached = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Client client = connect();
      reached.add(client.state);
      router.unregister(client);
    }
    return reached;
  }
}
