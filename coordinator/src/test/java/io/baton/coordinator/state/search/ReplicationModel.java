package io.baton.coordinator.state.search;

import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Models a database with one copy per member, and checks each promotion against the acknowledged
 * writes that the copies really have.
 *
 * <p>A log is a set of writes with one bit each, and each write advances the offset by 10. A write
 * that a new primary lacks counts as lost once that primary serves, and no longer speaks for the
 * copies that have it. A primary reports each write at once. A replica reports when it is asked,
 * when it follows a new primary, and after a synchronous write, so its record is often outdated.
 */
final class ReplicationModel extends Model<ReplicationModel.Copy> {
  static final String ASYNCHRONOUS = "set.REPLICATION=2";
  static final String SYNCHRONOUS = "set.REPLICATION=3";

  /** A member with its copy of the data. */
  static final class Copy extends Node {
    int log;

    /** The number of times that the disk was replaced, which is part of the data ID. */
    int disk;

    /** The epoch of the primary whose log this copy continues, or 0 if it is a new one. */
    long sourceEpoch;

    /** Whether the primary waits for this copy before it acknowledges a write. */
    boolean inSync;

    /** Whether the copy has yet to answer a position request, and has let position-wait pass. */
    boolean owesPosition;

    boolean late;

    /** What has happened to the copy since a primary last began to serve. */
    boolean granted;

    boolean failed;
    boolean rolledBack;

    /** Whether a planned move took the lease from this member, and no primary has started since. */
    boolean stoppedForMove;

    Copy(String id) {
      super(id);
    }
  }

  enum Fault {
    HOLDER_DOWN,
    OTHER_DOWN,
    SERVICE_CRASH,
    EMPTY_DISK,
    /** Applies to synchronous groups, whose standbys report every write. */
    DISK_SNAPSHOT
  }

  private enum Phase {
    FREE,
    GRANTED,
    /** The service accepts writes, but the holder has not reported its start. */
    PROMOTED,
    ACTIVE
  }

  /** The reason why the last active primary was asked to stop, as the operator knows it. */
  private enum Move {
    NONE,
    SWITCHOVER,
    DRAIN,
    FAILBACK,
    REVOKE,
    FAILOVER
  }

  private final transient Set<Fault> faultKinds;
  private Phase phase = Phase.FREE;

  /** The current or the last holder, and its epoch. */
  private String holder = "";

  private long epoch;

  /** The last primary that served, and the acknowledged writes that are not lost. */
  private String primary = "";

  private int acknowledged;
  private int writes;
  private Move move = Move.NONE;
  private String target = "";
  private boolean primaryFailed;
  private boolean failsBack;

  /** Whether the last holder has stopped cleanly, so that replicas can still get its writes. */
  private boolean flushing;

  /** The number of primaries that may still start, including the first. */
  private int startsLeft;

  /** Creates a model that ends when the given number of later primaries have started. */
  ReplicationModel(String options, Set<Fault> faultKinds, int successors, Bounds bounds) {
    super(options, bounds, MEMBERS.stream().map(Copy::new).toList());
    this.faultKinds = faultKinds;
    this.startsLeft = successors + 1;
  }

  @Override
  String name() {
    String mode = isSynchronous() ? SYNCHRONOUS : ASYNCHRONOUS;
    return "replication ["
        + options.replace(mode, isSynchronous() ? "sync" : "async")
        + " successors="
        + (startsLeft - 1)
        + (faultKinds.size() < Fault.values().length ? " only " + faultKinds : "")
        + "]";
  }

  @Override
  String joinReadiness() {
    return "SYNCING";
  }

  @Override
  void setUp() {
    require("create g set.GATHER=0 cool-down=0 " + options);
    join(node("a"));
    promote();
    start();
    for (Copy replica : nodes.subList(1, nodes.size())) {
      replica.sourceEpoch = epoch;
      join(replica);
      if (isSynchronous()) {
        setInSync(replica, true);
      }
    }
  }

  // ------------------------------------------------------------------ steps

  @Override
  void offerSteps() {
    if (startsLeft == 0 || isSettled()) {
      return;
    }
    if (phase != Phase.FREE) {
      offerHolderSteps(node(holder), group().lease(0));
    }
    for (Copy copy : nodes) {
      if (!copy.joined) {
        offer(copy.id, "returns", () -> join(copy));
        continue;
      }
      offerFaults(copy);
      if (phase == Phase.FREE) {
        offerVacancySteps(copy);
      } else if (phase == Phase.ACTIVE && !copy.id.equals(holder)) {
        offerReplicaSteps(copy);
      }
    }
    state().pendingDelays().forEach(this::offerTimer);
  }

  /** Returns whether a primary has been chosen that nothing within the bounds can move again. */
  private boolean isSettled() {
    return phase != Phase.FREE
        && hasSpentBounds()
        && !group().lease(0).isLeaving()
        && !node(holder).drained
        && (!failsBack || holder.equals("b"));
  }

  private void offerHolderSteps(Copy copy, Lease lease) {
    if (lease.isLeaving()) {
      offer(holder, "stops cleanly", () -> stop(copy));
    } else if (phase == Phase.GRANTED) {
      offer(holder, "is promoted", this::promote);
    } else if (phase == Phase.PROMOTED) {
      offer(holder, "has started", this::start);
    } else {
      offerOperatorSteps(copy);
    }
    if (lease.pendingRelease() != null) {
      offer(holder, "is killed at demote-deadline", () -> kill(copy));
    }
    if (lease.pendingRelease() != null && lease.pendingRelease().isRequest()) {
      offerCommand("abort-handover g", () -> {}, () -> send("releasing " + copy.agent + " g"));
    }
    if (phase != Phase.GRANTED && writes < bounds.work() && canAcknowledge()) {
      offer(holder, "acknowledges a write", () -> write(copy));
    }
    if (faultKinds.contains(Fault.SERVICE_CRASH)) {
      offerFault(holder, "has its service crash and restart", () -> failService(copy));
    }
    for (Copy standby : nodes) {
      if (standby.inSync && !standby.joined && phase == Phase.ACTIVE) {
        offer(standby.id, "leaves the in-sync set", () -> setInSync(standby, false));
      }
    }
  }

  private void offerOperatorSteps(Copy copy) {
    String next = MEMBERS.get((MEMBERS.indexOf(holder) + 1) % MEMBERS.size());
    offerCommand("switchover g to=" + next, () -> begin(Move.SWITCHOVER, next));
    offerCommand("revoke g", () -> begin(Move.REVOKE, ""));
    offerDrain(copy);
    offerCommand("update g failback=preferred priority.b=10", () -> failsBack = true);
  }

  private void offerReplicaSteps(Copy copy) {
    int source = node(holder).log;
    if (copy.sourceEpoch != epoch) {
      offer(copy.id, "follows the primary", () -> follow(copy));
    } else if (copy.log != source) {
      offer(copy.id, "receives a write", () -> receive(copy));
    } else if (isSynchronous() && !copy.inSync) {
      offer(copy.id, "enters the in-sync set", () -> admit(copy));
    }
  }

  private void offerVacancySteps(Copy copy) {
    if (copy.owesPosition) {
      offer(copy.id, "reports its position", () -> report(copy, ""));
    }
    if (flushing && copy.sourceEpoch == epoch && copy.log != node(holder).log) {
      offer(
          copy.id,
          "receives a write, and reports it",
          () -> {
            receive(copy);
            report(copy, "");
          });
    }
    if (!copy.owesPosition && move != Move.FAILOVER) {
      offerCommand("failover g to=" + copy.id, () -> begin(Move.FAILOVER, copy.id));
    }
  }

  private void offerFaults(Copy copy) {
    boolean holds = phase != Phase.FREE && copy.id.equals(holder);
    if (faultKinds.contains(holds ? Fault.HOLDER_DOWN : Fault.OTHER_DOWN)) {
      offerFault(copy.id, "is down for one TTL", () -> expire(copy));
    }
    if (copy.log != 0 && faultKinds.contains(Fault.EMPTY_DISK)) {
      offerFault(copy.id, "restarts with an empty disk", () -> restartEmpty(copy));
    }
    if (copy.log != 0 && isSynchronous() && faultKinds.contains(Fault.DISK_SNAPSHOT)) {
      offerFault(copy.id, "restarts from a disk snapshot", () -> restartRolledBack(copy));
    }
  }

  private void offerTimer(PendingDelay delay) {
    if (delay.kind() == PendingDelay.Kind.POSITIONS) {
      offer(
          "position-wait",
          "has passed",
          () -> {
            nodes.forEach(copy -> copy.late = copy.owesPosition);
            require("over g POSITIONS");
          });
    } else if (delay.kind() == PendingDelay.Kind.CATCH_UP) {
      offer("catch-up-deadline", "has passed", () -> require("over g CATCH_UP"));
    }
  }

  private void begin(Move next, String named) {
    move = next;
    target = named;
  }

  // ------------------------------------------------------------------ the primary

  private void promote() {
    Copy copy = node(holder);
    phase = Phase.PROMOTED;
    copy.sourceEpoch = epoch;
    report(copy, "");
    if (isSynchronous()) {
      nodes.forEach(each -> each.inSync = false);
      setInSync(copy, true);
    }
  }

  private void start() {
    phase = Phase.ACTIVE;
    startsLeft--;
    serve();
    begin(Move.NONE, "");
    primaryFailed = false;
    nodes.forEach(copy -> copy.stoppedForMove = false);
    require("started " + node(holder).agent + " g");
  }

  private void serve() {
    primary = holder;
    acknowledged &= node(holder).log;
    for (Copy copy : nodes) {
      copy.granted = false;
      copy.failed = false;
    }
  }

  private boolean canAcknowledge() {
    return nodes.stream()
        .noneMatch(copy -> copy.inSync && !(copy.joined && copy.log == node(holder).log));
  }

  private void write(Copy copy) {
    serve();
    int write = 1 << writes++;
    acknowledged |= write;
    for (Copy each : nodes) {
      if (each == copy || each.inSync) {
        each.log |= write;
        report(each, "");
      }
    }
  }

  private void admit(Copy copy) {
    report(copy, "");
    setInSync(copy, true);
    copy.rolledBack = false;
  }

  private void setInSync(Copy copy, boolean inSync) {
    copy.inSync = inSync;
    String members =
        nodes.stream().filter(c -> c.inSync).map(c -> c.id).collect(Collectors.joining(","));
    int confirmed =
        nodes.stream().filter(c -> c.inSync).mapToInt(c -> offset(c.log)).min().orElseThrow();
    require("in-sync " + node(holder).agent + " g " + members + " offset=" + confirmed);
  }

  private void stop(Copy copy) {
    if (phase != Phase.GRANTED) {
      report(copy, " final=1");
      flushing = true;
    }
    vacate();
    require("stopped " + copy.agent + " g");
  }

  private void kill(Copy copy) {
    require("overdue g");
    vacate();
    require("stopped " + copy.agent + " g forced=killed");
  }

  private void failService(Copy copy) {
    copy.failed = true;
    primaryFailed = true;
    require("lapsed " + copy.agent + " g because=SERVICE_FAILED");
    vacate();
    require("stopped " + copy.agent + " g forced=crashed");
  }

  private void vacate() {
    node(holder).stoppedForMove |= phase == Phase.ACTIVE && isPlannedMove();
    phase = Phase.FREE;
    nodes.forEach(copy -> copy.owesPosition = copy.joined);
  }

  @Override
  void endWork(String agent) {
    Copy copy = nodeOf(agent);
    copy.owesPosition = false;
    copy.late = false;
    primaryFailed |= copy.id.equals(holder) || copy.id.equals(primary);
    if (copy.id.equals(holder)) {
      flushing = false;
      if (phase != Phase.FREE) {
        vacate();
      }
    }
  }

  // ------------------------------------------------------------------ the replicas

  @Override
  void join(Copy copy) {
    open(copy);
    require(joinLine(copy));
    copy.joined = true;
    copy.readiness = MemberReadiness.READY;
    boolean held = phase != Phase.FREE;
    report(copy, " READY");
    if (held) {
      require("ready " + copy.agent + " g READY");
    }
  }

  private void restartEmpty(Copy copy) {
    expire(copy);
    copy.log = 0;
    copy.disk++;
    copy.sourceEpoch = 0;
    copy.inSync = false;
    join(copy);
  }

  /** The snapshot lacks the last write, and has the same data ID. */
  private void restartRolledBack(Copy copy) {
    expire(copy);
    copy.log &= ~Integer.highestOneBit(copy.log);
    copy.rolledBack = true;
    join(copy);
  }

  /** Discards the writes that the primary lacks. */
  private void follow(Copy copy) {
    copy.log &= node(holder).log;
    copy.sourceEpoch = epoch;
    report(copy, "");
  }

  private void receive(Copy copy) {
    copy.log |= Integer.lowestOneBit(node(holder).log & ~copy.log);
  }

  private void report(Copy copy, String extra) {
    copy.owesPosition = false;
    copy.late = false;
    boolean following = phase != Phase.FREE && copy.sourceEpoch == epoch;
    require(
        "replica "
            + copy.agent
            + " g "
            + offset(copy.log)
            + extra
            + " data="
            + copy.id
            + copy.disk
            + " source="
            + copy.sourceEpoch
            + (following ? " follows=1" : ""));
  }

  private static int offset(int log) {
    return 10 * Integer.bitCount(log);
  }

  // ------------------------------------------------------------------ promises

  @Override
  void observe(RoundResult round) {
    Lease lease = group().lease(0);
    if (phase != Phase.FREE) {
      expect(lease != null, Violation.LEASE_ENDS_EARLY);
      expect(lease.epoch() == epoch, Violation.TWO_ACTIVE);
    } else if (lease != null) {
      onGranted(node(lease.member()), lease.epoch());
    }
    if (lease != null && lease.release() != null && move == Move.NONE) {
      begin(node(holder).drained ? Move.DRAIN : Move.FAILBACK, node(holder).drained ? "" : "b");
    }
  }

  private void onGranted(Copy chosen, long grantedEpoch) {
    observeEpoch(grantedEpoch);
    int lacking = acknowledged & ~chosen.log;
    if (lacking != 0) {
      checkLoss(chosen, lacking);
    }
    phase = Phase.GRANTED;
    holder = chosen.id;
    epoch = grantedEpoch;
    flushing = false;
    chosen.granted = true;
    for (Copy copy : nodes) {
      copy.owesPosition = false;
      copy.late = false;
    }
  }

  /** Checks the promotion of a copy that lacks acknowledged writes. */
  private void checkLoss(Copy chosen, int lacking) {
    expect(
        !isSynchronous(),
        chosen.rolledBack
            ? Violation.ROLLED_BACK_COPY_PROMOTED
            : Violation.SYNCHRONOUS_GROUP_LOSES_WRITE);
    expect(!isPlannedMove() || primaryFailed, Violation.PLANNED_MOVE_LOSES_WRITE);
    for (Copy rival : nodes) {
      if (rival.isAvailable() && !rival.late) {
        expect(
            Integer.bitCount(acknowledged & ~rival.log) >= Integer.bitCount(lacking),
            stalePromotion(chosen, rival));
      }
    }
    expect(
        offset(lacking) <= group().info().spec().preference().maxLag(),
        nodes.stream().anyMatch(copy -> copy.granted)
            ? Violation.LAG_FROM_UNSTARTED_HOLDER
            : Violation.MAX_LAG_EXCEEDED);
  }

  /** Names a stale promotion by what preceded it. Each kind is a violation. */
  private Violation stalePromotion(Copy chosen, Copy rival) {
    if (chosen.id.equals(target)) {
      return switch (move) {
        case SWITCHOVER -> Violation.STALE_SWITCHOVER_TARGET;
        case FAILBACK -> Violation.STALE_FAILBACK_TARGET;
        default -> Violation.STALE_FAILOVER_TARGET;
      };
    }
    if (chosen.granted) {
      return Violation.STALE_UNSTARTED_HOLDER;
    }
    if (move == Move.REVOKE && rival.id.equals(primary)) {
      return Violation.STALE_AFTER_REVOKE;
    }
    if (rival.failed) {
      return Violation.STALE_AFTER_SERVICE_FAILURE;
    }
    return rival.stoppedForMove
        ? Violation.STALE_AFTER_PLANNED_MOVE
        : Violation.STALE_COPY_PROMOTED;
  }

  private boolean isPlannedMove() {
    return move == Move.SWITCHOVER || move == Move.DRAIN || move == Move.FAILBACK;
  }

  /** Once nothing is left to wait for, the last primary's own copy is always good enough. */
  @Override
  void check() {
    Copy last = node(holder);
    boolean waiting =
        nodes.stream().anyMatch(copy -> copy.owesPosition)
            || state().pendingDelay(PendingDelay.keyOf("g", PendingDelay.Kind.CATCH_UP, 0)) != null;
    if (phase == Phase.FREE && !waiting) {
      boolean intact = last.sourceEpoch != 0 && !last.rolledBack && (acknowledged & ~last.log) == 0;
      expect(!(last.isAvailable() && intact), Violation.SLOT_STAYS_FREE);
    }
  }

  private boolean isSynchronous() {
    return options.contains(SYNCHRONOUS);
  }
}
