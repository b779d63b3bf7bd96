package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.SessionInfo;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Strips what a mere renewal changes from state entities, for comparisons that ignore it. */
final class ComparableEntities {
  private ComparableEntities() {}

  static List<Entity> withoutRenewalNumbers(Collection<Entity> entities) {
    return entities.stream()
        .filter(each -> !(each instanceof Availability))
        .map(ComparableEntities::withoutRenewalNumber)
        .toList();
  }

  private static Entity withoutRenewalNumber(Entity entity) {
    return entity instanceof SessionInfo session
        ? new SessionInfo(
            session.id(),
            session.agent(),
            0,
            session.superseded(),
            new TreeMap<>(),
            session.account(),
            0)
        : entity;
  }
}
