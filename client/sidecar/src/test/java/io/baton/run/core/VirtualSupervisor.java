package io.baton.run.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.run.core.Policy.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The real driver in virtual time, with a program that fails if it works without the guard. */
public final class VirtualSupervisor
    implements Program, SupervisorDriver.Loop, SupervisorDriver.Host {
  private record Task(long dueMillis, long order, Runnable task) {}

  public final RecordingMember member = new RecordingMember();
  public final SupervisorDriver driver;
  public int starts;
  final List<Step> steps = new ArrayList<>();

  /** The steps that do not return before {@link #complete}. */
  final Set<Step> blocked = EnumSet.noneOf(Step.class);

  final CompletableFuture<String> exit = new CompletableFuture<>();
  @Nullable Duration limit;
  boolean running;
  boolean working;
  boolean armed;
  boolean killedAtOnce;
  private final Mode mode;
  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::dueMillis).thenComparingLong(Task::order));
  private Consumer<Outcome> open = outcome -> {};
  private long nowMillis;
  private long order;

  public VirtualSupervisor(Mode mode) {
    this(new Policy(mode, TrackRecord.TOLERATED_FAILURES, null, true, Duration.ZERO, null));
  }

  VirtualSupervisor(Policy policy) {
    mode = policy.mode();
    driver = new SupervisorDriver(policy, this, member, this, this);
    driver.start();
    advance(Duration.ZERO);
  }

  /** Promotes the member, whose start then succeeds. */
  public VirtualSupervisor active() {
    assertThat(promote()).isCompletedWithValue(Outcome.DONE);
    member.setSucceeded(true);
    return this;
  }

  CompletableFuture<Outcome> promote() {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    post(new Event.Promote(reply::complete));
    return reply;
  }

  CompletableFuture<Outcome> demote(Cause cause, boolean leaseLost) {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    post(new Event.Demote(cause, leaseLost, Duration.ofSeconds(10), reply::complete));
    return reply;
  }

  void post(Event event) {
    driver.post(event);
    advance(Duration.ZERO);
  }

  /** Ends the program. */
  void end(Outcome.Kind kind) {
    complete(kind.because("it has ended"));
  }

  /** Ends the open call, and the program with it. */
  void complete(Outcome outcome) {
    running = false;
    working = false;
    open.accept(outcome);
    advance(Duration.ZERO);
  }

  public void advance(Duration time) {
    long endMillis = nowMillis + time.toMillis();
    while (!tasks.isEmpty() && tasks.element().dueMillis() <= endMillis) {
      Task next = tasks.remove();
      nowMillis = next.dueMillis();
      next.task().run();
    }
    nowMillis = endMillis;
  }

  boolean runsOnStandby() {
    return mode != Mode.COLD && mode != Mode.UNIT;
  }

  @Override
  public void begin(Call call, Consumer<Outcome> done) {
    Step step = call.step();
    steps.add(step);
    limit = call.limit() == null ? limit : call.limit();
    open = done;
    if (blocked.contains(step)) {
      return;
    }
    switch (step) {
      case STAND_BY -> start(runsOnStandby());
      case ARM -> armed = true;
      case ACTIVATE, RESTART -> {
        start(true);
        working = true;
      }
      case DEACTIVATE -> stop(!runsOnStandby());
      case TERMINATE, DEACTIVATE_HUNG, KILL, CLOSE -> stop(true);
      case DISARM -> armed = false;
      case WATCH, IDLE -> {}
    }
    assertThat(armed || !working).as("the guard is armed while the program works").isTrue();
    if (step != Step.WATCH && !(step == Step.STAND_BY && running)) {
      done.accept(Outcome.DONE);
    }
  }

  private void start(boolean needed) {
    starts += needed && !running ? 1 : 0;
    running |= needed;
  }

  private void stop(boolean exits) {
    working = false;
    running &= !exits;
  }

  @Override
  public void killNow() {
    killedAtOnce = true;
  }

  @Override
  public void execute(Runnable task) {
    schedule(0, task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    tasks.add(new Task(nowMillis + delayMillis, order++, task));
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  @Override
  public void leave(Runnable onLeft) {
    driver.post(new Event.Demote(Cause.CLOSING, false, Duration.ofSeconds(10), _ -> onLeft.run()));
  }

  @Override
  public void exit(String error) {
    exit.complete(error);
  }

  @Override
  public void log(String line) {}

  @Override
  public void count(Effect.Counter counter) {}
}
