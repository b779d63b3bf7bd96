package io.baton.kubernetes;

import static io.baton.kubernetes.Views.active;
import static io.baton.kubernetes.Views.at;
import static io.baton.kubernetes.Views.vacant;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The behavior that both routes share, against a real API server and with the guide's Role. */
@Timeout(300)
abstract class RouteContract extends NamespaceFixture {
  static final String CLUSTER = "one";
  static final String A = "192.0.2.1";
  static final String B = "192.0.2.2";
  static final long RESTORED_REVISION = 1L << 50;
  static final RouteStatus ROUTED = new RouteStatus(Result.OK, true, "");
  static final RouteStatus EMPTY = new RouteStatus(Result.OK, false, "");

  private final AtomicLong clock = new AtomicLong();

  abstract ActiveRoute route(KubernetesClient client);

  /** Returns the members, "a" or "b", that receive traffic. */
  abstract List<String> receivers();

  /** Writes what version 0.2.0 wrote while "a" was active. */
  abstract void routeAsReleased(long revision);

  /** Removes all that the route has written. */
  abstract void reset();

  /** Returns the resource versions of the route's objects. */
  abstract List<String> versions();

  static GroupSnapshot onA(long revision) {
    return active(revision, "a", A + ":8080");
  }

  static GroupSnapshot onB(long revision) {
    return active(revision, "b", B + ":8080");
  }

  RouteReconciler router() {
    return router(route(client));
  }

  RouteReconciler router(ActiveRoute route) {
    return new RouteReconciler(route, 0, clock::get);
  }

  private void passTakeoverDelay() {
    clock.addAndGet(RevisionGuard.TAKEOVER_DELAY.toNanos());
  }

  static void assertReports(RouteStatus status, Result result, String... words) {
    assertThat(status.message()).contains(words);
    assertThat(status.result()).isEqualTo(result);
  }

  @Test
  void followsFailoversWithTheDocumentedRole() {
    RouteReconciler router = router();
    assertThat(router.update(onA(10), CLUSTER)).isEqualTo(ROUTED);
    assertThat(receivers()).containsExactly("a");
    assertThat(router.update(vacant(11), CLUSTER)).isEqualTo(EMPTY);
    assertThat(router.update(vacant(12), CLUSTER)).isEqualTo(EMPTY);
    assertThat(receivers()).isEmpty();
    assertThat(router.update(onB(13), CLUSTER)).isEqualTo(ROUTED);
    assertThat(receivers()).containsExactly("b");
  }

  @Test
  void needsEveryDocumentedVerbAndReportsTheMissingOne() throws Exception {
    for (String verb : role().verbs()) {
      reset();
      RouteReconciler router = router(route(clientWith(role().without(verb))));
      RouteStatus first = router.update(onA(10), CLUSTER);
      RouteStatus last = first.equals(ROUTED) ? router.update(onB(11), CLUSTER) : first;
      assertReports(last, Result.FAILED, "cannot " + verb + " resource", "the Role must allow");
    }
  }

  @Test
  void anAbortedHandoverRestoresTheHolderUnderTheSameEpoch() {
    router().update(onA(10), CLUSTER);
    router().update(vacant(11), CLUSTER);
    assertThat(router().update(at(12, onA(10)), CLUSTER)).isEqualTo(ROUTED);
    assertThat(receivers()).containsExactly("a");
  }

  @Test
  void replicasThatSeeTheSameLeaseAtDifferentRevisionsWriteNothing() {
    router().update(at(20, onA(10)), CLUSTER);
    List<String> written = versions();
    assertThat(router().update(onA(10), CLUSTER)).isEqualTo(ROUTED);
    assertThat(router().update(at(30, onA(10)), CLUSTER)).isEqualTo(ROUTED);
    assertThat(versions()).isEqualTo(written);
  }

  @Test
  void anOlderViewOfTheSameClusterNeverWinsAndIsReported() {
    router().update(onB(12), CLUSTER);
    RouteReconciler lagging = router();
    assertReports(lagging.update(onA(10), CLUSTER), Result.WAITING, "revision 12", "revision 10");
    passTakeoverDelay();
    assertReports(lagging.update(vacant(11), CLUSTER), Result.WAITING, "catch up");
    assertThat(receivers()).containsExactly("b");
  }

  @Test
  void concurrentWritersConvergeOnTheNewestRevision() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      List<Callable<RouteStatus>> writers = new ArrayList<>();
      for (GroupSnapshot view : List.of(onA(1), onA(2), onA(3), vacant(4), onB(6), onA(5))) {
        writers.add(() -> router().update(view, CLUSTER));
      }
      for (Future<RouteStatus> written : threads.invokeAll(writers)) {
        assertThat(written.get().result()).as("%s", written.get()).isIn(Result.OK, Result.WAITING);
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(receivers()).contains("b");
    // Two pods cannot be written atomically, so the next check may have to remove a label.
    router().update(onB(6), CLUSTER);
    assertThat(receivers()).containsExactly("b");
  }

  @Test
  void takesOverAHigherRevisionOfAReplacedCluster() {
    router().update(onA(RESTORED_REVISION), "replaced");
    assertTakesOver(router());
  }

  @Test
  void takesOverAHigherRevisionThatTheReleasedVersionLeft() {
    routeAsReleased(RESTORED_REVISION);
    assertTakesOver(router());
  }

  private void assertTakesOver(RouteReconciler router) {
    assertReports(router.update(onB(10), CLUSTER), Result.WAITING, "revision " + RESTORED_REVISION);
    assertThat(receivers()).containsExactly("a");
    passTakeoverDelay();
    assertThat(router.update(onB(10), CLUSTER).routed()).isTrue();
    assertThat(receivers()).containsExactly("b");
    assertThat(router.update(vacant(11), CLUSTER).result()).isEqualTo(Result.OK);
  }

  @Test
  void twoRunningClustersDoNotTakeTheRouteInTurns() {
    RouteReconciler router = router();
    router().update(onA(RESTORED_REVISION), "other");
    assertTakesOver(router);
    router().update(onA(RESTORED_REVISION), "other");
    router.update(onB(12), CLUSTER);
    passTakeoverDelay();
    assertReports(router.update(onB(12), CLUSTER), Result.CONFLICT, "Baton cluster other");
    assertThat(receivers()).containsExactly("a");
  }

  @Test
  void cleansUpWhatTheReleasedVersionLeftForAMemberThatIsGone() {
    routeAsReleased(5);
    assertThat(router().update(vacant(10, "b"), CLUSTER).result()).isEqualTo(Result.OK);
    assertThat(receivers()).isEmpty();
    assertThat(router().update(onB(11), CLUSTER).routed()).isTrue();
    assertThat(receivers()).containsExactly("b");
  }

  @Test
  void reportsAConflictWithAnotherGroupUntilItsRouteIsRemoved() {
    router().update(active("mail", 5, "a", A + ":25"), CLUSTER);
    List<String> written = versions();
    assertReports(router().update(onA(10), CLUSTER), Result.CONFLICT, "mail/0");
    router().update(vacant(11, "a"), CLUSTER);
    assertThat(versions()).isEqualTo(written);
    reset();
    assertThat(router().update(onA(12), CLUSTER)).isEqualTo(ROUTED);
  }

  @Test
  void reportsASlotThatTheGroupDoesNotHave() {
    RouteReconciler router = new RouteReconciler(route(client), 1, clock::get);
    assertReports(router.update(onA(10), CLUSTER), Result.FAILED, "has no slot 1");
  }
}
