package io.baton.operator.internal;

import io.baton.tls.CoordinatorAddresses;
import io.baton.tls.HostPort;
import java.util.List;

/** Parses the addresses of coordinators, and reports invalid ones as usage errors. */
public final class Endpoint {
  private Endpoint() {}

  /**
   * Parses the value of {@code -e} or {@code BATON_ENDPOINTS}, by the same rules as the agent.
   *
   * @throws CommandFailure if the list is empty, or an address is invalid
   */
  public static List<HostPort> parseList(String text) {
    if (text.replace(',', ' ').isBlank()) {
      throw CommandFailure.usage(
          "no endpoint given: use -e HOST:PORT[,HOST:PORT...] or BATON_ENDPOINTS");
    }
    try {
      return CoordinatorAddresses.parse(List.of(text)).stream().map(HostPort::parse).toList();
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Parses a single address.
   *
   * @throws CommandFailure if the text is not exactly one valid address
   */
  public static HostPort parse(String text) {
    List<HostPort> all = parseList(text);
    if (all.size() != 1) {
      throw CommandFailure.usage("expected a single address, but got '" + text + "'");
    }
    return all.get(0);
  }
}
