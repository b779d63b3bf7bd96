package io.baton.agent.internal.protocol;

import io.baton.agent.AgentProblem;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.backoff.Backoff;
import io.baton.agent.internal.protocol.stream.RequestIds;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * Sends the join requests for one group, one at a time. It retries forever, with a backoff that
 * depends on why the last attempt failed.
 */
final class JoinAttempts {
  /**
   * The time after which a join is considered lost. A coordinator may delay a join while it waits
   * for the member's predecessor to go silent (protocol rule 18).
   */
  private static final long JOIN_TIMEOUT = 10 * NanoTimes.SECOND;

  private final CoreContext context;
  private final Backoff rejoinBackoff;
  private final Backoff rejectedBackoff;
  private final Backoff missingGroupBackoff;
  private MemberConfig config;
  private @Nullable PendingJoin pending;
  private long nextAt = NanoTimes.DISTANT_PAST;
  private @Nullable AgentProblem problem;
  private boolean suspended;
  private String claimResponse = "";

  /** The join in flight. */
  record PendingJoin(long id, long at, int suspensions, Readiness readiness) {}

  JoinAttempts(MemberConfig config, CoreContext context) {
    this.config = config;
    this.context = context;
    this.rejoinBackoff = new Backoff(context.random(), 20 * NanoTimes.MILLI, 5 * NanoTimes.SECOND);
    this.rejectedBackoff =
        new Backoff(context.random(), NanoTimes.SECOND / 2, 10 * NanoTimes.SECOND);
    this.missingGroupBackoff =
        new Backoff(context.random(), NanoTimes.SECOND, 2 * NanoTimes.SECOND);
  }

  OutboundMessage.@Nullable Join takeDueJoin(
      AgentInstant now,
      RequestIds ids,
      Readiness readiness,
      long stoppedEpoch,
      @Nullable LeaseClaim claim,
      boolean promising) {
    if (now.nanos() < nextAt) {
      return null;
    }
    long id = ids.next();
    pending = new PendingJoin(id, now.nanos(), now.suspensions(), readiness);
    nextAt = now.nanos() + JOIN_TIMEOUT;
    return new OutboundMessage.Join(id, config, readiness, stoppedEpoch, claim, promising);
  }

  /**
   * Completes and returns the join in flight, or returns null if the response is for another join.
   */
  @Nullable PendingJoin completePending(long joinId) {
    PendingJoin join = pending;
    if (join == null || join.id() != joinId) {
      return null;
    }
    pending = null;
    return join;
  }

  void onSucceeded() {
    // A running member must not bring back a group that an operator deletes.
    config = config.withoutCreateGroup();
    pending = null;
    rejoinBackoff.reset();
    rejectedBackoff.reset();
    problem = null;
    claimResponse = "";
    context.effects().reportProblem(config.group(), null);
    context.effects().groupJoined(config.group());
  }

  void refused(JoinRefused refused, long now) {
    nextAt = now + backoffFor(refused.reason()).next();
    if (refused.reason() == JoinRefused.Reason.CLAIM_DEFERRED
        || refused.reason() == JoinRefused.Reason.CLAIM_REFUSED) {
      logClaimResponse(refused);
      return;
    }
    AgentProblem next = refused.problem();
    if (!next.equals(problem)) {
      problem = next;
      context.effects().reportProblem(config.group(), problem);
    }
  }

  /** Neither response is a problem of the member's configuration. */
  private void logClaimResponse(JoinRefused refused) {
    String verdict = refused.reason() == JoinRefused.Reason.CLAIM_DEFERRED ? "deferred" : "refused";
    String response = "the claim of the lease is " + verdict + ": " + refused.problem().message();
    if (!response.equals(claimResponse)) {
      claimResponse = response;
      context.effects().log("group=" + config.group() + ": " + response);
    }
  }

  private Backoff backoffFor(JoinRefused.Reason reason) {
    return switch (reason) {
      case NOT_FOUND, CLAIM_DEFERRED -> missingGroupBackoff;
      case TRANSIENT, CLAIM_REFUSED -> rejoinBackoff;
      case ALREADY_EXISTS, INVALID -> rejectedBackoff;
    };
  }

  /** Schedules a new join after a short backoff, because the membership has ended. */
  void scheduleRejoin(long now) {
    pending = null;
    nextAt = now + rejoinBackoff.next();
  }

  /** Abandons the join in flight, because its stream was closed. The join is resent immediately. */
  void abandonPending(long now) {
    if (pending != null) {
      pending = null;
      nextAt = now;
    }
  }

  long nextWake() {
    return nextAt;
  }

  boolean isPending() {
    return pending != null;
  }

  /** Sets whether joins must wait, because an earlier membership of this agent has yet to end. */
  void setSuspended(boolean value) {
    suspended = value;
  }

  boolean isSuspended() {
    return suspended;
  }
}
