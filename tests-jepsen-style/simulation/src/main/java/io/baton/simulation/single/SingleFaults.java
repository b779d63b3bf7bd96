package io.baton.simulation.single;

import static io.baton.simulation.single.Layout.ALL_ACTIVE;
import static io.baton.simulation.single.Layout.ASYNCHRONOUS;
import static io.baton.simulation.single.Layout.FENCED;
import static io.baton.simulation.single.Layout.GRACEFUL;
import static io.baton.simulation.single.Layout.LARGE;
import static io.baton.simulation.single.Layout.LARGE_MINIMAL;
import static io.baton.simulation.single.Layout.LOCK_DELAY;
import static io.baton.simulation.single.Layout.LOCK_DELAY_MILLIS;
import static io.baton.simulation.single.Layout.LONG_TTL;
import static io.baton.simulation.single.Layout.LONG_TTL_MILLIS;
import static io.baton.simulation.single.Layout.MINIMAL_AGENTS;
import static io.baton.simulation.single.Layout.N_ACTIVE;
import static io.baton.simulation.single.Layout.PAIR;
import static io.baton.simulation.single.Layout.PEERS;
import static io.baton.simulation.single.Layout.PLAIN;
import static io.baton.simulation.single.Layout.SHARDED;
import static io.baton.simulation.single.Layout.SYNCHRONOUS;
import static io.baton.simulation.single.Layout.SYNCHRONOUS_PAIR;
import static io.baton.simulation.single.Layout.SYNCHRONOUS_PEERS;
import static io.baton.simulation.single.Layout.WITNESSES;
import static io.baton.simulation.single.Layout.ZONES;
import static io.baton.simulation.single.SingleFault.Result.GROUP_WORKS;
import static io.baton.simulation.single.SingleFault.Result.HOLDER_WORKS;
import static io.baton.simulation.single.SingleFault.Result.LEADER_STEPS_DOWN;
import static io.baton.simulation.single.SingleFault.Result.SUCCESSOR_WORKS;

import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.simulation.Feature;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.node.Restores;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of time bounds. A row has a name, the manual's promise, a fault, the layouts in which
 * it is injected, and the result with its bound. A bound is the manual's time plus a margin. It
 * never comes from the product's code.
 */
public final class SingleFaults {
  // The manual's defaults, in milliseconds.
  private static final long TTL = 5_000;
  private static final long PROMOTE_DEADLINE = 30_000;
  private static final long DEMOTE_DEADLINE = 10_000;
  private static final long PROGRESS_INTERVAL = 2_000;
  private static final long RETURN_GRACE = 10_000;
  private static final long GATHER = 3_000;
  private static final long POSITION_WAIT = 2_000;
  private static final long CATCH_UP_DEADLINE = 3_000;
  private static final long SYNC_TIMEOUT = 2_000;
  private static final long LAST_STANDBY_TIMEOUT = 10_000;
  private static final long GRACE_PERIOD = 2_500;
  private static final long ELECTION_TIMEOUT = 600;

  /** The margin for clock drift, messages, commits and callbacks. */
  private static final long MARGIN = 500;

  /** The margin if a database must also be probed and promoted, or a new leader be elected. */
  private static final long WIDE_MARGIN = 1_500;

  /** The margin if a group must also be deleted and created, and its members join it again. */
  private static final long REJOIN_MARGIN = 2_500;

  private static final Layout[] MODES = {PLAIN, N_ACTIVE, SHARDED};
  private static final Layout[] OPTIONS = {MINIMAL_AGENTS, WITNESSES, FENCED, PEERS, ZONES};
  private static final Layout[] REPLICATED = {ASYNCHRONOUS, SYNCHRONOUS};

  public static final List<SingleFault> ALL = new SingleFaults().table();

  private final List<SingleFault> cases = new ArrayList<>();

  private SingleFaults() {}

  private List<SingleFault> table() {
    failuresOfHolders();
    delays();
    plannedHandovers();
    failuresOfCoordinators();
    return List.copyOf(cases);
  }

  private void failuresOfHolders() {
    row("crash", "If the holder crashes, a standby takes over after one TTL.")
        .inject("0s crash holder for 60s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, MODES)
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, OPTIONS)
        .expect(SUCCESSOR_WORKS, TTL + WIDE_MARGIN, REPLICATED);
    row("freeze", "If the holder freezes, a standby takes over after one TTL.")
        .inject("0s pause holder for 60s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, MODES)
        .expect(SUCCESSOR_WORKS, TTL + WIDE_MARGIN, REPLICATED);
    row("cut-off", "If the holder is cut off, a standby takes over after one TTL.")
        .inject("0s unplug holder-* for 60s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, MODES)
        .expect(SUCCESSOR_WORKS, TTL + WIDE_MARGIN, REPLICATED);
    row("restart", "A restarted member works again once its old lease has expired.")
        .inject("0s crash holder for 1s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, PLAIN, ALL_ACTIVE);
    row("lapse", "A holder that has stopped at its deadline reports that, and its lease ends.")
        .inject("0s pause holder for 4.5s")
        .expect(GROUP_WORKS, TTL + MARGIN, MODES)
        .expect(GROUP_WORKS, TTL + MARGIN, MINIMAL_AGENTS);
    row("site-loss", "If most members crash at once, a standby still takes over after one TTL.")
        .inject("0s lose-site holder for 60s")
        .expect(SUCCESSOR_WORKS, LONG_TTL_MILLIS + WIDE_MARGIN, LARGE, LARGE_MINIMAL);
    row("unhealthy", "A standby takes over from an unhealthy holder as soon as that has stopped.")
        .inject("0s unfit holder for 60s")
        .expect(SUCCESSOR_WORKS, MARGIN, MODES)
        .expect(SUCCESSOR_WORKS, WIDE_MARGIN, REPLICATED);
    row("failed-service", "If the service fails, a standby takes over as soon as it has stopped.")
        .inject("0s fail holder")
        .expect(SUCCESSOR_WORKS, MARGIN, GRACEFUL);
    row(
            "unreported-health",
            "An unhealthy holder is replaced in two TTLs, even if it cannot report.")
        .inject("0s detour holder for 60s; 0s unfit holder for 60s")
        .expect(SUCCESSOR_WORKS, 2 * TTL + MARGIN, PLAIN, SHARDED);
    row(
            "unreported-stop",
            "A holder that has stopped is replaced in two TTLs, even if it cannot report.")
        .inject("0s detour holder for 60s; 0s resign holder")
        .expect(SUCCESSOR_WORKS, 2 * TTL + MARGIN, PLAIN);
    row("stuck-revocation", "A revoked lease ends after one TTL, even if its holder does not stop.")
        .inject("0s slow-callback for 60s; 0s revoke")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, PLAIN, N_ACTIVE);
    row("stuck-start", "A start that exceeds promote-deadline is revoked for the next candidate.")
        .inject("0s crash holder for 90s; 0s slow-callback for 90s")
        .expect(SUCCESSOR_WORKS, TTL + PROMOTE_DEADLINE + TTL + MARGIN, PLAIN, N_ACTIVE);
    row("no-thread", "A callback that gets no thread is retried.")
        .inject("0s starve holder times 1; 0s switchover")
        .expect(SUCCESSOR_WORKS, MARGIN, PLAIN);
    row("broken-connection", "A broken connection ends no lease.")
        .inject("0s reset holder")
        .expect(HOLDER_WORKS, 0, MODES);
    row("silent-stream", "An agent replaces a stream that has lost messages, and keeps its lease.")
        .inject("0s unplug leader>holder for 0.5s")
        .expect(HOLDER_WORKS, 0, PLAIN, MINIMAL_AGENTS);
  }

  private void delays() {
    row("lock-delay", "A slot whose holder has not reported its stop stays free for lock-delay.")
        .inject("0s crash holder for 60s")
        .expect(SUCCESSOR_WORKS, TTL + LOCK_DELAY_MILLIS + MARGIN, LOCK_DELAY);
    row("return-grace", "Slots are reserved for a restarting member for return-grace.")
        .inject("0s close holder for 60s")
        .expect(SUCCESSOR_WORKS, RETURN_GRACE + MARGIN, SHARDED);
    row("gather", "A new group waits for more members for gather.")
        .inject("0s recreate to 5s")
        .expect(SUCCESSOR_WORKS, GATHER + REJOIN_MARGIN, SHARDED);
    row("position-wait", "A free slot waits for a member's position for position-wait.")
        .inject("0s pause standby for 60s; 0s revoke")
        .expect(SUCCESSOR_WORKS, POSITION_WAIT + WIDE_MARGIN, ASYNCHRONOUS);
    row("catch-up", "If no successor catches up within catch-up-deadline, the lease returns.")
        .inject("0s stall-replica standby for 60s; 0.2s drain holder for 61s")
        .expect(GROUP_WORKS, CATCH_UP_DEADLINE + WIDE_MARGIN, PAIR);
    row("stalled-standby", "A stuck standby holds up writes for sync-timeout.")
        .inject("0s stall-replica standby for 60s")
        .expect(HOLDER_WORKS, SYNC_TIMEOUT + WIDE_MARGIN, SYNCHRONOUS);
    row("stalled-last-standby", "A stuck last standby holds up writes for last-standby-timeout.")
        .inject("0s stall-replica standby for 60s")
        .expect(HOLDER_WORKS, LAST_STANDBY_TIMEOUT + WIDE_MARGIN, SYNCHRONOUS_PAIR);
    row("lost-standby", "A disconnected standby holds up writes for at most sync-timeout.")
        .inject("0s crash-database standby for 60s")
        .expect(HOLDER_WORKS, SYNC_TIMEOUT + WIDE_MARGIN, SYNCHRONOUS);
  }

  private void plannedHandovers() {
    row("drain", "In a planned handover, the successor starts as soon as the holder has stopped.")
        .inject("0s drain holder for 61s")
        .expect(SUCCESSOR_WORKS, MARGIN, MODES)
        .expect(SUCCESSOR_WORKS, MARGIN, OPTIONS)
        .expect(SUCCESSOR_WORKS, WIDE_MARGIN, REPLICATED);
    row("stuck-handover", "The successor starts as soon as work that ignored its interrupt ends.")
        .inject("0s long-task for 30s; 0s drain holder for 61s")
        .expect(SUCCESSOR_WORKS, 30_000 + WIDE_MARGIN, GRACEFUL, SHARDED);
    row("forced-handover", "If an operator forces a stalled handover, it ends within one TTL.")
        .inject("0s long-task for 60s; 0s drain holder for 61s; 25s force")
        .expect(SUCCESSOR_WORKS, 25_000 + TTL + MARGIN, GRACEFUL);
    row("stuck-resignation", "After a resignation, the successor starts once the work has ended.")
        .inject("0s long-task for 30s; 0s resign holder")
        .expect(SUCCESSOR_WORKS, 30_000 + MARGIN, GRACEFUL);
    row("stuck-close", "A holder that closes keeps its lease until its work has stopped.")
        .inject("0s long-task for 30s; 0s close holder for 60s")
        .expect(SUCCESSOR_WORKS, 30_000 + MARGIN, GRACEFUL);
    row("crash-while-stopping", "A holder that crashes while it stops loses its lease after a TTL.")
        .inject("0s long-task for 60s; 0s drain holder for 61s; 0.1s crash holder for 60s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, GRACEFUL);
    row("abort", "After an abort, a holder that was waiting for work in flight resumes.")
        .inject("0s long-task for 60s; 0s drain holder for 61s; 1s abort")
        .expect(HOLDER_WORKS, 1_000 + MARGIN, GRACEFUL);
    row("abort-at-deadline", "With on-demote-deadline: abort, the holder resumes at the deadline.")
        .inject("0s long-task for 60s; 0s drain holder for 61s")
        .expect(HOLDER_WORKS, DEMOTE_DEADLINE + MARGIN, GRACEFUL.aborting())
        .expect(
            HOLDER_WORKS,
            PROGRESS_INTERVAL + DEMOTE_DEADLINE + WIDE_MARGIN,
            ASYNCHRONOUS.aborting());
    row("stuck-after-abort", "After an abort, a holder starts again as soon as it has stopped.")
        .inject("0s slow-callback for 30s; 0s drain holder for 61s; 1s abort")
        .expect(GROUP_WORKS, 30_000 + MARGIN, GRACEFUL);
  }

  private void failuresOfCoordinators() {
    row("new-leader", "A change of the leader during a failover does not cost a second TTL.")
        .inject("0s crash holder for 60s; 3s crash leader for 60s")
        .expect(SUCCESSOR_WORKS, LONG_TTL_MILLIS + WIDE_MARGIN, LONG_TTL);
    row("many-leaders", "Changes of the leader add at most three grace periods to a failover.")
        .inject("0s crash holder for 60s; 0s rotate for 60s")
        .expect(SUCCESSOR_WORKS, TTL + 3 * GRACE_PERIOD + WIDE_MARGIN, PLAIN);
    row("blocked-port", "A failover takes one TTL, even if only the Raft ports are open.")
        .inject("0s block-port *-* for 60s; 0s crash holder for 60s")
        .expect(SUCCESSOR_WORKS, TTL + MARGIN, PLAIN);
    row("detour", "A healthy holder keeps its role through a follower that reaches a majority.")
        .inject("0s detour holder for 60s")
        .expect(HOLDER_WORKS, 0, PLAIN);
    row("isolated-leader", "A leader that cannot commit steps down after an election timeout.")
        .inject("0s cut *>leader for 60s")
        .expect(LEADER_STEPS_DOWN, ELECTION_TIMEOUT + MARGIN, PLAIN);
    row("restore", "A restored cluster grants leases after lease.max-ttl.")
        .inject("0s recreate to 5s; 3s restore for 0.1s")
        .expect(
            SUCCESSOR_WORKS,
            3_000 + Restores.MAX_TTL_MILLIS + WIDE_MARGIN,
            PLAIN.with(Feature.RESTORES));
    row("outage", "A holder with agreeing peers works through the loss of all coordinators.")
        .inject("0s outage for 12s")
        .expect(HOLDER_WORKS, 0, PEERS, SYNCHRONOUS_PEERS);
    row("brief-outage", "It also works through an outage that ends just as its lease expires.")
        .inject("0s outage for 4.6s")
        .expect(HOLDER_WORKS, 0, PEERS, SYNCHRONOUS_PEERS);
    row("paused-peer", "A holder that has stopped for a paused peer works again after the pause.")
        .inject("0s outage for 30s; 8s pause standby for 2.5s")
        .expect(HOLDER_WORKS, 10_500 + WIDE_MARGIN, PEERS);
    row("paused-holder", "It also works again after its own pause, and then resumes its lease.")
        .inject("0s outage for 14s; 6s pause holder for 2.5s")
        .expect(HOLDER_WORKS, 8_500 + WIDE_MARGIN, PEERS);
    row("restored-outage", "A holder with agreeing peers works through a restore.")
        .inject("0s restore for 2s")
        .expect(
            HOLDER_WORKS,
            0,
            PEERS.with(Feature.RESTORES),
            SYNCHRONOUS_PEERS.with(Feature.RESTORES));
    row("crash-after-restore", "A lease that was resumed after a restore fails over as usual.")
        .inject("0s restore for 2s; 20s crash holder for 60s")
        .expect(
            SUCCESSOR_WORKS,
            20_000 + TTL + WIDE_MARGIN,
            PEERS.with(Feature.RESTORES),
            SYNCHRONOUS_PEERS.with(Feature.RESTORES));
    row("resumed-restore", "After a restore, baton resume replaces a holder that is cut off.")
        .inject(
            "0s crash standby for 18s; 8s unplug holder-* for 60s; 8s restore for 2s; 24s give-up")
        .expect(
            SUCCESSOR_WORKS,
            24_000 + PromiseRules.PROMISE_WAIT_MILLIS + TTL / 2 + MARGIN,
            PEERS.with(Feature.RESTORES));
    row("vouched-restore", "With --old-cluster-is-down, a restored group waits only for its TTL.")
        .inject("0s restore for 0.1s")
        .expect(
            SUCCESSOR_WORKS,
            TTL + WIDE_MARGIN,
            PLAIN.with(Feature.RESTORES),
            SHARDED.with(Feature.RESTORES));
  }

  /**
   * Returns the cases of a row such as {@code crash}, one case such as {@code crash/sharded}, or
   * {@code all}.
   */
  public static List<SingleFault> select(String name) {
    List<SingleFault> selected =
        ALL.stream()
            .filter(each -> name.equals("all") || (each.name() + "/").startsWith(name + "/"))
            .toList();
    if (selected.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown single fault %s; choose from %s"
              .formatted(name, ALL.stream().map(SingleFault::name).toList()));
    }
    return selected;
  }

  private Row row(String name, String promise) {
    return new Row(name, promise);
  }

  private final class Row {
    private final String name;
    private final String promise;
    private FaultSchedule fault = new FaultSchedule(List.of());

    Row(String name, String promise) {
      this.name = name;
      this.promise = promise;
    }

    Row inject(String schedule) {
      fault = FaultSchedule.parse(schedule);
      return this;
    }

    Row expect(SingleFault.Result result, long boundMillis, Layout... layouts) {
      for (Layout each : layouts) {
        cases.add(
            new SingleFault(name + "/" + each.name(), promise, each, fault, result, boundMillis));
      }
      return this;
    }
  }
}
