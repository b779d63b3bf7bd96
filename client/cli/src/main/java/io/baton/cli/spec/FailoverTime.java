package io.baton.cli.spec;

import static io.baton.files.internal.LeaseFormulas.PROMISE_MILLIS;
import static io.baton.files.internal.LeaseFormulas.TICK_MILLIS;

import io.baton.files.internal.LeaseFormulas;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.List;

/**
 * Formats the worst-case time that a group has no active member after that member crashes: the
 * formula, filled in with the values of the group's spec. Round trips are counted as zero, as
 * within one machine or data center.
 *
 * <p>The formula follows from three protocol rules. Leases age by a clock that stops while the
 * leader cannot commit (protocol rule 6), expiry is a replicated command (protocol rule 7), and a
 * new leader gives sessions time to reconnect (protocol rule 9).
 */
public final class FailoverTime {
  /** The election timeouts in a leader change: one to detect the failure, and two attempts. */
  private static final int ELECTION_TIMEOUTS = 3;

  private FailoverTime() {}

  /**
   * Returns the calculation as lines of text.
   *
   * @param electionMaxMillis the cluster's maximum election timeout
   */
  public static List<String> lines(GroupSpec spec, long electionMaxMillis) {
    if (spec.getMode() == Mode.MODE_ALL_ACTIVE) {
      return allActiveLines(spec, electionMaxMillis);
    }
    FailoverKind kind = spec.getFailover().getKind();
    if (kind == FailoverKind.FAILOVER_KIND_MANUAL || kind == FailoverKind.FAILOVER_KIND_OBSERVE) {
      return List.of("worst-case failover: unbounded, until an operator runs baton failover");
    }
    long ttl = spec.getTtlMillis();
    long drift = LeaseFormulas.driftMillis(ttl);
    boolean replicated = SpecText.isReplicated(spec);
    long delay = spec.getFailover().getLockDelayMillis();
    long granted = ttl + drift + TICK_MILLIS + delay;
    long promise = promise(spec);
    long active = granted + promise + spec.getPromoteMillis();
    long election = electionMillis(electionMaxMillis);
    long withLeaderFailure =
        Math.max(granted, election + reconnectGraceMillis(spec) + TICK_MILLIS + delay);
    return List.of(
        "worst-case failover if the active member crashes"
            + (replicated ? " and a replica is a candidate (add up to position-wait):" : ":"),
        "  new lease granted: ttl + drift + tick + lock-delay = "
            + sum(ttl, drift, TICK_MILLIS, delay)
            + " = "
            + TimeFormats.setting(granted),
        "  new member active: granted"
            + (promise == 0 ? "" : " + peer promise")
            + " + promote-deadline = "
            + (promise == 0
                ? sum(granted, spec.getPromoteMillis())
                : sum(granted, promise, spec.getPromoteMillis()))
            + " = "
            + TimeFormats.setting(active),
        "  granted if the coordinator leader also fails: max(granted, election + grace + tick +"
            + " lock-delay) = max("
            + TimeFormats.setting(granted)
            + ", "
            + sum(election, reconnectGraceMillis(spec), TICK_MILLIS, delay)
            + ") = "
            + TimeFormats.setting(withLeaderFailure),
        assumptions(electionMaxMillis));
  }

  /**
   * Returns the calculation for an all-active group. A slot of such a group disappears with its
   * lease, so neither a policy nor an operator moves it to another member.
   */
  private static List<String> allActiveLines(GroupSpec spec, long electionMaxMillis) {
    long ttl = spec.getTtlMillis();
    long drift = LeaseFormulas.driftMillis(ttl);
    long ended = ttl + drift + TICK_MILLIS;
    long election = electionMillis(electionMaxMillis);
    long withLeaderFailure = Math.max(ended, election + reconnectGraceMillis(spec) + TICK_MILLIS);
    return List.of(
        "no failover: every healthy member is active, and a crashed member is not replaced",
        "  lease expiry: ttl + drift + tick = "
            + sum(ttl, drift, TICK_MILLIS)
            + " = "
            + TimeFormats.setting(ended),
        "  if the coordinator leader also fails: max(expiry, election + grace + tick) = max("
            + TimeFormats.setting(ended)
            + ", "
            + sum(election, reconnectGraceMillis(spec), TICK_MILLIS)
            + ") = "
            + TimeFormats.setting(withLeaderFailure),
        assumptions(electionMaxMillis));
  }

  /**
   * Returns the extra delay with hold-if-peers-agree, in which the successor may have promised the
   * previous active member to wait.
   */
  private static long promise(GroupSpec spec) {
    return spec.getFailover().getOnCoordinatorLoss()
            == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE
        ? PROMISE_MILLIS + LeaseFormulas.driftMillis(PROMISE_MILLIS)
        : 0;
  }

  /** Returns the time that a new leader gives sessions to reconnect (protocol rule 9). */
  private static long reconnectGraceMillis(GroupSpec spec) {
    long keepalive = LeaseFormulas.keepaliveMillis(spec.getTtlMillis(), spec.getKeepaliveMillis());
    return LeaseFormulas.reconnectGraceMillis(spec.getTtlMillis(), keepalive);
  }

  private static long electionMillis(long electionMaxMillis) {
    return ELECTION_TIMEOUTS * electionMaxMillis;
  }

  private static String assumptions(long electionMaxMillis) {
    long election = electionMillis(electionMaxMillis);
    return "  assumptions: drift of "
        + LeaseFormulas.DRIFT_PERMILLE / 10
        + "%, election in "
        + TimeFormats.setting(election)
        + " (three timeouts of "
        + TimeFormats.setting(electionMaxMillis)
        + ")";
  }

  private static String sum(long... millis) {
    StringBuilder sum = new StringBuilder();
    for (long each : millis) {
      sum.append(sum.isEmpty() ? "" : " + ").append(each == 0 ? "0s" : TimeFormats.setting(each));
    }
    return sum.toString();
  }
}
