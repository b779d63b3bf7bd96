package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused;
import org.jspecify.annotations.Nullable;

/**
 * Sends the join requests for one group, one at a time. It retries forever, with a backoff that depends on why the last attempt failed.
 */
final class JoinAttempts {
  /**
   * The time after which a join is considered lost. A coordinator may delay a join while it waits for the member's predecessor to go silent (protocol rule 18).
   */
  private static final long PATIENCE = 10 * NanoTimes.SECOND;

  private final MemberConfig config;
  private final CoreContext core;
  private final Backoff returning;
  private final Backoff refusing;
  private final Backoff absent;
  private @Nullable Sent sent;
  private long nextAt = NanoTimes.NEVER_YET;
  private String problem = "";

  /** The join in flight. */
  record Sent(long id, long at, int suspensions, Readiness readiness) {}

  JoinAttempts(MemberConfig config, CoreContext core) {
    this.config = config;
    this.core = core;
    this.returning = new Backoff(core.random(), 20 * NanoTimes.MILLI, 5 * NanoTimes.SECOND);
    this.refusing = new Backoff(core.random(), NanoTimes.SECOND / 2, 10 * NanoTimes.SECOND);
    this.absent = new Backoff(core.random(), NanoTimes.SECOND, 2 * NanoTimes.SECOND);
  }

  OutboundMessage.@Nullable Join speak(
      AgentInstant now, JoinIds ids, Readiness readiness, long stoppedEpoch) {
    if (now.nanos() < nextAt) {
      return null;
    }
    long id = ids.next();
    sent = new Sent(id, now.nanos(), now.suspensions(), readiness);
    nextAt = now.nanos() + PATIENCE;
    return new OutboundMessage.Join(id, config, readiness, stoppedEpoch);
  }

  /**
   * Completes and returns the join in flight, or returns null if the response is for another join.
   */
  @Nullable Sent answered(long joinId) {
    Sent join = sent;
    if (join == null || join.id() != joinId) {
      return null;
    }
    sent = null;
    return join;
  }

  void succeeded() {
    sent = null;
    returning.reset();
    refusing.reset();
    problem = "";
    core.effects().problem(config.group(), null);
    core.effects().joined(config.group());
  }

  void refused(JoinRefused refused, long now) {
    nextAt = now + pace(refused.reason()).next();
    if (!problem.equals(refused.message())) {
      problem = refused.message();
      core.effects().problem(config.group(), problem);
    }
  }

  private Backoff pace(JoinRefused.Reason reason) {
    return switch (reason) {
      case NOT_FOUND -> absent;
      case TRANSIENT -> returning;
      case ALREADY_EXISTS, INVALID -> refusing;
    };
  }

  /**
   * Schedules a new join after a short backoff, because the membership has ended.
   */
  void again(long now) {
    sent = null;
    nextAt = now + returning.next();
  }

  /**
   * Abandons the join in flight, because its stream was closed. The join is resent immediately.
   */
  void forget(long now) {
    if (sent != null) {
      sent = null;
      nextAt = now;
    }
  }

  long nextWake() {
    return nextAt;
  }
}
