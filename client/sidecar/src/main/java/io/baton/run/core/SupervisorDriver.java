package io.baton.run.core;

import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.runtime.Supervision;
import java.util.OptionalLong;

/**
 * Runs a {@link SupervisorCore} on one loop, and carries out its effects. It never blocks.
 * Thread-safe.
 */
public final class SupervisorDriver {
  private static final String STANDBY_KEY = "standby-failures";

  /** One thread with timers and a monotonic clock. */
  public interface Loop {
    /** Runs the task later, after those that were passed before it. Thread-safe. */
    void execute(Runnable task);

    void schedule(long delayMillis, Runnable task);

    long nowMillis();
  }

  /** The process in which the supervisor runs. No method may block. */
  public interface Host {
    void log(String line);

    void count(Effect.Counter counter);

    /** Begins to close the agent, and runs the task once it is closed. */
    void leave(Runnable onLeft);

    /** Ends the supervisor. The error is empty for a regular end. */
    void exit(String error);
  }

  private final SupervisorCore core;
  private final Program program;
  private final Supervision member;
  private final Loop loop;
  private final Host host;
  private volatile boolean succeeded;

  public SupervisorDriver(
      Policy policy, Program program, Supervision member, Loop loop, Host host) {
    this.core = new SupervisorCore(policy);
    this.program = program;
    this.member = member;
    this.loop = loop;
    this.host = host;
  }

  /** Makes the member a standby. */
  public void start() {
    member.listen(state -> {
      succeeded = state.succeeded();
      post(new Event.WorkChanged(state));
    });
    post(new Event.Resume());
  }

  /** Returns whether the member holds a lease, and the latest start under it has succeeded. */
  public boolean hasSucceeded() {
    return succeeded;
  }

  public void post(Event event) {
    if (event instanceof Event.Demote demote && demote.leaseLost()) {
      program.killNow(); // This must not wait for the loop.
    }
    loop.execute(() -> handle(event));
  }

  private void handle(Event event) {
    core.step(event, loop.nowMillis()).forEach(this::apply);
  }

  private void apply(Effect effect) {
    switch (effect) {
      case Effect.Begin(var id, var call) ->
          program.begin(call, outcome -> post(new Event.Returned(id, outcome)));
      case Effect.Respond(var reply, var outcome) -> reply.accept(outcome);
      case Effect.WakeAfter(var millis) -> loop.schedule(millis, () -> handle(new Event.Tick()));
      case Effect.Restarting(var reason) -> member.restarting(withHint(reason));
      case Effect.Launched _ -> member.launched();
      case Effect.GiveUp(var reason) -> member.crashed(withHint(reason));
      case Effect.Lapse(var reason) -> member.lapsed(reason);
      case Effect.StandbyCondition(var condition) when condition != null ->
          member.set(STANDBY_KEY, condition, OptionalLong.empty());
      case Effect.StandbyCondition _ -> member.clear(STANDBY_KEY);
      case Effect.Leave _ -> host.leave(() -> post(new Event.Left()));
      case Effect.Exit(var error) -> host.exit(error);
      case Effect.Log(var line) -> host.log(line);
      case Effect.Counter counter -> host.count(counter);
    }
  }

  /** Adds that the member's log has more, unless the reason says so. */
  public static String withHint(String reason) {
    return reason.contains(FailureText.SEE_LOG) ? reason : reason + FailureText.SEE_LOG;
  }
}
