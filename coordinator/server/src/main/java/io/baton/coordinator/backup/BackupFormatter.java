package io.baton.coordinator.backup;

import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.policy.HomeZones;
import io.baton.coordinator.state.spec.FailoverPolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes the contents of a backup, and the effects of restoring it, in human-readable lines.
 * Does no I/O.
 */
public final class BackupFormatter {
  private static final int MAX_LISTED_NAMES = 10;
  private static final int LAST_EVENTS = 3;

  private BackupFormatter() {}

  /** Returns a summary of the backup's contents. */
  public static List<String> contents(Backup backup) {
    ClusterState state = backup.state();
    List<String> lines = new ArrayList<>();
    lines.add("Cluster:   " + backup.clusterName() + " (" + state.cluster().id() + ")");
    lines.add(
        "Revision:  " + state.revision() + ", as of " + Instant.ofEpochMilli(backup.atMillis()));
    lines.add("Checksum:  " + backup.checksum());
    lines.add("Groups:    " + summarize(state.groups().keySet()));
    lines.add(
        "Accounts:  "
            + summarize(state.access().accounts().keySet())
            + "; access control is "
            + (state.access().enforced() ? "on" : "off"));
    lines.add("History:   " + backup.history().size() + " events");
    backup.history().stream()
        .skip(Math.max(0, backup.history().size() - LAST_EVENTS))
        .forEach(event ->
            lines.add(
                "           %s %s %s %s"
                    .formatted(
                        Instant.ofEpochMilli(event.atMillis()),
                        event.type(),
                        event.group(),
                        event.member())
                    .stripTrailing()));
    return lines;
  }

  /** Returns a description of what a restore loses and what happens after it. */
  public static List<String> describeRestoreEffects(
      Backup backup, RestoreOptions options, long unixSeconds) {
    ClusterState state = backup.state();
    long leases =
        state.groups().values().stream()
            .flatMap(group -> group.slots().values().stream())
            .filter(slot -> slot.lease() != null)
            .count();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Lost:      all changes after revision "
            + state.revision()
            + ", and all events outside the retained history");
    lines.add(
        "Dropped:   "
            + state.sessions().size()
            + " sessions and "
            + leases
            + " leases; running agents will rejoin");
    lines.add(
        "Epochs:    continue above " + StateRestorer.firstRevision(state.revision(), unixSeconds));
    if (StateRestorer.isClockBehind(unixSeconds, state.revision())) {
      lines.add(
          "Clock:     is behind the time of an earlier restore; correct it, or epochs may repeat");
    }
    if (StateRestorer.skipsLockEpochs(state, unixSeconds * 1_000)) {
      lines.add(
          "Clock:     is behind the backup's lock epochs, so restoring it twice can repeat them;"
              + " check the clock, and take a new backup after this restore");
    } else if (StateRestorer.mayTrailEarlierRestore(state, unixSeconds * 1_000)) {
      lines.add(
          "Locks:     if this backup was already restored with Baton 0.3.0 or older, or with a wrong"
              + " clock, wait until it is 70 minutes old, or lock epochs can decrease");
    }
    if (options.minLockEpoch() != 0) {
      lines.add("Locks:     epochs continue above " + options.minLockEpoch());
    } else if (state.locks().nextEpoch(0) > 1) {
      lines.add(
          "Locks:     if a coordinator's clock was ahead at any time since this backup, epochs"
              + " decrease unless you pass --min-lock-epoch");
    }
    lines.addAll(describeWait(backup, options));
    groups(state, group -> StateRestorer.awaitsClaim(state, group))
        .ifPresent(names ->
            lines.add(
                "Resuming:  "
                    + names
                    + ", paused until their active members resume their leases after"
                    + " lease.max-ttl; run no command, unless baton status names one"));
    groups(
            state,
            group ->
                StateRestorer.needsPause(state, group) && !StateRestorer.awaitsClaim(state, group))
        .ifPresent(names ->
            lines.add(
                "Paused:    "
                    + names
                    + ", whose active members may still be working; once they have stopped,"
                    + " run: baton resume GROUP"));
    groups(
            state,
            group ->
                !StateRestorer.needsPause(state, group)
                    && (group.info().spec().failover().kind() != FailoverPolicy.Kind.AUTOMATIC
                        || HomeZones.applyTo(group)))
        .ifPresent(names ->
            lines.add(
                "Waiting:   "
                    + names
                    + ", in which failover is not automatic; run: baton failover GROUP"));
    groups(state, group -> group.replication() != null && !StateRestorer.awaitsClaim(state, group))
        .ifPresent(names ->
            lines.add(
                "Replicas: "
                    + names
                    + ", whose primaries may have changed since; run: baton failover GROUP"
                    + " --to MEMBER --accept-data-loss"));
    if (state.jobs().size() > 0) {
      lines.add(
          "Jobs:      "
              + state.jobs().size()
              + " run records; runs in progress become interrupted, and runs since the backup may be repeated");
    }
    if (!LevelPolicy.CURRENT.serves(state.cluster().featureLevel())) {
      lines.add("Level:     will be raised to " + LevelPolicy.CURRENT.oldestServed());
    }
    return lines;
  }

  private static List<String> describeWait(Backup backup, RestoreOptions options) {
    ClusterState state = backup.state();
    String full = "none for " + StateRestorer.holdMillis(state) / 1000.0 + " s after startup";
    if (!options.shortensWait()) {
      return List.of("Grants:    " + full);
    }
    long longestMillis =
        state.groups().values().stream().mapToLong(StateRestorer::shortHoldMillis).max().orElse(0);
    return List.of(
        "Grants:    after each group's ttl and lock-delay (at most "
            + longestMillis / 1000.0
            + " s); in new groups, "
            + full,
        "You vouch: all old coordinators are down and stay down, and no group's ttl or lock-delay"
            + " was raised after revision "
            + state.revision());
  }

  private static Optional<String> groups(ClusterState state, Predicate<Group> filter) {
    List<String> names =
        state.groups().values().stream().filter(filter).map(group -> group.info().name()).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(summarize(names));
  }

  private static String summarize(Collection<String> names) {
    return names.isEmpty()
        ? "0"
        : names.stream()
            .limit(MAX_LISTED_NAMES)
            .collect(
                Collectors.joining(
                    ", ", names.size() + " (", names.size() > MAX_LISTED_NAMES ? ", ...)" : ")"));
  }
}
