package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupWatch;
import io.baton.spring.internal.FenceScope;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * The application of {@link FullHeapTest}. One thread handles all requests, as a pooled thread
 * would.
 */
@ImportAutoConfiguration({
  BatonAutoConfiguration.class,
  ApplicationAvailabilityAutoConfiguration.class
})
public class FullHeapApplication {
  private static final long STEP_NANOS = 50_000_000;
  private static final AtomicLong CHECKS = new AtomicLong();
  private static final AtomicLong RUNS = new AtomicLong();
  private static volatile Object[] ballast;
  private static volatile boolean returned;
  private static volatile boolean working;
  private static volatile String watched = "";

  static class Service {
    @OnlyWhileActive
    public void guarded(Runnable body) {
      body.run();
    }

    @OnActive
    public void start() {
      working = true;
    }

    @OnPassive
    public void stop() {
      working = false;
    }
  }

  @Bean
  Service service() {
    return new Service();
  }

  @Bean
  AgentStarter starter() {
    return (builder, listener) ->
        builder.check("counter", CHECKS::incrementAndGet).listener(listener).start();
  }

  @Bean
  GroupWatch watch() {
    return GroupWatch.builder()
        .endpoints(System.getProperty("baton.endpoints"))
        .group(GROUP)
        .listener(view -> watched = view.ownerOf(0).map(ActiveMember::member).orElse(""))
        .open();
  }

  public static void main(String[] args) throws IOException {
    ConfigurableApplicationContext context = SpringApplication.run(FullHeapApplication.class);
    context
        .getBean(Agent.class)
        .group()
        .jobs()
        .schedule(
            Job.named("count"),
            Schedule.fixedRate(Duration.ofSeconds(1)),
            run -> RUNS.incrementAndGet());
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ", -1);
      Object response;
      try {
        response = respond(context, words);
      } catch (RuntimeException | LinkageError e) {
        response = e;
      }
      System.out.println(words[0] + " " + response);
    }
    System.exit(0);
  }

  private static Object respond(ConfigurableApplicationContext context, String[] words) {
    Service service = context.getBean(Service.class);
    return switch (words[1]) {
      case "fill" ->
          exhaust(service, context.getBean(Locks.class).lock("stock"), Long.parseLong(words[2]));
      case "call" -> {
        AtomicLong epoch = new AtomicLong();
        service.guarded(() -> epoch.set(CurrentGrant.get().epoch()));
        yield epoch;
      }
      case "fence" -> FenceScope.tokens();
      case "working" -> working;
      case "watched" -> watched;
      case "checks" -> CHECKS;
      case "runs" -> RUNS;
      case "liveness" -> context.getBean(ApplicationAvailability.class).getLivenessState();
      case "problems" ->
          List.of(
              context.getBean(Agent.class).problem(), context.getBean(GroupWatch.class).problem());
      default -> throw new IllegalArgumentException(words[1]);
    };
  }

  /** Leaves a guarded method and a lock while the heap is full, and keeps it full for a while. */
  private static boolean exhaust(Service service, Lock lock, long millis) {
    returned = false;
    Thread releaser = new Thread(() -> freeLater(millis));
    LockSupport.parkNanos(1); // links the class
    lock.lock();
    releaser.start();
    try {
      try {
        service.guarded(FullHeapApplication::fill);
      } finally {
        returned = true;
        lock.unlock();
      }
    } catch (Throwable expected) {
      // Unlocking may fail, but must not leave the lock held.
    }
    while (ballast != null) {
      LockSupport.parkNanos(STEP_NANOS);
    }
    return true;
  }

  private static void freeLater(long millis) {
    long start = System.nanoTime();
    while (!returned || System.nanoTime() - start < millis * 1_000_000) {
      start = returned ? start : System.nanoTime();
      LockSupport.parkNanos(STEP_NANOS);
    }
    ballast = null;
  }

  private static void fill() {
    for (int size = 1 << 10; size > 0; size /= 32) {
      try {
        while (true) {
          Object[] next = new Object[size];
          next[0] = ballast;
          ballast = next;
        }
      } catch (OutOfMemoryError full) {
        // Smaller arrays may still fit.
      }
    }
  }
}
