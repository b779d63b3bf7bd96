package io.baton.agent.internal.lock;

import io.baton.agent.AgentProblem;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.protocol.AgentCore;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.stuck.GroupWork;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The access of locks and jobs to the protocol core, for one group. Thread-safe. */
public interface LockEngine {
  /** Submits an input to the core, unless the agent has left the group. */
  void drive(BiConsumer<AgentCore, AgentInstant> input);

  /** Like {@link #drive}, but returns the input's result, or {@code ifLeft}. */
  <T> T driveAndGet(BiFunction<AgentCore, AgentInstant, T> input, T ifLeft);

  /** Records why the latest claim was rejected, or null if it was not. Takes no lock. */
  void claimResponded(@Nullable AgentProblem rejection);

  String name();

  /** See {@link AgentCore#outageNanos}. */
  long outageNanos();

  /** Returns why the agent cannot reach the cluster or join the group, if that is known. */
  Optional<AgentProblem> membershipProblem();

  boolean isLeaving();

  /** Returns whether the agent is closing, or is leaving this group. */
  boolean isClosing();

  /** Returns whether the agent has begun to give up its leases in this group for good. */
  boolean isHandingOver();

  /** Returns whether a wait that began at this time has delayed the shutdown for too long. */
  boolean isWaitOverdue(long startNanos);

  /** Returns whether a test drives the clock, and expects the effect of each call at its return. */
  boolean isForTests();

  /** Returns the group's watched work. */
  GroupWork work();

  AgentClock clock();

  InternalErrors errors();
}
