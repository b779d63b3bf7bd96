package io.baton.jepsen.floating;

/** The two floating addresses of a lab. */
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

  String url(int port) {
    return "http://" + (this == IPV6 ? "[" + address + "]" : address) + ":" + port + "/";
  }
}
