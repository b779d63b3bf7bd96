package io.baton.bridge;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.bridge.OldElection.Candidacy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts agents that are active only while the old election says so too.
 *
 * <p>Whoever has Baton's lease enters the old election, and is starting until it has won; the
 * group's {@code promote-deadline} has to leave time for that. If it loses the old election, it
 * ends its lease at once, which counts as a failover. It withdraws only when its onPassive has
 * returned. So a new instance is safe from old ones as these are from each other, and from the next
 * release, without a bridge, by Baton's lease.
 *
 * <p>{@link Agent#leases()}, and the calls that name a slot, see Baton's lease alone: they say yes
 * while an old instance still leads. Ask without a slot.
 */
public final class Bridge {
  private static final long LOOK_MILLIS = 20;

  private final OldElection election;

  /** To that election; see {@link CuratorElection} and its siblings. */
  public Bridge(OldElection election) {
    this.election = election;
  }

  /**
   * As {@link AgentBuilder#start}.
   *
   * @param builder of one active-passive group, without a listener
   * @param listener its lease is valid only while the old election agrees
   */
  public Agent start(AgentBuilder builder, RoleListener listener) {
    Both both = new Both(listener);
    Agent agent = builder.listener(both).start();
    both.agent.complete(agent);
    return agent;
  }

  /** The same for a service that has no listener. */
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

  /** The agent's calls come one after the other, and in pairs. */
  private final class Both implements RoleListener {
    private final CompletableFuture<Agent> agent = new CompletableFuture<>();
    private final RoleListener service;
    private @Nullable Candidacy candidacy;
    private @Nullable BridgedLease given;
    private @Nullable Thread watch;

    Both(RoleListener service) {
      this.service = service;
    }

    @Override
    public void onActive(Lease lease) throws Exception {
      Candidacy entered = election.enter();
      candidacy = entered;
      while (!entered.leads()) {
        lease.assertHeld();
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
      BridgedLease both = new BridgedLease(lease, entered);
      given = both;
      watch = new Thread(() -> failWhenLost(lease, both), "baton-bridge");
      watch.setDaemon(true);
      watch.start();
      service.onActive(both);
    }

    /** A resignation would keep the lease valid for running tasks while an old instance leads. */
    private void failWhenLost(Lease lease, BridgedLease both) {
      try {
        while (both.leads()) {
          TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
      } catch (InterruptedException ended) {
        return;
      }
      agent.join().fail(lease.group(), "lost the old election");
    }

    @Override
    public void onPassive(Cause cause) throws Exception {
      try {
        if (given != null) {
          // The service did not fail itself: to it, a lost election is a resignation.
          service.onPassive(
              given, cause == Cause.FAILED && !given.leads() ? Cause.RESIGNED : cause);
        }
      } finally {
        given = null;
        withdraw();
      }
    }

    private void withdraw() throws Exception {
      Thread watching = watch;
      Candidacy entered = candidacy;
      watch = null;
      candidacy = null;
      try {
        if (watching != null) {
          watching.interrupt();
          watching.join();
        }
      } finally {
        if (entered != null) {
          entered.withdraw();
        }
      }
    }
  }
}
