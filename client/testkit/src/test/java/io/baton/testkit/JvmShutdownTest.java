package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ends a real JVM that holds the role, and checks the order of its work and its successor's. The
 * TTL is a minute, so the successor starts in time only after a handover.
 */
@ExtendWith(BatonExtension.class)
final class JvmShutdownTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private TestCluster cluster;
  private Path diary;
  private Process process;
  private Agent successor;

  private record Member(String id, Path diary) implements RoleListener {
    @Override
    public void onActive(Lease lease) {
      note("starts");
    }

    @Override
    public void onPassive(Cause cause) {
      note("stops");
    }

    void note(String step) {
      try {
        Files.writeString(diary, id + " " + step + "\n", StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** A service whose last argument selects what it does at its shutdown. */
  static final class Service {
    public static void main(String[] args) throws IOException {
      Member member = new Member("a", Path.of(args[1]));
      boolean waits = args[2].equals("waiting hook");
      AgentBuilder builder = waits ? Agent.builder().shutdownHook(true) : Agent.builder();
      Agent agent =
          builder
              .endpoints(args[0])
              .group("g")
              .member("a")
              .readiness(Readiness.READY)
              .listener(member)
              .closeTimeout(Duration.ofHours(1))
              .start();
      Runnable work = () -> workInHook(agent.group(), member);
      Runtime runtime = Runtime.getRuntime();
      switch (args[2]) {
        case "platform hook" -> runtime.addShutdownHook(new Thread(work));
        case "virtual hook" -> runtime.addShutdownHook(Thread.ofVirtual().unstarted(work));
        case "closing hook" ->
            runtime.addShutdownHook(
                new Thread(() -> {
                  work.run();
                  agent.close();
                }));
        case "waiting hook" -> {
          Thread worker = Thread.ofPlatform().start(() -> workUntilClosed(agent.group()));
          runtime.addShutdownHook(new Thread(() -> join(worker)));
        }
        case "deleting task" ->
            Thread.ofPlatform().start(() -> deleteWhenReleased(agent.group(), member));
        case "deleting virtual task" ->
            Thread.ofVirtual().start(() -> deleteWhenReleased(agent.group(), member));
        default -> {}
      }
      member.note("is set up");
      int order = System.in.read();
      if (order == 'x') {
        var _ = agent.group().locks().tryLock("held at exit").orElseThrow();
        System.exit(0);
      } else if (order == 'u') {
        agent.group().locks().tryLock("unlocked").orElseThrow().close();
        System.exit(0);
      }
    }

    private static void workUntilClosed(GroupHandle group) {
      try {
        group.runWhileActive(lease -> Thread.currentThread().join());
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    private static void deleteWhenReleased(GroupHandle group, Member member) {
      await().atMost(TIMEOUT).until(() -> group.lease().isPresent());
      var _ =
          group.runIfActive(lease -> {
            member.note("begins a task");
            await().atMost(TIMEOUT).until(lease::isReleaseRequested);
            new File(member.diary() + ".tmp").deleteOnExit();
          });
    }

    private static void join(Thread thread) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    /** Takes long enough for a concurrent close to get in its way. */
    private static void workInHook(GroupHandle group, Member member) {
      if (!Thread.currentThread().isVirtual()) {
        new File(member.diary() + ".tmp").deleteOnExit();
      }
      for (int i = 0; i < 100; i++) {
        group.locks().tryLock("in hook").orElseThrow().close();
      }
      var _ = group.runIfActive(lease -> member.note("works in its hook"));
    }
  }

  @BeforeEach
  void createGroup(TestCluster testCluster, @TempDir Path directory) throws IOException {
    cluster = testCluster;
    cluster.createGroup("g");
    diary = Files.createFile(directory.resolve("diary"));
  }

  @AfterEach
  void kill() {
    process.destroyForcibly();
    if (successor != null) {
      successor.close(); // while its diary still exists
    }
  }

  private void start(String behavior) throws IOException {
    process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Service.class.getName(),
                cluster.endpoint(),
                diary.toString(),
                behavior)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    await().atMost(TIMEOUT).until(() -> steps().containsAll(List.of("a starts", "a is set up")));
    successor = cluster.agent("g", "b").listener(new Member("b", diary)).start();
    cluster.awaitReady("g", "b");
  }

  /** Unlike {@link Process#destroy}, this leaves the process's input open. */
  private void sendSigterm() {
    process.toHandle().destroy();
  }

  private List<String> steps() throws IOException {
    return Files.readAllLines(diary);
  }

  private void assertEndsWith(int exitCode, String... steps) throws Exception {
    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("exited").isTrue();
    assertThat(process.exitValue()).isEqualTo(exitCode);
    assertThat(steps()).contains("a stops");
    await().atMost(TIMEOUT).until(() -> steps().contains("b starts"));
    assertThat(steps()).filteredOn(step -> !step.equals("a is set up")).containsExactly(steps);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.FRAMEWORKS)
  void sigtermHandsOverAfterTheApplicationsHook() throws Exception {
    start("platform hook");

    sendSigterm();

    assertEndsWith(143, "a starts", "a works in its hook", "a stops", "b starts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"virtual hook", "closing hook"})
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void otherKindsOfHookKeepWorking(String hook) throws Exception {
    start(hook);

    sendSigterm();

    assertEndsWith(143, "a starts", "a works in its hook", "a stops", "b starts");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void anExplicitHookClosesAtOnceForAHookThatWaitsForTheWork() throws Exception {
    start("waiting hook");

    sendSigterm();

    assertEndsWith(143, "a starts", "a stops", "b starts");
  }

  /** The close timeout is an hour, during which the member would keep its role without working. */
  @ParameterizedTest
  @ValueSource(strings = {"deleting task", "deleting virtual task"})
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void anExitDoesNotWaitForATaskThatItBlocksInDeleteOnExit(String task) throws Exception {
    start(task);
    await().atMost(TIMEOUT).until(() -> steps().contains("a begins a task"));

    sendSigterm();

    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("exited").isTrue();
    assertThat(steps()).doesNotContain("a stops", "b starts");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void theEndOfMainHandsOver() throws Exception {
    start("no hook");

    process.getOutputStream().close();

    assertEndsWith(0, "a starts", "a stops", "b starts");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void anExitDeliversTheUnlockBeforeIt() throws Exception {
    start("no hook");

    process.getOutputStream().write('u');
    process.getOutputStream().flush();

    assertEndsWith(0, "a starts", "a stops", "b starts");
    successor.group().locks().tryLock("unlocked").orElseThrow().close();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void anExitDoesNotWaitForTheLockOfTheExitingThread() throws Exception {
    start("no hook");

    process.getOutputStream().write('x');
    process.getOutputStream().flush();

    assertEndsWith(0, "a starts", "a stops", "b starts");
  }
}
