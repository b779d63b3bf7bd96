package io.baton.spring.internal.role;

import io.baton.agent.Agent;
import io.baton.agent.watch.GroupWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Sets the application's liveness to BROKEN while an {@link Agent} or {@link GroupWatch} bean is
 * broken. It polls on a thread of its own, because the agent's threads may be what is broken.
 */
public final class LivenessReporter
    implements ApplicationListener<ApplicationReadyEvent>, AutoCloseable {
  /** The starter's lazy watch, which a lookup would open. It breaks only with its agent. */
  public static final String AGENTS_WATCH = "batonGroupWatch";

  private static final long POLL_NANOS = 1_000_000_000;

  private final ApplicationContext context;
  private final Thread thread = new Thread(this::poll, "baton-liveness");
  private final List<BooleanSupplier> broken = new ArrayList<>();
  private final @Nullable ApplicationAvailability availability;
  private boolean reported;
  private volatile boolean closed;

  /** Creates a reporter, which starts after Spring Boot has set the liveness to CORRECT. */
  public LivenessReporter(ApplicationContext context) {
    this.context = context;
    this.availability = context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    if (event.getApplicationContext().equals(context) && thread.getState() == Thread.State.NEW) {
      realBeans(Agent.class).forEach(agent -> broken.add(agent::isBroken));
      realBeans(GroupWatch.class).forEach(watch -> broken.add(watch::isBroken));
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Omits mocks, because calls from another thread disturb their stubbing. */
  private <T> List<T> realBeans(Class<T> type) {
    return Stream.of(context.getBeanNamesForType(type, false, false))
        .filter(name -> !name.equals(AGENTS_WATCH))
        .map(context::getBean)
        .filter(bean -> bean.getClass().getName().startsWith("io.baton.agent.internal."))
        .map(type::cast)
        .toList();
  }

  private void poll() {
    while (!closed) {
      try {
        report(broken.stream().anyMatch(BooleanSupplier::getAsBoolean));
      } catch (OutOfMemoryError e) {
        // The next round tries again.
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** A stuck callback may still return. Only this reporter's own verdict is then taken back. */
  void report(boolean isBroken) {
    AvailabilityChangeEvent<LivenessState> last =
        availability == null ? null : availability.getLastChangeEvent(LivenessState.class);
    boolean wasBroken = last == null ? reported : last.getState() == LivenessState.BROKEN;
    if (isBroken != wasBroken && (isBroken || last == null || equals(last.getSource()))) {
      AvailabilityChangeEvent.publish(
          context, this, isBroken ? LivenessState.BROKEN : LivenessState.CORRECT);
      reported = isBroken;
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
