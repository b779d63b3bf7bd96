package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.internal.runtime.FloatingIpCheck;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Takeover;
import io.baton.agent.internal.runtime.Vacancies;
import io.baton.files.Quantities;
import io.baton.health.MemberWarning;
import io.baton.run.address.AddressKeeper;
import io.baton.run.stuck.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports the command's state through the agent. Thread-safe. */
public final class AgentStatus implements MemberStatus, AddressKeeper.Holder {
  private final String group;
  private final Consumer<String> log;
  private final Runnable onFinished;
  private final Map<MemberWarning, String> warnings = new EnumMap<>(MemberWarning.class);
  private final Map<String, Verdict> verdicts = new TreeMap<>();
  private @Nullable Agent agent;
  private volatile @Nullable TakeoverReporter takeover;
  private volatile String defect = "";
  private Readiness readiness = Readiness.SYNCING;
  private String reason = "baton run is starting";
  private String startProblem = "";
  private String programProblem = "";
  private String restart = "";
  private volatile String refusal = "";
  private boolean withheld;
  private boolean onlyForVacancy;

  AgentStatus(String group, Consumer<String> log, Runnable onFinished) {
    this.group = group;
    this.log = log;
    this.onFinished = onFinished;
  }

  /** Sets the agent. This must be called before anything is reported. */
  synchronized void attach(Agent started) {
    agent = started;
    Takeover.of(started, group).leaveWatchingToSupervisor();
    takeover = new TakeoverReporter(Takeover.of(started, group));
    started.observe((name, active) -> onActiveMembersChanged());
    // The agent's default reason speaks of the Java API.
    publish();
  }

  public TakeoverReporter takeover() {
    return Objects.requireNonNull(takeover, "the agent has not started");
  }

  @Override
  public boolean isOnTrial() {
    return takeover().isOnTrial();
  }

  @Override
  public Duration settleTime() {
    return takeover().settleTime();
  }

  private synchronized void onActiveMembersChanged() {
    if (onlyForVacancy) {
      publish();
    }
  }

  /**
   * Makes the member UNHEALTHY, whatever the command's state, while it could not become active.
   *
   * @param problem the reason, or empty if there is no problem
   */
  synchronized void setStartProblem(String problem) {
    if (!problem.equals(startProblem)) {
      startProblem = problem;
      publish();
    }
  }

  /**
   * Makes the member UNHEALTHY because the program has reported that it is not ready.
   *
   * @param problem the reason, or empty if the program is ready
   */
  public synchronized void setProgramProblem(String problem) {
    if (!problem.equals(programProblem)) {
      programProblem = problem;
      publish();
    }
  }

  /** Returns whether the program has reported that it is not ready. */
  public synchronized boolean hasProgramProblem() {
    return !programProblem.isEmpty();
  }

  /**
   * Makes the member UNHEALTHY while its program is restarted, so that the history has the restart.
   *
   * @param detail the readiness detail, or empty once the restart is over
   */
  public synchronized void setRestart(String detail) {
    if (!detail.equals(restart)) {
      restart = detail;
      publish();
    }
  }

  /** Sets whether the member stays SYNCING, and so gets no lease, whatever its other state. */
  synchronized void setWithheld(boolean value) {
    withheld = value;
    publish();
  }

  public synchronized boolean isWithheld() {
    return withheld;
  }

  /** Returns the group's current durations, or empty while the agent is not a member. */
  public Optional<GroupTimes> groupTimes() {
    return GroupTimes.of(agent(), group);
  }

  /** Ends the supervisor with a usage error, because the group's settings are unsafe for it. */
  public void refuse(String message) {
    refusal = message;
    onFinished.run();
  }

  @Override
  public void abort(String why) {
    defect = why;
    onFinished.run();
  }

  /** Returns the reason for {@link #abort}, or an empty string. */
  String defect() {
    return defect;
  }

  /** Returns the message of {@link #refuse}, or an empty string. */
  String refusal() {
    return refusal;
  }

  @Override
  public void ready() {
    report(Readiness.READY, "");
  }

  @Override
  public void readyWithCommandStopped(String why) {
    report(Readiness.READY, MemberWarning.COMMAND_STOPPED.detail(why));
  }

  @Override
  public synchronized void readyForVacancy(String why) {
    readiness = Readiness.SYNCING;
    reason = why;
    onlyForVacancy = true;
    publish();
  }

  @Override
  public void warn(MemberWarning warning, String explanation) {
    synchronized (this) {
      if (warnings.putIfAbsent(warning, explanation) != null) {
        return;
      }
      publish();
    }
    log("warning: " + explanation);
  }

  @Override
  public synchronized void clearWarning(MemberWarning warning) {
    if (warnings.remove(warning) != null) {
      publish();
    }
  }

  @Override
  public synchronized void setVerdict(String source, Verdict verdict) {
    if (!verdict.equals(verdicts.put(source, verdict))) {
      publish();
    }
  }

  @Override
  public synchronized void clearVerdict(String source) {
    if (verdicts.remove(source) != null) {
      publish();
    }
  }

  @Override
  public synchronized Optional<Verdict> hang() {
    return verdicts.values().stream().filter(Verdict::unhealthy).findFirst();
  }

  @Override
  public void syncing(String why) {
    report(Readiness.SYNCING, why);
  }

  @Override
  public void failed(String why, Duration retryAfter) {
    String text = OwnFailures.withHint(why);
    agent().group(group).fail(text);
    report(Readiness.UNHEALTHY, text);
    log(
        "giving up on the command; this member is not a candidate for "
            + Quantities.text(retryAfter));
  }

  @Override
  public void leaseExpired(String why) {
    Takeover.of(agent(), group).onLeaseExpired(why);
  }

  @Override
  public void giveUpLease(String why) {
    agent().group(group).fail(why);
  }

  /** Gives up one lease because its work has failed, and keeps the others. */
  public void giveUpSlot(Lease lease, String why) {
    Takeover.of(agent(), lease.group()).onSlotFailure(lease, why);
  }

  @Override
  public Optional<String> floatingIpObstacle() {
    return FloatingIpCheck.obstacle(agent(), group);
  }

  @Override
  public void finished() {
    onFinished.run();
  }

  @Override
  public void log(String line) {
    log.accept(line);
  }

  private synchronized void report(Readiness next, String why) {
    readiness = next;
    reason = why;
    onlyForVacancy = false;
    publish();
  }

  private synchronized void publish() {
    takeover()
        .set(
            TakeoverReporter.Reason.START_FAILED,
            warnings.getOrDefault(MemberWarning.COMMAND_BROKEN, ""));
    Optional<Verdict> hang = hang();
    if (hang.isPresent()) {
      agent().group(group).setReadiness(Readiness.UNHEALTHY, hang.get().detail());
    } else if (!restart.isEmpty()) {
      agent().group(group).setReadiness(Readiness.UNHEALTHY, restart);
    } else if (withheld) {
      agent().group(group).setReadiness(Readiness.SYNCING, "checking that the group suits --ip");
    } else if (!programProblem.isEmpty()) {
      agent().group(group).setReadiness(Readiness.UNHEALTHY, programProblem);
    } else if (startProblem.isEmpty()) {
      boolean needed = onlyForVacancy && Vacancies.existIn(agent(), group);
      agent().group(group).setReadiness(needed ? Readiness.READY : readiness, detail());
    } else {
      agent().group(group).setReadiness(Readiness.UNHEALTHY, startProblem);
    }
  }

  /** Stuck work outranks a warning, which outranks a note. */
  private synchronized String detail() {
    Optional<Verdict> verdict = verdicts.values().stream().min(Comparator.comparing(Verdict::code));
    if (readiness != Readiness.UNHEALTHY && verdict.filter(Verdict::isWarning).isPresent()) {
      return verdict.get().detail();
    }
    return readiness != Readiness.READY || !reason.isEmpty()
        ? reason
        : warnings.entrySet().stream()
            .map(warning -> warning.getKey().detail(warning.getValue()))
            .findFirst()
            .or(() -> verdict.map(Verdict::detail))
            .orElse("");
  }

  private synchronized Agent agent() {
    return Objects.requireNonNull(agent, "the agent has not started");
  }
}
