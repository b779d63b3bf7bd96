package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.files.internal.fitness.Fitness;
import io.baton.run.core.Effect;
import io.baton.run.core.Event;
import io.baton.run.core.RecordingMember;
import io.baton.run.core.SupervisorDriver;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.ScriptDirectory;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A command under a real guard, whose lease the test controls and whose reports it records. */
final class SupervisorFixture implements SupervisorDriver.Host, AutoCloseable {
  static final long EPOCH = 7;

  final RunSettings settings;
  final Workload workload;
  final RoleEvents listener;
  final RecordingMember member = new RecordingMember();
  final CommandMetrics metrics = new CommandMetrics();
  final List<String> failures = member.crashes;
  final List<String> lapses = member.lapses;
  final List<String> log = new CopyOnWriteArrayList<>();
  final CompletableFuture<String> exit = new CompletableFuture<>();
  private final AgentStatus status = new AgentStatus("jobs", log::add);
  private final SupervisorThreads threads = new SupervisorThreads(exit::complete);
  volatile Duration leaseRemaining = Duration.ofHours(1);
  volatile Duration demoteDeadline = Duration.ofMinutes(1);

  SupervisorFixture(
      GuardClient guard,
      String line,
      RunSettings.@Nullable Warm warm,
      @Nullable Duration stopGrace,
      int restarts)
      throws IOException, InterruptedException {
    this(
        guard,
        new RunSettings(
            "jobs",
            "a",
            List.of("/bin/sh", "-c", line),
            false,
            Containment.SUBREAPER,
            warm == null ? new RunSettings.Cold() : warm,
            new RunSettings.Stop(Signal.TERM, Duration.ZERO, stopGrace),
            restarts,
            Duration.ofMinutes(10),
            RunSettings.HangRestarts.NEVER,
            null,
            null));
  }

  SupervisorFixture(GuardClient guard, RunSettings settings)
      throws IOException, InterruptedException {
    this.settings = settings;
    workload = Objects.requireNonNull(Supervisor.workload(settings, guard, status, metrics));
    listener = new RoleEvents(workload, status);
    WorkloadThread program = new WorkloadThread(Optional.of(workload), threads.worker(), log::add);
    SupervisorDriver driver =
        new SupervisorDriver(settings.policy(), program, member, threads, this);
    status.attach(member, driver);
    member.setSucceeded(true);
    driver.start();
  }

  boolean isReady() {
    return Fitness.of(member.conditions.values()).isReady();
  }

  void awaitReady() {
    ScriptDirectory.until(this::isReady);
  }

  void promote() throws IOException, InterruptedException {
    awaitReady();
    grant();
  }

  void grant() throws IOException, InterruptedException {
    listener.onActive(new TestLease());
  }

  void demote() throws IOException {
    listener.onPassive(Cause.SWITCHOVER);
  }

  @Override
  public void log(String line) {
    log.add(line);
  }

  @Override
  public void count(Effect.Counter counter) {
    metrics.count(counter);
  }

  @Override
  public void leave(Runnable onLeft) {
    onLeft.run();
  }

  @Override
  public void exit(String error) {
    exit.complete(error);
  }

  @Override
  public void close() {
    status.post(new Event.ShutDown(""));
    var _ = exit.join();
    threads.close();
  }

  private final class TestLease implements Lease {
    @Override
    public String group() {
      return "jobs";
    }

    @Override
    public int slot() {
      return 0;
    }

    @Override
    public long epoch() {
      return EPOCH;
    }

    @Override
    public void assertValid() {}

    @Override
    public void assertHeld() {}

    @Override
    public boolean isValid() {
      return !leaseRemaining.isZero();
    }

    @Override
    public boolean isHeld() {
      return isValid();
    }

    @Override
    public Duration remaining() {
      return leaseRemaining;
    }

    @Override
    public Duration demoteDeadline() {
      return demoteDeadline;
    }
  }
}
