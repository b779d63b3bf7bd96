package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.model.Member;

/** Over what a group's actives are spread, where there is a choice. */
public enum SpreadPolicy {
  /** Nothing: each member counts for itself. */
  NONE,
  /** Hosts. */
  HOST,
  /** Zones. */
  ZONE;

  /** What the group's {@link GroupSetting#SPREAD} says; its numbers are the wire's. */
  public static SpreadPolicy of(GroupSpec spec) {
    return values()[(int) spec.setting(GroupSetting.SPREAD) - 1];
  }

  /** What members have in common that are not spread; empty: nothing. */
  public String placeOf(Member member) {
    return switch (this) {
      case NONE -> "";
      case HOST -> member.site().host();
      case ZONE -> member.site().zone();
    };
  }
}
