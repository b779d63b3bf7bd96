package io.baton.cli.command.sidecar;

import io.baton.operator.internal.CommandFailure;
import io.baton.tls.HostPort;
import java.util.Optional;

/** Reads an address to listen on. As in other tools, {@code :PORT} means all interfaces. */
final class ListenAddress {
  private ListenAddress() {}

  static String withHost(String address) {
    return address.startsWith(":") ? "0.0.0.0" + address : address;
  }

  static Optional<HostPort> ofHttpOption(String value) {
    try {
      return value.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(withHost(value)));
    } catch (IllegalArgumentException invalid) {
      throw CommandFailure.usage("--http: " + invalid.getMessage());
    }
  }
}
