package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.watch.GroupWatch;
import io.baton.operator.Operator;
import io.baton.proto.v1.Replica;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what routers and writers see while a replicated service does slow work. */
@Timeout(120)
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
final class SlowReplicaWorkTest {
  private static final String GROUP = "db";
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.start();
  private final ToyDatabase database = new ToyDatabase();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch finish = new CountDownLatch(1);
  private final CountDownLatch interrupted = new CountDownLatch(1);
  private final AtomicInteger step = new AtomicInteger();
  private final AtomicInteger polls = new AtomicInteger();
  private volatile Callable<?> duringPromotion = () -> null;
  private Lease lease;
  private GroupHandle standby;
  private GroupWatch router;

  @AfterEach
  void stop() {
    finish.countDown();
    cluster.close();
    assertThat(database.lostWrites()).isFalse();
  }

  private void start(TestGroup settings) throws InterruptedException {
    cluster.createGroup(GROUP, settings.synchronousReplication().deadlines(DEADLINE, DEADLINE));
    Agent a = join("a");
    lease = a.group().awaitActive(SlowWork.TIMEOUT).orElseThrow();
    cluster.awaitActive(GROUP, "a");
    standby = join("b").group();
    router = standby.subscribe();
    until(() -> database.node("a").awaited.contains("b") && owner().equals("a"));
    cluster.awaitReady(GROUP, "b");
    until(this::bothAreInSync);
  }

  private boolean bothAreInSync() {
    return copies().stream().filter(copy -> copy.getInSync()).count() == 2;
  }

  private String warnings() {
    return copies().stream().map(copy -> copy.getWarning()).collect(Collectors.joining());
  }

  private List<Replica> copies() {
    try (Operator operator = Operator.builder(cluster.endpoint()).connect()) {
      return operator.groups().get(GROUP).getReplication().getReplicasList();
    }
  }

  private Agent join(String member) {
    ToyDatabase.Node node = database.node(member);
    node.progress =
        () -> {
          String text = "step " + step.get();
          polls.incrementAndGet();
          return text;
        };
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease granted) throws Exception {
            var _ = duringPromotion.call();
            node.onActive(granted);
          }

          @Override
          public void onPassive(Cause cause) {
            node.onPassive(cause);
          }
        };
    return cluster
        .agent(GROUP, member)
        .address(member + ":5432")
        .listener(listener)
        .replicatedService(node)
        .start();
  }

  private Void slowWork() throws InterruptedException {
    begun.countDown();
    try {
      finish.await();
      return null;
    } catch (InterruptedException e) {
      interrupted.countDown();
      throw e;
    }
  }

  /** Lets more than the deadline pass in total, with progress in between. */
  private void progressBeyondTheDeadline() {
    for (int i = 0; i < 2; i++) {
      step.incrementAndGet();
      int seen = polls.get() + 2;
      until(() -> polls.get() >= seen);
      cluster.advanceTime(DEADLINE.multipliedBy(2).dividedBy(3));
    }
  }

  private String owner() {
    return owner(router.ownerOf(0));
  }

  private static String owner(Optional<ActiveMember> active) {
    return active.map(ActiveMember::member).orElse("");
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(SlowWork.TIMEOUT).until(condition);
  }

  private void beginSlowPreparation() throws InterruptedException {
    start(TestGroup.activePassive());
    database.node("a").duringPreparation = this::slowWork;
    cluster.switchover(GROUP, "b");
    begun.await();
  }

  @Test
  void thePrimaryServesForAsLongAsItsPreparationMakesProgress() throws InterruptedException {
    beginSlowPreparation();

    progressBeyondTheDeadline();

    assertThat(lease.isValid() && database.write()).as("it accepts writes").isTrue();
    assertThat(owner()).isEqualTo("a");
    assertThat(standby.activeMember().map(active -> active.member())).contains("a");
    finish.countDown();
    until(() -> owner().equals("b"));
    assertThat(interrupted.getCount()).isOne();
  }

  @Test
  void aPreparationWithoutProgressEndsAtTheDeadline() throws InterruptedException {
    beginSlowPreparation();

    cluster.advanceTime(DEADLINE.multipliedBy(3));

    interrupted.await();
    until(() -> !lease.isValid());
  }

  @Test
  void anAbortDuringThePreparationCostsThePrimaryNothing() throws InterruptedException {
    beginSlowPreparation();

    cluster.abortHandover(GROUP, "a");

    interrupted.await();
    assertThat(lease.isValid() && database.write()).as("it accepts writes").isTrue();
  }

  @Test
  void aPromotionThatMakesProgressOutlastsItsDeadline() throws InterruptedException {
    start(TestGroup.activePassive());
    duringPromotion = this::slowWork;
    cluster.switchover(GROUP, "b");
    begun.await();

    progressBeyondTheDeadline();

    finish.countDown();
    until(() -> owner().equals("b"));
    assertThat(interrupted.getCount()).isOne();
  }

  @Test
  void aHolderIsNotRoutedToWhileItsServiceIsDown() throws InterruptedException {
    start(TestGroup.activePassive());

    database.node("a").setRunning(false);
    until(() -> owner().isEmpty() && warnings().contains("it is restarting"));
    database.node("a").setRunning(true);

    until(() -> owner().equals("a") && warnings().isEmpty());
    assertThat(lease.isValid()).isTrue();
  }

  @Test
  void aPrimaryThatCannotCommitFailsOverAfterTheStallTimeout() throws InterruptedException {
    Duration timeout = Duration.ofSeconds(6);
    start(TestGroup.activePassive().stallTimeout(timeout));
    long startNanos = System.nanoTime();

    database.node("a").pendingWrite = "its disk is frozen";

    until(() -> !lease.isValid());
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(timeout);
    until(() -> owner().equals("b"));
  }
}
