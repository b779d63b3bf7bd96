package io.baton.jepsen.supervised;

import java.util.Locale;

/** The values of {@code baton run --containment}. */
public enum ContainmentOption {
  SUBREAPER,
  PID_NAMESPACE;

  /** Returns the option that selects this level. */
  public String option() {
    return "--containment=" + this;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
