package io.baton.agent.internal.runtime;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.health.ProbeStatus;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.health.WorkState;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.files.internal.fitness.Condition;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Passes a supervisor's reports to the protocol core.
 *
 * @param engine null in a simulation
 */
record CoreSupervision(
    String group,
    Consumer<BiConsumer<AgentCore, AgentInstant>> driver,
    @Nullable GroupEngine engine)
    implements Supervision {
  @Override
  public void set(String key, Condition condition, OptionalLong workedAtNanos) {
    driver.accept((core, now) -> {
      long workedAt = AgentClock.toAgentTime(workedAtNanos, now);
      core.setConditions(now, group, "for " + key, List.of(condition), workedAt);
    });
  }

  @Override
  public void lastWorked(long epoch, OptionalLong workedAtNanos) {
    driver.accept((core, now) ->
        core.onLastWorked(now, group, epoch, AgentClock.toAgentTime(workedAtNanos, now)));
  }

  @Override
  public void clear(String key) {
    driver.accept((core, now) -> core.setConditions(now, group, "for " + key, List.of()));
  }

  @Override
  public void settleUnless(boolean checked) {
    Duration time =
        engine == null
            ? DurationVariable.SETTLE_TIME.defaultValue()
            : engine.runtime().settings().settleTime();
    driver.accept((core, now) -> core.requireSettling(now, group, time.toNanos(), checked));
  }

  @Override
  public void restarting(String reason) {
    driver.accept((core, now) -> core.onRestart(now, group, reason));
    if (engine != null) {
      engine.health().onDeactivated(() -> true);
    }
  }

  @Override
  public void launched() {
    if (engine != null) {
      engine.health().onActivated(engine.runtime()::admitsNoWork);
    }
    driver.accept((core, now) -> core.onRelaunched(now, group));
  }

  @Override
  public void setWorking(boolean working) {
    driver.accept((core, now) -> core.setWorking(now, group, working));
  }

  @Override
  public void progress() {
    driver.accept((core, now) -> core.onStartProgress(now, group));
  }

  @Override
  public void crashed(String reason) {
    driver.accept((core, now) -> core.fail(now, group, reason));
  }

  @Override
  public void slotCrashed(int slot, long epoch, String reason) {
    driver.accept((core, now) -> core.failSlot(now, group, slot, epoch, reason));
  }

  @Override
  public void lapsed(String reason) {
    driver.accept((core, now) -> core.lapse(now, group, reason));
  }

  @Override
  public void listen(Consumer<WorkState> listener) {
    driver.accept((core, now) -> core.watchWork(now, group, listener));
  }

  @Override
  public List<ProbeStatus> probes() {
    return engine == null ? List.of() : engine.health().probes();
  }

  @Override
  public void explainChecksWith(UnaryOperator<Verdict> function) {
    if (engine != null) {
      engine.health().explainWith(function);
    }
  }

  @Override
  public void reportChecks() {
    if (engine != null) {
      engine.publishChecks();
    }
  }
}
