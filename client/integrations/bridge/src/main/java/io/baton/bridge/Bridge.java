package io.baton.bridge;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.bridge.OldElection.Candidacy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Starts agents that are active only while they also lead the election that the service used before
 * Baton. Use it during a rolling migration, while old and new instances run side by side.
 *
 * <pre>{@code
 * Bridge bridge = new Bridge(new CuratorElection(curator, "/reports/leader", id));
 * Agent agent = bridge.start(builder, listener);
 * }</pre>
 *
 * <p>The member that is granted Baton's lease enters the old election, and does not become active
 * until it has won. The group's {@code promote-deadline} must allow time for that. If the member
 * later loses the old election, it ends its lease immediately, which counts as a failover. It
 * withdraws from the old election only after its {@code onPassive} has returned. The old election
 * therefore excludes new and old instances from each other, just as it does old ones among
 * themselves. Baton's lease excludes bridged instances from those of the next release, which have
 * no bridge.
 */
public final class Bridge {
  private static final long POLL_MILLIS = 20;

  private final OldElection election;

  /**
   * Creates a bridge to the given election.
   *
   * @param election a {@link CuratorElection}, {@link KubernetesElection}, {@link ShedLockElection}
   *     or your own implementation
   */
  public Bridge(OldElection election) {
    this.election = election;
  }

  /**
   * Starts a bridged agent. Call this instead of {@link AgentBuilder#start}.
   *
   * @param builder a builder for one active-passive group, with no listener and no {@linkplain
   *     AgentBuilder#ownsSlotsOnlyIf ownership condition} set
   * @param listener the service's listener; the lease that it receives is valid only while this
   *     member also leads the old election
   * @return the started agent, which the caller must close
   */
  public Agent start(AgentBuilder builder, RoleListener listener) {
    BridgeListener bridged = new BridgeListener(listener);
    Agent agent = builder.listener(bridged).ownsSlotsOnlyIf(bridged::leads).start();
    bridged.agent.complete(agent);
    return agent;
  }

  /**
   * Starts a bridged agent for a service that has no listener.
   *
   * @see #start(AgentBuilder, RoleListener)
   */
  public Agent start(AgentBuilder builder) {
    return start(
        builder,
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {}
        });
  }

  /**
   * Wraps the service's listener so that the member must win both elections. It needs no lock,
   * because the agent calls {@code onActive} and {@code onPassive} sequentially.
   */
  private final class BridgeListener implements RoleListener {
    private final CompletableFuture<Agent> agent = new CompletableFuture<>();
    private final RoleListener service;
    private final AtomicReference<@Nullable Candidacy> candidacy = new AtomicReference<>();
    private volatile boolean stopFailed;
    private volatile @Nullable BridgedLease activeLease;
    private @Nullable Thread lossWatcher;

    BridgeListener(RoleListener service) {
      this.service = service;
    }

    /** Returns whether this member has won the old election, and still leads it. Thread-safe. */
    boolean leads() {
      BridgedLease lease = activeLease;
      return lease != null && lease.isLeader();
    }

    @Override
    public void onActive(Lease lease) throws Exception {
      withdraw();
      Candidacy entered = election.enter();
      candidacy.set(entered);
      while (!entered.leads()) {
        lease.assertHeld();
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
      BridgedLease bridged = new BridgedLease(lease, entered);
      activeLease = bridged;
      lossWatcher = new Thread(() -> watch(lease, bridged), "baton-bridge");
      lossWatcher.setDaemon(true);
      lossWatcher.start();
      service.onActive(bridged);
    }

    /**
     * Fails the lease once the old election is lost. Resigning would be unsafe, because it keeps
     * the lease valid for running tasks while an old instance leads. Withdraws if the agent gives
     * up on a stop, because a passive member must not keep or win the old election.
     */
    private void watch(Lease lease, BridgedLease bridged) {
      try {
        boolean lost = false;
        while (!(stopFailed && lease.remainingToStop().isZero())) {
          if (!lost && !bridged.isLeader()) {
            lost = true;
            agent.join().group(lease.group()).fail("lost the old election");
          }
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        leaveElection();
      } catch (InterruptedException interrupted) {
        // The member is withdrawing.
      } catch (Exception e) {
        throw new IllegalStateException("cannot withdraw from the old election", e);
      }
    }

    /** A stop that fails in a planned handover is repeated, so the old election must wait too. */
    @Override
    public void onPassive(Cause cause) throws Exception {
      BridgedLease bridged = activeLease;
      boolean stopped = bridged == null;
      try {
        if (bridged != null) {
          // The service itself did not fail, so report a lost election to it as a resignation.
          service.onPassive(
              bridged, cause == Cause.FAILED && !bridged.isLeader() ? Cause.RESIGNED : cause);
          stopped = true;
        }
      } catch (ForcedStopException e) {
        stopped = true;
        throw e;
      } finally {
        stopFailed = !stopped;
        if (stopped) {
          withdraw();
        }
      }
    }

    private void withdraw() throws Exception {
      Thread watcher = lossWatcher;
      activeLease = null;
      lossWatcher = null;
      try {
        if (watcher != null) {
          watcher.interrupt();
          watcher.join();
        }
      } finally {
        stopFailed = false;
        leaveElection();
      }
    }

    private void leaveElection() throws Exception {
      Candidacy entered = candidacy.getAndSet(null);
      if (entered != null) {
        entered.withdraw();
      }
    }
  }
}
