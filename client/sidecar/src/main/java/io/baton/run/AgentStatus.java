package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.FloatingIpCheck;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.agent.internal.runtime.Vacancies;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.run.address.AddressKeeper;
import io.baton.run.core.Event;
import io.baton.run.core.Outcome;
import io.baton.run.core.SupervisorDriver;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes what the modes and the watchers find out: conditions go to the agent, and events to the
 * supervisor's loop. It exists before both, and may be used once it is attached. Thread-safe.
 */
public final class AgentStatus implements AddressKeeper.Holder {
  /** The key of what the program itself has said against its readiness. */
  public static final String READINESS = "readiness";

  private static final String PROGRAM = "program";
  private static final String WITHHELD = "withheld";

  private final String group;
  private final Consumer<String> log;
  private final Map<String, Condition> conditions = new TreeMap<>();
  private volatile @Nullable Agent agent;
  private volatile @Nullable Supervision member;
  private volatile @Nullable SupervisorDriver driver;
  private volatile String refusal = "";

  /** Why the member takes only a lease that no other member holds, or empty. */
  private String onlyForVacancy = "";

  AgentStatus(String group, Consumer<String> log) {
    this.group = group;
    this.log = log;
  }

  void attach(Supervision supervision, SupervisorDriver loop) {
    member = supervision;
    driver = loop;
    syncing("baton run is starting");
  }

  /** From now on, only the conditions keep the member from being ready. */
  void attach(Agent started) {
    agent = started;
    started.observe((name, active) -> updateVacancy());
    started.group(group).ready();
  }

  public Supervision member() {
    return Objects.requireNonNull(member, "the agent has not started");
  }

  void post(Event event) {
    Objects.requireNonNull(driver, "the agent has not started").post(event);
  }

  /** Posts a request, waits for its reply, and throws if it has failed. */
  public void request(Function<Consumer<Outcome>, Event> request)
      throws IOException, InterruptedException {
    BlockingQueue<Outcome> reply = new ArrayBlockingQueue<>(1);
    post(request.apply(reply::add));
    Outcome outcome = reply.take();
    if (!outcome.isDone()) {
      throw OwnFailures.reportable(new IOException(outcome.text()));
    }
  }

  /** Lets the program stand by again, after a request to suspend it. */
  public void resume() {
    post(new Event.Resume());
  }

  /**
   * Sets the condition under a key, or clears it if the text is empty.
   *
   * @return whether that was a change
   */
  public boolean set(String key, Source source, Kind kind, String text) {
    return set(key, new Condition(source, kind, text), OptionalLong.empty());
  }

  /** Like the other {@code set}, with the time at which the work was last known to run. */
  public synchronized boolean set(String key, Condition condition, OptionalLong workedAtNanos) {
    Condition next = condition.text().isEmpty() ? null : condition;
    String hang = hang();
    if (Objects.equals(next, next == null ? conditions.remove(key) : conditions.put(key, next))) {
      return false;
    } else if (next == null) {
      member().clear(key);
    } else {
      member().set(key, next, workedAtNanos);
    }
    if (!hang.equals(hang())) {
      post(new Event.Hang(hang()));
    }
    return true;
  }

  public void clear(String key) {
    set(key, Source.SERVICE, Kind.FAILING, "");
  }

  /** Like {@link #set}, but also logs a new condition as a warning. */
  public void warn(String key, Source source, Kind kind, String text) {
    if (set(key, source, kind, text) && !text.isEmpty()) {
      log("warning: " + text);
    }
  }

  private String hang() {
    return Fitness.worst(conditions.values())
        .filter(worst -> Fitness.of(worst) == Fitness.HUNG)
        .map(Condition::text)
        .orElse("");
  }

  /** Reports that the program can take a lease. */
  public void ready() {
    syncing("");
  }

  /** Reports that the program cannot take a lease yet. */
  public synchronized void syncing(String why) {
    onlyForVacancy = "";
    set(PROGRAM, Source.SERVICE, Kind.STARTING, why);
  }

  /** Reports that the member can take a lease, although its warm command is not running. */
  public synchronized void readyWithCommandStopped(String why) {
    onlyForVacancy = "";
    set(PROGRAM, Source.STANDBY, Kind.UNCHECKED, why);
  }

  /** Reports that the member can take a lease that no other member holds, but is no standby yet. */
  public synchronized void readyForVacancy(String why) {
    onlyForVacancy = why;
    updateVacancy();
  }

  private synchronized void updateVacancy() {
    if (!onlyForVacancy.isEmpty()) {
      boolean needed = agent == null || Vacancies.existIn(agent, group);
      set(PROGRAM, Source.SERVICE, Kind.STARTING, needed ? "" : onlyForVacancy);
    }
  }

  /** Sets whether the member waits until it knows that the group suits its floating addresses. */
  void setWithheld(boolean value) {
    set(WITHHELD, Source.SERVICE, Kind.STARTING, value ? "checking that the group suits --ip" : "");
  }

  public boolean isWithheld() {
    return has(WITHHELD);
  }

  synchronized boolean has(String key) {
    return conditions.containsKey(key);
  }

  /** Returns the group's current durations, or empty while the agent is not a member. */
  public Optional<GroupTimes> groupTimes() {
    return Optional.ofNullable(agent).flatMap(started -> GroupTimes.of(started, group));
  }

  @Override
  public Optional<String> floatingIpObstacle() {
    return FloatingIpCheck.obstacle(Objects.requireNonNull(agent), group);
  }

  @Override
  public void giveUpLease(String why) {
    member().crashed(why);
  }

  /** Ends the supervisor with a usage error, because the group's settings are unsafe for it. */
  public void refuse(String message) {
    refusal = message;
    post(new Event.ShutDown(message));
  }

  /** Returns the message of {@link #refuse}, or an empty string. */
  String refusal() {
    return refusal;
  }

  /** Ends the supervisor with an error that only its restart cures. */
  public void abort(String why) {
    post(new Event.ShutDown(why + "; restart baton run"));
  }

  @Override
  public void log(String line) {
    log.accept(line);
  }
}
