package io.baton.jepsen.addresses;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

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

  /** Returns the reason why this method cannot be tested on this machine, or empty if it can. */
  public Optional<String> skipReason() {
    boolean available =
        this == PROXY
            || Stream.of("/usr/sbin/haproxy", "/usr/local/sbin/haproxy", "/usr/bin/haproxy")
                .anyMatch(path -> Files.isExecutable(Path.of(path)));
    return available
        ? Optional.empty()
        : Optional.of("HAProxy is not installed: apt install haproxy");
  }
}
