package io.baton.spring;

import static io.baton.spring.Diary.PATIENCE;
import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.time.Duration;
import java.util.List;
import io.baton.spring.internal.Groups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.role.ApplicationRoles;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;

/** When listeners start and stop, where the application is slow or fails. */
final class ShiftTest {
  private final Instances instances = new Instances();
  private final Diary diary = new Diary();
  private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
  private final GenericApplicationContext context = new GenericApplicationContext();
  private final CompletableFuture<Agent> agent = new CompletableFuture<>();

  @AfterEach
  void stop() {
    mayGoOn.complete(true);
    agent.thenAccept(Agent::close).join();
    context.close();
    instances.close();
  }

  static final class Listener implements SmartLifecycle {
    private final Runnable onStart;
    private final Runnable onStop;
    private volatile boolean running;

    Listener(Runnable onStart, Runnable onStop) {
      this.onStart = onStart;
      this.onStop = onStop;
    }

    @Override
    public void start() {
      running = true;
      onStart.run();
    }

    @Override
    public void stop() {
      onStop.run();
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public boolean isAutoStartup() {
      return false;
    }
  }

  private Runnable says(String line) {
    return () -> diary.add(line);
  }

  /** No interrupt ends it. */
  private Runnable hangs(String line) {
    return () -> {
      diary.add(line);
      mayGoOn.join();
    };
  }

  /** The agent's onActive ends with {@code last}. */
  private void start(Map<String, Listener> listeners, Runnable last) {
    listeners.forEach(context.getBeanFactory()::registerSingleton);
    List<String> names = listeners.keySet().stream().sorted().toList();
    Binder binder =
        new Binder(
            new MapConfigurationPropertySource(
                Map.of("baton.group", GROUP, "baton.while-active.listeners", String.join(",", names))));
    Groups groups =
        new Groups(
            binder.bindOrCreate("baton", BatonProperties.class),
            binder.bindOrCreate("baton", ExtendedProperties.class));
    ApplicationRoles roles = new ApplicationRoles(groups, context, () -> TransactionFencing.DISABLED);
    RoleListener application = roles.attach(GROUP);
    context.registerBean(ApplicationRoles.class, () -> roles);
    context.refresh();
    Agent started =
        instances
            .cluster
            .agent(GROUP, "a")
            .emergencyHook(any -> diary.add("emergency"))
            .listener(
                new RoleListener() {
                  @Override
                  public void onActive(Lease lease) throws Exception {
                    try {
                      application.onActive(lease);
                    } finally {
                      last.run();
                    }
                  }

                  @Override
                  public void onPassive(Cause cause) throws Exception {
                    application.onPassive(cause);
                    diary.add("passive: " + cause);
                  }
                })
            .start();
    agent.complete(started);
  }

  private void cutOff() {
    instances.cluster.partition("a");
    instances.cluster.turn(Duration.ofSeconds(70));
  }

  @Test
  void aListenerThatIsSlowToStopHoldsUpOnPassiveAndNoOtherListener() {
    start(
        Map.of(
            "first", new Listener(says("first starts"), hangs("first hangs")),
            "second", new Listener(says("second starts"), says("second stops"))),
        () -> {});
    diary.awaitLine("first starts");
    diary.awaitLine("second starts");

    cutOff();

    diary.awaitLine("second stops");
    await().atMost(PATIENCE).until(this::isAnEmergencyLater);
    assertThat(diary.lines()).noneMatch(line -> line.startsWith("passive"));
    instances.cluster.heal("a");
  }

  private boolean isAnEmergencyLater() {
    instances.cluster.turn(Duration.ofSeconds(1));
    return diary.lines().contains("emergency");
  }

  @Test
  void aListenerThatIsSlowToStartKeepsNoOtherAtWork() {
    start(
        Map.of(
            "first", new Listener(says("first starts"), says("first stops")),
            "second", new Listener(hangs("second hangs"), () -> {})),
        () -> {});
    diary.awaitLine("first starts");
    diary.awaitLine("second hangs");

    cutOff();

    diary.awaitLine("first stops");
    instances.cluster.heal("a");
  }

  @Test
  void aListenerThatFailsToStartGivesTheLeaseBack() {
    Runnable fails =
        () -> {
          throw new IllegalStateException("made up");
        };
    start(Map.of("one", new Listener(fails, says("stops"))), () -> {});

    diary.awaitLine("passive: PROMOTION_FAILED");
    assertThat(diary.lines()).startsWith("stops");
  }

  record Loading(Runnable slowly, Runnable next) {
    @OnActive
    @Order(1)
    void load() {
      slowly.run();
    }

    @OnActive
    @Order(2)
    void serve() {
      next.run();
    }
  }

  @Test
  void nothingBeginsAfterAMethodThatOutlastedTheLease() {
    context.registerBean(Loading.class, () -> new Loading(hangs("loads"), says("serves")));
    start(Map.of("one", new Listener(says("listens"), () -> {})), says("returned"));
    diary.awaitLine("loads");

    cutOff();
    mayGoOn.complete(true);

    diary.awaitLine("returned");
    assertThat(diary.lines()).doesNotContain("serves", "listens");
    instances.cluster.heal("a");
  }
}
