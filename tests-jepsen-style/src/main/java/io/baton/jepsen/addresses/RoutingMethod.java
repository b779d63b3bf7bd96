package io.baton.jepsen.addresses;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** How clients are led to whoever is active. */
public enum RoutingMethod {
  POLLED("HAProxy asks the members"),
  PUSHED("HAProxy is told"),
  PROXY("baton proxy");

  private final String title;

  RoutingMethod(String title) {
    this.title = title;
  }

  @Override
  public String toString() {
    return title;
  }

  /** Why it can't be tried here; empty: it can. */
  public Optional<String> obstacle() {
    boolean there =
        this == PROXY
            || Stream.of("/usr/sbin/haproxy", "/usr/local/sbin/haproxy", "/usr/bin/haproxy")
                .anyMatch(path -> Files.isExecutable(Path.of(path)));
    return there ? Optional.empty() : Optional.of("there is no HAProxy here: apt install haproxy");
  }
}
