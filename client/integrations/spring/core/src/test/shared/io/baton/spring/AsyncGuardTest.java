package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.spring.internal.AsyncMethods;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Work that outlives its method's call is guarded until it ends, or is refused. */
final class AsyncGuardTest {
  private final Diary diary = new Diary();

  /** With this order, the advisor that switches threads is added before the guard. */
  @EnableAsync(order = 0, proxyTargetClass = true)
  static class EarlyAsync {}

  static class Work {
    @Async
    @OnlyWhileActive
    public void start(Runnable body) {
      body.run();
    }

    @Async
    @OnlyWhileActive
    public CompletableFuture<String> startFuture(Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @OnlyWhileActive
    public <T> T call(Supplier<T> body) {
      return body.get();
    }
  }

  private static ConfigurableApplicationContext start(Class<?>... types) {
    return JobApplication.start(
        beans -> {
          for (Class<?> type : types) {
            beans.registerBean(type);
          }
        },
        "baton.local=true");
  }

  @Test
  void asynchronousWorkRunsUnderTheLeaseUntilItsFutureIsComplete() {
    CompletableFuture<String> work = new CompletableFuture<>();
    try (var context = start(EarlyAsync.class, Work.class)) {
      Work guarded = context.getBean(Work.class);
      guarded.start(() -> diary.add("ran under " + CurrentGrant.lease().group()));
      diary.awaitLine("ran under reports");
      CompletableFuture<String> result =
          guarded.startFuture(() -> {
            diary.add("began");
            return work;
          });
      diary.awaitLine("began");

      CompletableFuture<Void> closed = context.getBean(Agent.class).closeAsync(Diary.TIMEOUT);
      try {
        await()
            .atMost(Duration.ofMinutes(1))
            .during(Duration.ofMillis(300))
            .until(() -> !closed.isDone());
      } finally {
        work.complete("done");
      }

      assertThat(result).succeedsWithin(Diary.TIMEOUT).isEqualTo("done");
      assertThat(closed).succeedsWithin(Diary.TIMEOUT);
    }
  }

  @Test
  void aPublisherBehindAGeneralReturnTypeIsRefusedBeforeItRuns() {
    try (var context = start(Work.class)) {
      assertThatThrownBy(() ->
              context
                  .getBean(Work.class)
                  .call(() -> Mono.fromRunnable(() -> diary.add("ran")))
                  .block())
          .hasMessageContaining("would run outside the lease");
      assertThat(diary.lines()).isEmpty();
    }
  }

  interface Deferred {
    Mono<Void> mono();

    Flux<String> flux();

    Publisher<String> publisher();

    Flow.Publisher<String> flowPublisher();

    CompletableFuture<String> future();

    Callable<String> callable();
  }

  @Test
  void resultsThatOutliveTheCallAreRecognized() {
    assertThat(Deferred.class.getDeclaredMethods()).allMatch(AsyncMethods::canOutliveGuard);
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Background {}

  @EnableAsync(annotation = Background.class)
  static class CustomAsync {}

  static class BackgroundJob {
    @Scheduled(cron = "@daily")
    @RunOnce
    @Background
    public void run() {}
  }

  static class ReactiveJob {
    @Scheduled(cron = "@daily")
    @RunOnce
    public Mono<Void> run() {
      return Mono.empty();
    }
  }

  @Test
  void jobsThatOutliveTheirCallFailStartup() {
    assertThatThrownBy(() -> start(CustomAsync.class, BackgroundJob.class).close())
        .hasStackTraceContaining("can return before its work is done");
    assertThatThrownBy(() -> start(ReactiveJob.class).close())
        .hasStackTraceContaining("can return before its work is done");
  }
}
