package io.baton.coordinator.state.model;

/** A drained zone. All members in the zone are drained, including those that join later. */
public record ZoneDrain(String zone, DrainRecord drain) implements Entity {
  @Override
  public Key key() {
    return keyOf(zone);
  }

  public static Key keyOf(String zone) {
    return new Key(Kind.ZONE_DRAIN, zone, "", 0);
  }
}
