package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.health.MemberWarning;
import io.baton.run.guard.Containment;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.ScriptDirectory;
import io.baton.run.os.Signal;
import io.baton.run.stuck.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A command under a real guard, whose lease the test controls and whose status it records. */
final class SupervisorFixture implements MemberStatus, AutoCloseable {
  static final long EPOCH = 7;

  final RunSettings settings;
  final CommandRoleListener listener;
  final CommandMetrics metrics = new CommandMetrics();
  final List<String> failures = new CopyOnWriteArrayList<>();
  final List<String> lapses = new CopyOnWriteArrayList<>();
  final List<String> log = new CopyOnWriteArrayList<>();
  final Map<MemberWarning, String> warnings = new ConcurrentHashMap<>();
  final Map<String, Verdict> verdicts = new ConcurrentHashMap<>();
  volatile Duration leaseRemaining = Duration.ofHours(1);
  volatile Duration demoteDeadline = Duration.ofMinutes(1);
  volatile Duration settleTime = Duration.ofSeconds(5);
  volatile boolean ready;
  volatile boolean readyForVacancy;
  volatile boolean finished;
  volatile boolean onTrial;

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
            false,
            null,
            null));
  }

  SupervisorFixture(GuardClient guard, RunSettings settings)
      throws IOException, InterruptedException {
    this.settings = settings;
    listener = new CommandRoleListener(settings, guard, this, metrics);
    listener.start();
  }

  void awaitReady() {
    ScriptDirectory.until(() -> ready);
  }

  void promote() throws IOException, InterruptedException {
    awaitReady();
    grant();
  }

  void grant() throws IOException, InterruptedException {
    listener.onActive(new TestLease());
  }

  void demote() {
    listener.onPassive(Cause.SWITCHOVER);
  }

  @Override
  public void ready() {
    ready = true;
  }

  @Override
  public void readyWithCommandStopped(String reason) {
    ready = true;
  }

  @Override
  public void readyForVacancy(String reason) {
    readyForVacancy = true;
  }

  @Override
  public void warn(MemberWarning warning, String explanation) {
    warnings.putIfAbsent(warning, explanation);
  }

  @Override
  public void clearWarning(MemberWarning warning) {
    warnings.remove(warning);
  }

  @Override
  public void setVerdict(String source, Verdict verdict) {
    verdicts.put(source, verdict);
  }

  @Override
  public void clearVerdict(String source) {
    verdicts.remove(source);
  }

  @Override
  public void syncing(String reason) {
    readyForVacancy = false;
    ready = false;
  }

  @Override
  public void failed(String reason, Duration retryAfter) {
    ready = false;
    failures.add(reason);
  }

  @Override
  public void leaseExpired(String reason) {
    lapses.add(reason);
  }

  @Override
  public boolean isOnTrial() {
    return onTrial;
  }

  @Override
  public Duration settleTime() {
    return settleTime;
  }

  @Override
  public Optional<Verdict> hang() {
    return verdicts.values().stream().filter(Verdict::unhealthy).findFirst();
  }

  @Override
  public void abort(String why) {
    failures.add(why);
  }

  @Override
  public void finished() {
    finished = true;
  }

  @Override
  public void log(String line) {
    log.add(line);
  }

  @Override
  public void close() {
    listener.close();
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
