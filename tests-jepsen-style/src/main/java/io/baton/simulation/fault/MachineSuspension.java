package io.baton.simulation.fault;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;

/**
 * The sleep of one process's machine (rule 12). It comes right behind a keepalive or a join, the
 * worst moment: the answer to that one confirms nothing afterwards.
 */
public final class MachineSuspension {
  private static final long NONE = Long.MAX_VALUE;

  private final SimulatedCluster world;
  private int suspensions;
  private int doubts;
  private long ordered;
  private boolean afterJoin;
  private long sent;
  private long sentJoin;
  private long unconfirmed;
  private long unconfirmedJoin;
  private long limit = NONE;

  public MachineSuspension(SimulatedCluster world) {
    this.world = world;
  }

  /** How often it has slept. */
  public int count() {
    return suspensions;
  }

  /** How many of them were of unknown length. */
  public int doubts() {
    return doubts;
  }

  /** How long a belief from before the sleep lasts at the most, by the process's own clock. */
  public long limit() {
    return limit;
  }

  /** To fall asleep for so long, when the next keepalive has been sent, or the next join. */
  public void order(long nanos, boolean whenJoining) {
    ordered = nanos;
    afterJoin = whenJoining;
  }

  /** For how long it has to fall asleep now; 0: not at all. */
  public long sent(OutboundMessage message) {
    if (message instanceof OutboundMessage.KeepAlive keepAlive) {
      sent = Math.max(sent, keepAlive.number());
    } else if (message instanceof OutboundMessage.Join join) {
      sentJoin = Math.max(sentJoin, join.joinId());
    } else {
      return 0;
    }
    if (afterJoin != (message instanceof OutboundMessage.Join)) {
      return 0;
    }
    long now = ordered;
    ordered = 0;
    return now;
  }

  public void woken() {
    suspensions++;
  }

  /** It woke, and nobody knows after how long: nothing is to be believed now. */
  public void wokenInDoubt(long now) {
    woken();
    doubts++;
    believesUntil(now);
  }

  /** It woke with a belief that lasts till then, which nothing sent earlier confirms any more. */
  public void believesUntil(long end) {
    unconfirmed = sent;
    unconfirmedJoin = sentJoin;
    limit = end;
  }

  /** A peer has answered what was asked after so many sleeps. */
  public void promised(int sleeps) {
    if (sleeps == suspensions) {
      limit = NONE;
    }
  }

  public void received(InboundMessage message) {
    if (message instanceof InboundMessage.JoinAnswer answer && limit != NONE) {
      world.covered(CoverageCase.SUSPENDED_JOINING, answer.joinId() <= unconfirmedJoin);
      if (answer.joinId() > unconfirmedJoin) {
        limit = NONE;
      }
    } else if (message instanceof InboundMessage.Ack ack && limit != NONE) {
      world.covered(CoverageCase.SUSPENDED_IN_FLIGHT, ack.number() <= unconfirmed);
      if (ack.number() > unconfirmed) {
        limit = NONE;
      }
    }
  }
}
