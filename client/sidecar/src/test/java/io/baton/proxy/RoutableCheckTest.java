package io.baton.proxy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.http.ProbePort;
import io.baton.proxy.RoleQuery.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a proxy whose last view has member a as the holder, and member b as its standby. */
final class RoutableCheckTest {
  private static final ActiveMember HOLDER = new ActiveMember(0, 1, "a", "a:80", Map.of(), true);
  private static final Backend ROUTE = Backend.of(HOLDER).orElseThrow();

  private final StubGroupWatch watch = new StubGroupWatch();
  private final Map<String, Role> roles = new HashMap<>();
  private CompletableFuture<Boolean> responded = completedFuture(true);
  private long nowNanos;
  private boolean accepts;
  private int connects;
  private final ConnectionRouter router = new ConnectionRouter(Duration.ZERO, () -> nowNanos);
  private final RoutableCheck check =
      new RoutableCheck(
          watch,
          router,
          (group, host) -> responded.thenApply(done -> roles.getOrDefault(host, Role.UNKNOWN)),
          backend -> connect(),
          Duration.ofSeconds(30),
          () -> nowNanos);

  @BeforeEach
  void showGroup() {
    watch.latest =
        new GroupSnapshot(
            "jobs",
            1,
            true,
            1,
            new TreeMap<>(Map.of(0, HOLDER)),
            new TreeMap<>(Map.of("a", member("a"), "b", member("b"))));
    router.setActive(Optional.of(ROUTE));
  }

  @Test
  void aCurrentViewPassesEvenDuringAHandover() {
    watch.connected = true;
    assertThat(passesAfter(1)).isTrue();
    router.setActive(Optional.empty());
    assertThat(passesAfter(600)).isTrue();
    assertThat(connects).isZero();

    watch.latest = GroupSnapshot.unknown("jobs");

    assertThat(passesAfter(1)).isFalse();
  }

  @Test
  void aStaleViewFailsIfAnotherMemberIsOrMayBeActive() {
    assertThat(passesWith(Role.PASSIVE, Role.ACTIVE)).isFalse();
    assertThat(passesWith(Role.UNKNOWN, Role.ACTIVE)).isFalse();
    assertThat(passesWith(Role.PASSIVE, Role.UNKNOWN)).isFalse();
    assertThat(passesWith(Role.UNKNOWN, Role.PASSIVE)).isFalse();
  }

  @Test
  void anOutageOfTheCoordinatorsPassesWhetherTheHolderContinuesOrStops() {
    assertThat(passesWith(Role.ACTIVE, Role.PASSIVE)).isTrue();
    assertThat(passesWith(Role.ACTIVE, Role.UNKNOWN)).isTrue();
    router.onConnectFailed(ROUTE, "refused");
    nowNanos += TimeUnit.MINUTES.toNanos(10);
    assertThat(passesWith(Role.PASSIVE, Role.PASSIVE)).isTrue();
  }

  @Test
  void slowMembersNeitherDelayNorFailTheCheckAndTheirResponsesCount() {
    assertThat(passesWith(Role.ACTIVE, Role.PASSIVE)).isTrue();
    responded = new CompletableFuture<>();

    assertThat(passesWith(Role.PASSIVE, Role.ACTIVE)).as("before they respond").isTrue();
    responded.complete(true);
    assertThat(passesAfter(1)).isFalse();
  }

  @Test
  void anUnreachableMemberFailsAfterTheHoldTimeoutAndRecoversWithoutClients() {
    watch.connected = true;
    router.onConnectFailed(ROUTE, "timed out");
    assertThat(passesAfter(29)).isTrue();
    router.onConnectFailed(ROUTE, "timed out");
    assertThat(passesAfter(1)).isFalse();

    accepts = true;

    assertThat(passesAfter(1)).isTrue();
    assertThat(passesAfter(1)).isTrue();
    assertThat(connects).isEqualTo(2);
  }

  private CompletableFuture<Boolean> connect() {
    connects++;
    return completedFuture(accepts);
  }

  private boolean passesWith(Role a, Role b) {
    roles.putAll(Map.of("a", a, "b", b));
    return passesAfter(1);
  }

  private boolean passesAfter(int seconds) {
    nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    return check
        .run()
        .toCompletableFuture()
        .orTimeout(20, TimeUnit.SECONDS)
        .join()
        .equals(ProbePort.OK);
  }

  private static GroupMember member(String id) {
    return new GroupMember(id, id + ":80", Map.of(), Readiness.READY, "", false, "", "");
  }
}
