package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Decides when to tick an {@link AgentCore}, and when to stop. The engine and the simulation share
 * these rules.
 *
 * @param minSleepNanos the minimum time until a tick, so that the core cannot cause a busy loop
 * @param retryNanos the delay after a local failure, such as a shortage of threads
 */
public record DriverRules(long minSleepNanos, long retryNanos) {
  public static final DriverRules DEFAULT = new DriverRules(NanoTimes.MILLI, 10 * NanoTimes.MILLI);

  /** Returns when to tick after an input. If the input has failed, that tick completes its work. */
  public long nextWake(AgentCore core, long now, boolean failed) {
    return failed ? now + retryNanos : Math.max(now + minSleepNanos, core.nextWakeNanos());
  }

  /** Returns whether the core needs no more inputs. Work can outlive an abandoned shutdown. */
  public static boolean isFinished(AgentCore core, boolean closed) {
    return closed && core.isQuiescent();
  }
}
