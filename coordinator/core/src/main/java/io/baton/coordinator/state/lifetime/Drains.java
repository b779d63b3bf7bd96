package io.baton.coordinator.state.lifetime;

import io.baton.coordinator.state.ClusterEvent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.Lifetime;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the drains of members, hosts and zones in one way, and creates their events.
 *
 * <p>A drain without a duration does not lapse, because a machine in repair must return drained. At
 * the limit, only a name that has long been absent makes room.
 */
public final class Drains {
  private Drains() {}

  /** Returns the drains that share one limit: of hosts, of zones, or of one group's members. */
  public static Map<Name, DrainRecord> of(ClusterState state, Name.Type type, String group) {
    Map<Name, DrainRecord> drains = new LinkedHashMap<>();
    switch (type) {
      case HOST ->
          state.hostDrains().forEach((host, each) -> drains.put(Name.host(host), each.drain()));
      case ZONE ->
          state.zoneDrains().forEach((zone, each) -> drains.put(Name.zone(zone), each.drain()));
      case MEMBER ->
          state
              .requireGroup(group)
              .info()
              .operating()
              .drained()
              .forEach((id, drain) -> drains.put(Name.member(group, id), drain));
      case JOB -> {}
    }
    return drains;
  }

  /** Returns the drain of exactly this name, or null if there is none. */
  public static @Nullable DrainRecord find(ClusterState state, Name name) {
    return switch (name.type()) {
      case HOST ->
          Optional.ofNullable(state.hostDrains().get(name.name()))
              .map(HostDrain::drain)
              .orElse(null);
      case ZONE ->
          Optional.ofNullable(state.zoneDrains().get(name.name()))
              .map(ZoneDrain::drain)
              .orElse(null);
      case MEMBER -> state.requireGroup(name.group()).info().operating().drained().get(name.name());
      case JOB -> null;
    };
  }

  /** Returns the drained names of one limit that no present member has. */
  public static List<Name> absent(ClusterState state, Name.Type type, String group) {
    Set<Name> absent = of(state, type, group).keySet();
    if (type == Name.Type.MEMBER) {
      absent.removeIf(name -> state.requireGroup(group).member(name.name()) != null);
    } else if (!absent.isEmpty()) {
      state.groups().values().stream()
          .flatMap(each -> each.members().values().stream())
          .map(Member::site)
          .map(site -> type == Name.Type.HOST ? Name.host(site.host()) : Name.zone(site.zone()))
          .forEach(absent::remove);
    }
    return List.copyOf(absent);
  }

  public static boolean isLongAbsent(ClusterState state, Name name) {
    return state.lifetimes().absentHours(name) >= StateLimits.LONG_ABSENCE_HOURS;
  }

  /** Returns the drained names of one limit that have long been absent, the longest first. */
  public static List<Name> longAbsent(ClusterState state, Name.Type type, String group) {
    Map<Name, DrainRecord> drains = of(state, type, group);
    return state.lifetimes().absences(group).stream()
        .filter(each ->
            state.lifetimes().clock().hours() - each.sinceHour() >= StateLimits.LONG_ABSENCE_HOURS
                && drains.containsKey(each.name()))
        .sorted(Comparator.comparingInt(Lifetime.Absence::sinceHour))
        .map(Lifetime.Absence::name)
        .toList();
  }

  /** Returns the key of the delay that ends a drain, if the drain has a duration. */
  public static Entity.Key delayKey(Name name, DrainRecord drain) {
    return PendingDelay.keyOf(name.group(), PendingDelay.Kind.DRAIN, drain.revision());
  }

  /** Returns the event that ends the drain to which a delay belongs. */
  public static Optional<Event> expiry(ClusterState state, PendingDelay delay) {
    return (delay.group().isEmpty()
            ? Stream.of(Name.Type.HOST, Name.Type.ZONE)
            : Stream.of(Name.Type.MEMBER))
        .flatMap(type -> of(state, type, delay.group()).entrySet().stream())
        .filter(each -> each.getValue().revision() == delay.number())
        .findFirst()
        .map(each -> end(each.getKey(), DrainEnd.EXPIRED));
  }

  /** Returns the event that drains a name for a duration, or for 0 without an end. */
  public static Event begin(Name name, long millis, int parallel) {
    return switch (name.type()) {
      case HOST -> new ClusterEvent.HostDrained(name.name(), millis, parallel);
      case ZONE -> new ClusterEvent.ZoneDrained(name.name(), millis, parallel);
      case MEMBER -> new MemberEvent.MemberDrained(name.group(), name.name(), millis);
      case JOB -> throw new IllegalArgumentException("a job cannot be drained: " + name);
    };
  }

  /** Returns the event that ends the drain of a name. */
  public static Event end(Name name, DrainEnd why) {
    return switch (name.type()) {
      case HOST -> new ClusterEvent.HostUndrained(name.name(), why);
      case ZONE -> new ClusterEvent.ZoneUndrained(name.name(), why);
      case MEMBER -> new MemberEvent.MemberUndrained(name.group(), name.name(), why);
      case JOB -> throw new IllegalArgumentException("a job cannot be drained: " + name);
    };
  }
}
