package io.baton.health.problem;

import java.util.Locale;

/** The part of a cluster that a problem concerns, in the order of {@code baton doctor}'s report. */
public enum Area {
  ENDPOINTS,
  CREDENTIALS,
  CERTIFICATES,
  PORTS,
  COORDINATORS,
  VERSIONS,
  SETTINGS,
  CLOCKS,
  DISKS,
  ROUND_TRIPS,
  GROUPS;

  /** Returns the name under which {@code baton doctor} reports the area. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
