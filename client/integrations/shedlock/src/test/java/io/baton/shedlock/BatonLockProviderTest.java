package io.baton.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(BatonExtension.class)
@Tag(Tier.SLOW)
final class BatonLockProviderTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration AT_MOST = Duration.ofMinutes(10);

  private final List<String> steps = new CopyOnWriteArrayList<>();
  private LockProvider a;
  private LockProvider b;

  @BeforeEach
  void twoInstances(TestCluster cluster) {
    cluster.createGroup("jobs", TestGroup.allActive());
    a =
        new BatonLockProvider(
            cluster.agent("jobs", "a").closeTimeout(Duration.ofSeconds(1)).start().group().locks());
    b = new BatonLockProvider(cluster.agent("jobs", "b").start().group().locks());
    cluster.awaitActive("jobs", "a");
    cluster.awaitActive("jobs", "b");
  }

  private static Optional<SimpleLock> lock(
      LockProvider provider, Duration atMost, Duration atLeast) {
    return provider.lock(new LockConfiguration(Instant.now(), "Scheduler_report", atMost, atLeast));
  }

  private void awaitFree() {
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> lock(b, DAY, Duration.ZERO), Optional::isPresent)
        .orElseThrow()
        .unlock();
  }

  /** Runs the task as {@code @SchedulerLock} does, unless its lock is taken. */
  private void runLocked(LockProvider provider, String instance, Runnable body) {
    Runnable task =
        () -> {
          steps.add(instance + " begins");
          body.run();
          steps.add(instance + " ends");
        };
    new DefaultLockingTaskExecutor(provider)
        .executeWithLock(
            task, new LockConfiguration(Instant.now(), "Scheduler_report", AT_MOST, Duration.ZERO));
  }

  /** Tries the task on another thread, because ShedLock's locks are reentrant. */
  private void tryOnB() {
    CompletableFuture.runAsync(() -> runLocked(b, "b", () -> {})).join();
  }

  private void awaitRunOnB() {
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> {
          tryOnB();
          return steps.contains("b ends");
        });
  }

  private static void pauseA(TestCluster cluster, Duration time) {
    cluster.freeze("a");
    cluster.advanceTime(time);
  }

  @Test
  void aTaskWhoseInstanceIsPausedBeyondTheTtlDoesNotRunTwice(TestCluster cluster) {
    runLocked(
        a,
        "a",
        () -> {
          pauseA(cluster, Duration.ofMinutes(3));
          tryOnB();
          cluster.heal("a");
          cluster.awaitActive("jobs", "a");
          tryOnB();
        });
    awaitRunOnB();

    assertThat(steps).containsExactly("a begins", "a ends", "b begins", "b ends");
  }

  @Test
  void theLockOfALostInstanceEndsAtLockAtMostFor(TestCluster cluster) {
    SimpleLock lost = lock(a, AT_MOST, Duration.ZERO).orElseThrow();

    pauseA(cluster, AT_MOST.minusMinutes(1));
    tryOnB();
    assertThat(steps).isEmpty();
    cluster.advanceTime(Duration.ofMinutes(1));

    awaitRunOnB();
    cluster.heal("a");
    assertThat(lost.extend(DAY, Duration.ZERO)).isEmpty();
  }

  @Test
  void aTaskExtendsItsLockAfterAPauseAndKeepsItDuringTheNext(TestCluster cluster) {
    runLocked(
        a,
        "a",
        () -> {
          cluster.expire("a");
          cluster.awaitActive("jobs", "a");
          LockExtender.extendActiveLock(DAY, Duration.ZERO);
          pauseA(cluster, AT_MOST.plusMinutes(1));
          tryOnB();
          cluster.heal("a");
          cluster.awaitActive("jobs", "a");
        });
    awaitRunOnB();

    assertThat(steps).containsExactly("a begins", "a ends", "b begins", "b ends");
  }

  /** An instance that takes the lock for a day, says so, and waits to be killed. */
  static final class Crashing {
    public static void main(String[] args) throws IOException {
      Agent agent =
          Agent.builder()
              .endpoints(args[0])
              .group("jobs")
              .member("c")
              .stateDirectory(Path.of(args[1]))
              .crashWitness(false) // so that only the restart proves the crash
              .start();
      await().atMost(Duration.ofMinutes(1)).until(agent::isConnected);
      var _ = lock(new BatonLockProvider(agent.group().locks()), DAY, Duration.ZERO).orElseThrow();
      System.out.println("locked");
      System.in.read();
    }
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void aRestartFreesTheLockOfACrashedInstance(TestCluster cluster, @TempDir Path state)
      throws Exception {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Crashing.class.getName(),
                cluster.endpoint(),
                state.toString())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(process.inputReader().lines().anyMatch("locked"::equals)).isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    cluster.expire("c");
    tryOnB();
    assertThat(steps).isEmpty();

    cluster.agent("jobs", "c").stateDirectory(state).start();

    awaitRunOnB();
  }

  /** KeepAliveLockProvider retries after an exception, but gives up after an empty result. */
  @Test
  void anExtensionWithoutCoordinatorsThrows(TestCluster cluster) {
    SimpleLock taken = lock(a, AT_MOST, Duration.ZERO).orElseThrow();
    cluster.partition("a");
    cluster.advanceTime(Duration.ofMinutes(2));

    assertThatThrownBy(() -> taken.extend(DAY, Duration.ZERO))
        .isInstanceOf(LocksUnavailableException.class);

    cluster.heal("a");
    cluster.awaitActive("jobs", "a");
    taken.extend(DAY, Duration.ZERO).orElseThrow().unlock();
    awaitFree();
  }

  @Test
  void theCurrentLockIsClearedEvenIfAnotherThreadReleasesIt() {
    SimpleLock taken = lock(a, DAY, Duration.ZERO).orElseThrow();
    HeldLock current = BatonLockProvider.currentLock().orElseThrow();
    assertThat(current.isValid()).isTrue();
    SimpleLock extended = taken.extend(DAY, Duration.ZERO).orElseThrow();

    CompletableFuture.runAsync(extended::unlock).join();

    assertThat(BatonLockProvider.currentLock()).isNotEqualTo(Optional.of(current));
  }

  @Test
  void aShortTaskDoesNotRunAgainWithinLockAtLeastFor(TestCluster cluster) {
    lock(a, DAY, Duration.ofMinutes(2)).orElseThrow().unlock();
    assertThat(lock(b, DAY, Duration.ZERO)).isEmpty();

    cluster.advanceTime(Duration.ofSeconds(125));

    awaitFree();
  }

  @Test
  void anExtensionKeepsTheLockBeyondItsOriginalExpiry(TestCluster cluster) {
    SimpleLock first = lock(a, Duration.ofMinutes(2), Duration.ZERO).orElseThrow();
    SimpleLock longer = first.extend(DAY, Duration.ZERO).orElseThrow();

    cluster.advanceTime(Duration.ofMinutes(3));

    assertThat(lock(b, DAY, Duration.ZERO)).isEmpty();
    longer.unlock();
    awaitFree();
  }

  @Test
  void aFailedExtensionDoesNotReleaseTheLockOfARunningTask(TestCluster cluster) {
    Locks locks = cluster.agent("jobs", "c").start().group().locks();
    cluster.awaitActive("jobs", "c");
    HeldLock held = locks.tryLock("Scheduler_report").orElseThrow();
    SimpleLock task =
        lock(new BatonLockProvider(locksReturning(withFailingExtend(held))), DAY, Duration.ZERO)
            .orElseThrow();

    assertThat(task.extend(DAY, Duration.ZERO)).isEmpty();

    assertThat(lock(b, DAY, Duration.ZERO)).isEmpty();
    held.close();
  }

  /**
   * Wraps a lock so that it cannot be extended, as happens when the agent's deadline has passed but
   * the cluster still considers the lock held.
   */
  private static HeldLock withFailingExtend(HeldLock held) {
    return stub(
        HeldLock.class,
        (any, method, arguments) ->
            method.getName().equals("extend") ? false : method.invoke(held, arguments));
  }

  private static Locks locksReturning(HeldLock held) {
    return stub(Locks.class, (any, method, arguments) -> Optional.of(held));
  }

  private static <T> T stub(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
