package io.baton.simulation;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A part of Baton, or a kind of trouble, that a run either has or lacks. Any features can be
 * combined in one cluster. The comments name the combinations that cannot occur in one group.
 */
public enum Feature {
  /**
   * Groups have random modes and policies, which change. Services become unhealthy, and operators
   * drain members, pause groups and approve failovers.
   */
  MODES,

  /** Every member acquires and releases a few named locks. */
  LOCKS,

  /** Members run scheduled jobs, wall clocks are skewed, and operators release locks. */
  JOBS,

  /** There are many planned handovers, which operators force or abort. */
  HANDOVERS,

  /**
   * Each member has a model database, which is replicated asynchronously or synchronously.
   * Replication requires the mode active-passive, so with {@link #MODES} only the first group is
   * replicated. A replicated group is never re-created, and its members have no twins.
   */
  REPLICATION,

  /** Operators drain zones, and most groups have manual cross-zone failover. */
  ZONES,

  /** Members have crash witnesses, whose reports are delayed, duplicated and lost. */
  WITNESSES,

  /** Coordinators lose their disks and rejoin, and old disks come back. */
  DISK_LOSS,

  /** Some agents lack optional parts of the protocol, and in one run of three all of them do. */
  MINIMAL_AGENTS,

  /**
   * All coordinators lose their disks, and are restored from a backup. The manual requires correct
   * clocks for a restore, so with {@link #JOBS} only the wall clocks of the members are skewed.
   */
  RESTORES,

  /** Coordinators are short of CPU time, and extend their election timeouts. */
  BUSY_COORDINATORS,

  /**
   * Any set of disks is slow or stalls for many TTLs, single links fail in one direction, and
   * connections are dropped silently.
   */
  GRAY_FAILURES,
  /**
   * In groups without replication, members fail when they are promoted or do not ask for the role,
   * and restarts bring good and broken releases.
   */
  BROKEN_MEMBERS,

  /**
   * Some slots of sharded groups cannot be opened, others open slowly, and all members are
   * restarted in turn. Without {@link #MODES} and {@link #REPLICATION}, the last main group is
   * sharded.
   */
  BAD_SLOTS,

  /**
   * There is an extra group, which is never replicated, and the groups have different TTLs. Some
   * agents belong to two or three groups in one session, and leave and rejoin one of them.
   */
  SEVERAL_GROUPS,

  /**
   * Firewalls block the API port between coordinators, holders fail while they reach only a
   * follower that is cut off from the leader, and leaders change again and again.
   */
  BLOCKED_PORTS,

  /** There are five coordinators instead of three, except with {@link #DISK_LOSS}. */
  FIVE_COORDINATORS,

  /**
   * In groups without replication, the work of some members hangs or fails long after every start.
   * The other faults last only a third of the usual time, and these flaws outlast them.
   */
  FAILING_WORK,
  /**
   * Active-passive groups begin with {@code hold-if-peers-agree}, and all members lose the
   * coordinators for many TTLs. With {@link #RESTORES}, restores are more frequent, and can
   * interrupt each other.
   */
  OUTAGES,

  /**
   * Members run their work as a program under the production supervisor of {@code baton run}. That
   * excludes replicated groups, listeners for several slots, and agents that are minimal or have
   * several groups.
   */
  SUPERVISED;

  /** Returns the name on the command line. */
  String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Feature of(String keyword) {
    for (Feature each : values()) {
      if (each.keyword().equals(keyword)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "unknown feature " + keyword + "; choose from " + keywords(Arrays.asList(values())));
  }

  static String keywords(Collection<Feature> features) {
    return features.stream().sorted().map(Feature::keyword).collect(Collectors.joining(","));
  }
}
