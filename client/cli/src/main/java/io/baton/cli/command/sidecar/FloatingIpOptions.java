package io.baton.cli.command.sidecar;

import io.baton.run.address.FloatingAddress;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code baton run} for floating IP addresses. */
final class FloatingIpOptions {
  @Option(
      names = "--ip",
      paramLabel = "ADDRESS/PREFIX",
      description =
          "An IPv4 or IPv6 address to hold while active. The kernel removes it before the lease"
              + " ends. Needs --dev, CAP_NET_ADMIN and CAP_NET_RAW. May be repeated.")
  List<String> addresses = new ArrayList<>();

  @Option(
      names = "--dev",
      paramLabel = "INTERFACE",
      description = "The network interface for --ip.")
  String device = "";

  /** Returns the addresses, or throws an {@link IllegalArgumentException}. */
  List<FloatingAddress> parse() {
    if (addresses.isEmpty() != device.isEmpty()) {
      throw new IllegalArgumentException("--ip and --dev must be used together");
    }
    List<FloatingAddress> parsed =
        addresses.stream().map(each -> FloatingAddress.parse(each, device)).toList();
    if (parsed.stream().map(FloatingAddress::address).distinct().count() < parsed.size()) {
      throw new IllegalArgumentException("--ip: an address is given twice");
    }
    return parsed;
  }
}
