package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.spring.internal.guard.SkippedCalls;
import io.baton.testkit.FakeAgent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.support.GenericApplicationContext;

/** An application whose role the test sets. Its beans can inject the {@link Diary}. */
final class GuardedApplication implements AutoCloseable {
  final FakeAgent agent = new FakeAgent("reports", "a");
  final Diary diary = new Diary();
  private final List<AtomicLong> skipped = new CopyOnWriteArrayList<>();
  private @Nullable ConfigurableApplicationContext context;

  /** Starts the application as a standby. */
  ConfigurableApplicationContext start(List<Class<?>> types, String... properties) {
    ConfigurableApplicationContext started =
        JobApplication.start(beans -> register(beans, types), properties);
    context = started;
    started.getBean(SkippedCalls.class).observe((method, count) -> skipped.add(count));
    return started;
  }

  private void register(GenericApplicationContext beans, List<Class<?>> types) {
    beans.registerBean(FakeAgent.class, () -> agent);
    beans.registerBean(Diary.class, () -> diary);
    new AnnotatedBeanDefinitionReader(beans).register(types.toArray(Class<?>[]::new));
  }

  /** Verifies that the tasks are skipped repeatedly on the standby, and run after its promotion. */
  void assertRunsOnlyWhileActive(String... tasks) {
    awaitThat(() ->
        !diary.lines().isEmpty()
            || skipped.stream().mapToLong(AtomicLong::get).sum() >= 3L * tasks.length);
    assertThat(diary.lines()).as("work on the standby").isEmpty();
    agent.activate();
    List.of(tasks).forEach(diary::awaitLine);
  }

  static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).atMost(Diary.TIMEOUT).until(condition);
  }

  @Override
  public void close() {
    if (context != null) {
      context.close();
    }
  }
}
