package io.baton.agent.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Plays the exit of JVMs that differ from today's. Each must exit, and none may see the action
 * before its hooks have returned. {@code JvmShutdownTest} covers the real JVM.
 */
final class LastExitStepTest {
  private static final Duration NEVER = Duration.ofHours(1);

  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final AtomicBoolean needed = new AtomicBoolean(true);

  private static final class Deletions {
    static void run() {
      synchronized (Deletions.class) {
        Thread.onSpinWait();
      }
    }
  }

  private record HookRunner(List<String> steps) {
    void run(Runnable beforeLastHookReturns, Thread... hooks) {
      try {
        for (Thread hook : hooks) {
          hook.start();
          hook.join();
        }
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      beforeLastHookReturns.run();
      steps.add("hooks have returned");
    }
  }

  private Thread hook(String lastStep, Duration maxDelay) {
    LastExitStep step = new LastExitStep(lastStep, maxDelay);
    return new Thread(() -> step.runBefore(needed::get, () -> steps.add("action"))) {
      @Override
      public void start() {
        step.onHookStarted();
        super.start();
      }
    };
  }

  private Thread hook() {
    return hook(Deletions.class.getName(), NEVER);
  }

  private void exit(Runnable amongHooks, Runnable afterHooks, Thread... hooks) throws Exception {
    Thread exiting =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              new HookRunner(steps).run(amongHooks, hooks);
              afterHooks.run();
              steps.add("halt");
            });
    assertThat(exiting.join(Duration.ofSeconds(20))).as("exited").isTrue();
  }

  @AfterEach
  void freeTheLock() {
    needed.set(false);
    Deletions.run();
  }

  @Test
  void theActionRunsBetweenTheHooksAndTheHalt() throws Exception {
    exit(() -> {}, Deletions::run, hook());

    assertThat(steps).containsExactly("hooks have returned", "action", "halt");
  }

  @Test
  void aJvmWithoutTheLastStepExitsWithoutTheAction() throws Exception {
    exit(() -> {}, () -> {}, hook("java.io.RemovedHook", NEVER));

    assertThat(steps).containsExactly("hooks have returned", "halt");
  }

  @Test
  void aLastStepThatTakesNoLockSkipsTheAction() throws Exception {
    exit(() -> {}, () -> {}, hook());

    assertThat(steps).containsExactly("hooks have returned", "halt");
  }

  @Test
  void aLastStepThatRunsBesideTheHooksSkipsTheAction() throws Exception {
    exit(Deletions::run, () -> {}, hook());

    assertThat(steps).containsExactly("hooks have returned", "halt");
  }

  @Test
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  void aLastStepInAnotherClassIsNotBlockedForGood() throws Exception {
    Runnable moved =
        () -> {
          synchronized (Deletions.class) {
            steps.add("deletions");
          }
        };

    exit(() -> {}, moved, hook(Deletions.class.getName(), Duration.ofMillis(50)));

    assertThat(steps).containsExactly("hooks have returned", "deletions", "halt");
  }

  @Test
  void theHooksOfTwoClassLoadersDoNotWaitForEachOther() throws Exception {
    exit(() -> {}, Deletions::run, hook(), hook());

    assertThat(steps).startsWith("hooks have returned", "action");
  }
}
