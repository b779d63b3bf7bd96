package io.baton.run.address;

import io.baton.run.os.Link;
import io.baton.run.os.Netlink;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;

/**
 * Keeps the subnet of a floating IPv4 address reachable from an interface that has no address of
 * its own there. Otherwise there is no such route, because outgoing connections that follow it use
 * the floating address, and break when it moves.
 */
final class SubnetRoute {
  private SubnetRoute() {}

  /** Adds or removes the route. The floating address must be on the interface. */
  static void update(Netlink netlink, Link link, FloatingAddress floating) throws IOException {
    int length = floating.prefixLength();
    if (length == floating.assignedPrefixLength()) {
      return;
    }
    byte[] subnet =
        ByteBuffer.allocate(Integer.BYTES).putInt(subnet(floating.address(), length)).array();
    if (hasOwnAddress(link, floating)) {
      netlink.removeRoute(link, subnet, length, floating.address());
    } else {
      netlink.addRoute(link, subnet, length, floating.address());
    }
  }

  private static boolean hasOwnAddress(Link link, FloatingAddress floating) throws IOException {
    NetworkInterface device = NetworkInterface.getByIndex(link.index());
    return device != null
        && device.getInterfaceAddresses().stream()
            .filter(own -> own.getAddress() instanceof Inet4Address)
            .anyMatch(own -> covers(own.getAddress(), own.getNetworkPrefixLength(), floating));
  }

  private static boolean covers(InetAddress own, int length, FloatingAddress floating) {
    return length > 0
        && length <= floating.prefixLength()
        && subnet(own, length) == subnet(floating.address(), length);
  }

  private static int subnet(InetAddress address, int length) {
    return ByteBuffer.wrap(address.getAddress()).getInt() & (-1 << (Integer.SIZE - length));
  }
}
