package io.baton.spring.internal;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.spring.OwnedSlots;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs application code under a group's lease, so that a handover waits for it. Thread-safe. */
public final class LeaseGuard implements OwnedSlots {
  private final Supplier<Agent> agent;
  private final Function<String, Optional<Lease>> preparedLease;
  private final Supplier<TransactionFencing> fencing;

  /**
   * Creates a guard.
   *
   * @param preparedLease returns, for a given group, the lease whose {@code @OnActive} methods have
   *     returned
   */
  public LeaseGuard(
      Supplier<Agent> agent,
      Function<String, Optional<Lease>> preparedLease,
      Supplier<TransactionFencing> fencing) {
    this.agent = agent;
    this.preparedLease = preparedLease;
    this.fencing = fencing;
  }

  /**
   * Runs the task in a {@link GrantScope} if the instance is active in the group, or is starting
   * its listeners for that role. If the thread is already under a lease of the group, the task runs
   * under that lease, because skipping a step would leave the caller's work half done.
   *
   * <p>A failure caused by the database fence is rethrown as {@code FencedException}.
   *
   * @return whether the task ran
   */
  public <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    return runIfActive(group, null, task);
  }

  /**
   * Like {@link #runIfActive(String, LeaseTask)}, for a call that may be a scheduler's.
   *
   * @param scheduled the name under which the outcome counts towards the member's health, or null
   */
  public <E extends Exception> boolean runIfActive(
      String group, @Nullable String scheduled, LeaseTask<E> task) throws E {
    Optional<Lease> enclosing = GrantScope.lease(group);
    if (enclosing.isPresent()) {
      task.run(enclosing.get());
      return true;
    }
    GroupHandle handle = agent.get().group(group);
    LeaseTask<E> guarded = lease -> runUnder(lease, task);
    return (scheduled == null
            ? handle.runIfActive(guarded)
            : handle.runScheduled(scheduled, guarded))
        || runIfPrepared(group, task);
  }

  @Override
  public <E extends Exception> boolean runIfOwned(String group, String key, LeaseTask<E> task)
      throws E {
    Optional<ActiveMember> owner = agent.get().group(group).ownerOf(key);
    return owner.isPresent() && runIfOwned(group, owner.get().slot(), task);
  }

  @Override
  public <E extends Exception> boolean runIfOwned(String group, int slot, LeaseTask<E> task)
      throws E {
    Optional<Lease> enclosing = GrantScope.lease(group).filter(lease -> lease.slot() == slot);
    if (enclosing.isPresent()) {
      task.run(enclosing.get());
      return true;
    }
    return agent.get().group(group).runIfActive(slot, lease -> runUnder(lease, task));
  }

  /**
   * Runs the task under the lease whose {@code @OnActive} methods have returned, if that lease is
   * still held. This is needed because listeners receive messages before the agent reports the role
   * as active.
   */
  private <E extends Exception> boolean runIfPrepared(String group, LeaseTask<E> task) throws E {
    Lease prepared = preparedLease.apply(group).filter(Lease::isHeld).orElse(null);
    if (prepared == null) {
      return false;
    }
    AtomicBoolean ran = new AtomicBoolean();
    LeaseTask<E> ifSameEpoch =
        lease -> {
          if (lease.epoch() == prepared.epoch()) {
            ran.set(true);
            runUnder(prepared, task);
          }
        };
    return agent.get().group(group).runIfActive(prepared.slot(), ifSameEpoch) && ran.get();
  }

  /**
   * Runs the task under the given lease. This method does not make a handover wait for the task, so
   * the caller must ensure that.
   */
  public <E extends Exception> void runUnder(Lease lease, LeaseTask<E> task) throws E {
    FencingToken token = FencingToken.of(lease);
    GrantScope scope = GrantScope.enter(lease);
    try (scope) {
      fencing.get().coverEnclosingTransaction(token);
      task.run(lease);
    } catch (Exception e) {
      Optional<RuntimeException> fenced = fencing.get().explain(e, token);
      if (fenced.isPresent()) {
        throw fenced.get();
      }
      throw e;
    }
  }
}
