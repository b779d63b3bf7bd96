package io.baton.health;

import io.baton.proto.v1.AbsentName;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The drained names of one kind that are worth showing. Those that have long been absent are in
 * neither list.
 */
public record DrainedNames(List<String> present, List<String> recentlyAbsent) {

  public static DrainedNames hosts(GetStatusResponse status) {
    return of(status.getDrainedHostsList(), status.getAbsentHostsList());
  }

  public static DrainedNames zones(GetStatusResponse status) {
    return of(status.getDrainedZonesList(), status.getAbsentZonesList());
  }

  /** Returns the members of a group that are drained individually. */
  public static DrainedNames members(Group group) {
    return of(group.getDrainedList(), group.getAbsentDrainedList());
  }

  private static DrainedNames of(List<String> drained, List<AbsentName> absent) {
    if (absent.isEmpty()) {
      return new DrainedNames(drained, List.of());
    }
    Set<String> names = absent.stream().map(AbsentName::getName).collect(Collectors.toSet());
    return new DrainedNames(
        drained.stream().filter(name -> !names.contains(name)).toList(),
        absent.stream().filter(each -> !each.getLongAbsent()).map(AbsentName::getName).toList());
  }
}
