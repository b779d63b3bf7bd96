package io.baton.jepsen.floating;

import io.baton.jepsen.machine.Machine;

/** The two floating addresses of a {@link ProbedNetwork}. */
enum AddressFamily {
  IPV4("10.77.200.1", 16),
  IPV6("fd77::200", 64);

  private final String address;
  private final int prefixLength;

  AddressFamily(String address, int prefixLength) {
    this.address = address;
    this.prefixLength = prefixLength;
  }

  String address() {
    return address;
  }

  String withPrefix() {
    return address + "/" + prefixLength;
  }

  /** Configures the address permanently. */
  void addTo(Machine machine) {
    machine.run("ip address add dev eth0 " + withPrefix() + (this == IPV6 ? " nodad" : ""));
  }

  void removeFrom(Machine machine) {
    machine.run("ip address flush dev eth0 to " + address);
  }

  /** Returns the kernel's description of the address, or an empty string if it is absent. */
  String showOn(Machine machine) {
    return machine.run("ip -oneline address show to " + address);
  }

  String url(int port) {
    return "http://" + (this == IPV6 ? "[" + address + "]" : address) + ":" + port + "/";
  }
}
