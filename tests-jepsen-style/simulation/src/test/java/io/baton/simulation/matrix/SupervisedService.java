package io.baton.simulation.matrix;

import static io.baton.simulation.matrix.QuietCluster.GROUP;

import io.baton.agent.Cause;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.run.core.Effect;
import io.baton.run.core.Event;
import io.baton.run.core.Outcome;
import io.baton.run.core.Policy;
import io.baton.run.core.Program;
import io.baton.run.core.SupervisorDriver;
import io.baton.run.stuck.Instance;
import io.baton.run.stuck.ProcessSample.Activity;
import io.baton.run.stuck.StallRule;
import io.baton.run.stuck.Watchdog;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The real supervisor and stall rule, around a model of the program and of its adapter. */
final class SupervisedService
    implements Service, Program, SupervisorDriver.Loop, SupervisorDriver.Host {

  /** How long systemd takes to start a {@code baton run} that has exited. */
  private static final long RESPAWN_MILLIS = 2_000;

  private final Machine machine;
  private final QuietAgent agent;
  private final Way way;
  private final CheckModel check;
  private final Supervision member;
  private final SupervisorDriver driver;
  private Run run;
  private StallRule stalls;
  private boolean hung;
  private LeaseLifecycle lease;
  private boolean promoting;
  private Call call;
  private long calledAt;
  private Consumer<Outcome> done;

  SupervisedService(Machine machine, QuietAgent agent) {
    this.machine = machine;
    this.agent = agent;
    this.way = machine.way;
    this.check = new CheckModel(machine, agent);
    this.member = Supervision.onCore(GROUP, agent::drive);
    this.driver =
        new SupervisorDriver(
            new Policy(way.mode, TrackRecord.TOLERATED_FAILURES, null, true, Duration.ZERO, null),
            this,
            member,
            this,
            this);
  }

  // ------------------------------------------------------------------ the agent's calls

  @Override
  public void start() {
    if (way != Way.WARM) {
      member.settleUnless(way.check == Way.Check.WHILE_ACTIVE);
    }
    check.publish();
    driver.start();
  }

  @Override
  public void onActive(List<LeaseLifecycle> leases) {
    lease = leases.getFirst();
    promoting = true;
    driver.post(new Event.Promote(outcome -> endPromotion(outcome.isDone() ? null : "failed")));
  }

  private void endPromotion(String error) {
    if (promoting) {
      promoting = false;
      agent.returnFrom(CallbackType.ON_ACTIVE, lease, error);
    }
  }

  @Override
  public void onPassive(List<LeaseLifecycle> leases, Cause cause) {
    LeaseLifecycle ending = leases.getFirst();
    Consumer<Outcome> reply =
        _ -> {
          lease = null;
          check.onProgram(false);
          agent.returnFrom(CallbackType.ON_PASSIVE, ending, null);
        };
    boolean lost = ending.remainingToStopAt(agent.nanos()) == 0;
    driver.post(new Event.Demote(cause, lost, Duration.ofNanos(ending.demoteNanos()), reply));
  }

  @Override
  public void interrupt() {
    if (promoting) {
      endPromotion("interrupted");
    } else {
      driver.post(new Event.ForceStop());
    }
  }

  @Override
  public void step() {
    check.step();
    advance();
    if (machine.cluster.millis() % 1_000 == 0) {
      sample();
    }
  }

  private void sample() {
    boolean hangs = false;
    if (run != null) {
      Activity activity = !run.isUp() && machine.busyStart ? Activity.WORKING : Activity.IDLE;
      boolean starting = lease != null && !driver.hasSucceeded();
      var sample =
          new StallRule.Sample(
              agent.nanos(),
              starting ? Instance.Phase.STARTING : Instance.Phase.RUNNING,
              run.hang == Run.Hang.STOPPED ? Activity.STOPPED : activity,
              check.port(),
              Watchdog.Signs.NONE,
              Duration.ZERO,
              Duration.ofSeconds(30));
      hangs = stalls.sample(sample).isHang();
      if (stalls.makesProgress()) {
        member.progress();
      }
    }
    if (hangs && !hung) {
      Source source = lease == null ? Source.SERVICE : Source.WORK;
      member.set("hang", new Condition(source, Kind.HUNG, "it hangs"), OptionalLong.empty());
      driver.post(new Event.Hang("it hangs"));
    } else if (hung && !hangs) {
      member.clear("hang");
      driver.post(new Event.Hang(""));
    }
    hung = hangs;
  }

  // ------------------------------------------------------------------ the program

  @Override
  public void begin(Call next, Consumer<Outcome> onDone) {
    call = next;
    calledAt = nowMillis();
    done = onDone;
    boolean starts =
        next.step() == Step.ACTIVATE || (next.step() == Step.STAND_BY && way.runsOnStandby());
    if (starts && run == null) {
      run = machine.launch(0);
      stalls = new StallRule(agent.nanos());
      check.onProgram(true);
    }
    if (next.step() == Step.TERMINATE && run != null && run.responds()) {
      machine.needlessRestarts++;
    }
    advance();
  }

  private void advance() {
    if (way.runsOnStandby()) {
      boolean unready = lease == null && (run == null || !run.isUp());
      agent.setOnce("program", unready, new Condition(Source.SERVICE, Kind.STARTING, "starting"));
    }
    Outcome outcome = done == null ? null : outcome();
    if (outcome != null) {
      Consumer<Outcome> finished = done;
      done = null;
      finished.accept(outcome);
    }
  }

  /** Returns how the current call ends, or null if it goes on. */
  private Outcome outcome() {
    if (run == null) {
      return Outcome.DONE;
    }
    return switch (call.step()) {
      case IDLE, ARM, DISARM, RESTART -> Outcome.DONE;
      case STAND_BY, WATCH -> reap();
      case ACTIVATE -> {
        run.active = true;
        yield way.runsOnStandby() && !run.responds() ? reap() : Outcome.DONE;
      }
      case DEACTIVATE, DEACTIVATE_HUNG, TERMINATE, KILL, CLOSE -> stop();
    };
  }

  private Outcome reap() {
    Run.Exit exit = run.exit();
    if (exit == Run.Exit.NONE) {
      return null;
    }
    forget();
    return (exit == Run.Exit.ZERO ? Outcome.Kind.COMPLETED : Outcome.Kind.CRASHED).because("exit");
  }

  /** A deaf program ignores its stop signal. A stopped one is continued, and obeys it. */
  private Outcome stop() {
    Duration limit = call.step() == Step.DEACTIVATE_HUNG ? Policy.HUNG_STOP_GRACE : call.limit();
    boolean ignored = run.hang == Run.Hang.DEAF && call.step() != Step.KILL;
    if (ignored && (limit == null || nowMillis() < calledAt + limit.toMillis())) {
      return null;
    }
    run.onStoppedByBaton();
    if (call.step() != Step.DEACTIVATE || !way.runsOnStandby() || !run.responds()) {
      forget();
    }
    return Outcome.DONE;
  }

  private void forget() {
    run.end();
    run = null;
    check.onProgram(false);
  }

  @Override
  public void killNow() {
    if (run != null) {
      run.onStoppedByBaton();
    }
  }

  // ------------------------------------------------------------------ the loop and the host

  @Override
  public void execute(Runnable task) {
    agent.after(0, task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    agent.after(delayMillis, task);
  }

  @Override
  public long nowMillis() {
    return machine.cluster.millis();
  }

  @Override
  public void log(String line) {
    machine.cluster.trace(machine.id + " run: " + line);
  }

  @Override
  public void count(Effect.Counter counter) {}

  @Override
  public void leave(Runnable onLeft) {
    agent.close(onLeft);
  }

  @Override
  public void exit(String error) {
    machine.powerOff();
    machine.cluster.after(RESPAWN_MILLIS, machine::boot);
  }
}
