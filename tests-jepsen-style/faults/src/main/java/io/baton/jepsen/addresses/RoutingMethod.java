package io.baton.jepsen.addresses;

/** The ways of routing clients to the active member. */
public enum RoutingMethod {
  POLLED("HAProxy with health checks"),
  PUSHED("HAProxy with baton lb haproxy"),
  PROXY("baton proxy");

  private final String title;

  RoutingMethod(String title) {
    this.title = title;
  }

  @Override
  public String toString() {
    return title;
  }
}
