package io.baton.jepsen.cluster;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@link AgentMain} with slow stops. The slow work keeps writing to the register, so the exclusion
 * checker sees a successor that starts before it has finished. The additional commands are:
 *
 * <ul>
 *   <li>{@code slow-task MILLIS}: starts a {@code runIfActive} task that ignores release requests;
 *   <li>{@code slow-stop MILLIS exclusive|fenced}: prolongs the next onPassive. Use {@code fenced}
 *       under {@code hold-if-fenced}, where the time left to stop does not rule out a successor;
 *   <li>{@code stubborn-stop MILLIS blocks|throws}: the next onPassive finds {@link StubbornWork},
 *       and waits for it, or throws for as long as it runs;
 *   <li>{@code fail}: calls {@code GroupHandle.fail}.
 * </ul>
 */
public final class SlowAgentMain implements AgentExtension {
  private static final long WRITE_EVERY_MILLIS = 50;

  private record Plan(long millis, boolean exclusive) {}

  private record StubbornPlan(long millis, boolean blocks) {}

  private final String group;
  private final RegisterClient register;
  private final AtomicReference<@Nullable Plan> nextStop = new AtomicReference<>();
  private final AtomicReference<@Nullable StubbornPlan> nextStubborn = new AtomicReference<>();
  private volatile @Nullable StubbornWork stubborn;

  private SlowAgentMain(AgentArguments arguments, RegisterClient register) {
    this.group = arguments.group();
    this.register = register;
  }

  /**
   * Runs until it receives {@code close} or standard input is closed. It has the default crash
   * witness.
   */
  public static void main(String[] args) throws IOException {
    AgentMain.run(args, Agent::builder, SlowAgentMain::new);
  }

  @Override
  public boolean run(Agent agent, String[] args) {
    switch (args[0]) {
      case "fail" -> agent.group(group).fail("requested by the test");
      case "slow-stop" ->
          nextStop.set(new Plan(Long.parseLong(args[1]), args[2].equals("exclusive")));
      case "stubborn-stop" ->
          nextStubborn.set(new StubbornPlan(Long.parseLong(args[1]), args[2].equals("blocks")));
      case "slow-task" ->
          AgentMain.startDaemon("slow-task", () -> runTask(agent, Long.parseLong(args[1])));
      default -> {
        return false;
      }
    }
    return true;
  }

  @Override
  public void stop(List<Lease> leases, EventPrinter events) throws InterruptedException {
    stopStubbornWork(leases, events);
    Plan plan = nextStop.getAndSet(null);
    if (plan != null) {
      work(
          plan.millis,
          () -> leases.forEach(lease -> write(lease, Lease::remainingToStop, plan.exclusive)));
    }
  }

  private void stopStubbornWork(List<Lease> leases, EventPrinter events) {
    StubbornWork work = stubborn;
    StubbornPlan plan = work == null || work.isDone() ? nextStubborn.getAndSet(null) : null;
    if (plan != null) {
      work = new StubbornWork(leases, plan.millis, events);
      stubborn = work;
      if (plan.blocks) {
        work.join();
      }
    }
    if (work != null && work.runsUnder(leases)) {
      throw new IllegalStateException("the batch is still running");
    }
  }

  private void runTask(Agent agent, long millis) {
    try {
      agent.group().runIfActive(lease -> work(millis, () -> write(lease, Lease::remaining, true)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void work(long millis, Runnable step) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (System.nanoTime() - end < 0) {
      step.run();
      TimeUnit.MILLISECONDS.sleep(WRITE_EVERY_MILLIS);
    }
  }

  private void write(Lease lease, Function<Lease, Duration> timeLeft, boolean exclusive) {
    long nanos = System.nanoTime();
    if (!timeLeft.apply(lease).isZero()) {
      try {
        register.write(lease, exclusive ? nanos : 0);
      } catch (IOException e) {
        System.err.println("problem: cannot write to the register: " + e.getMessage());
      }
    }
  }
}
