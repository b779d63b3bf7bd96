package io.baton.run.address;

import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IP address that the active member holds, and the network interface on which it does so. */
public record FloatingAddress(InetAddress address, int prefixLength, String device) {
  private static final Pattern CIDR = Pattern.compile("([0-9a-fA-F:.]+)/([0-9]{1,3})");

  /** Some programs read such an octet as octal, and others as decimal. */
  private static final Pattern LEADING_ZERO = Pattern.compile("\\b0[0-9]+\\.|\\.0[0-9]");

  /**
   * Parses the values of {@code --ip} and {@code --dev}. No name is resolved.
   *
   * @throws IllegalArgumentException if either value is invalid
   */
  public static FloatingAddress parse(String cidr, String device) {
    if (!device.matches("[!-~&&[^/:]]{1,15}")) {
      throw new IllegalArgumentException(
          "--dev: '" + device + "' is not the name of a network interface, such as eth0");
    }
    Matcher parts = CIDR.matcher(cidr);
    InetAddress address =
        parts.matches() ? NetUtil.createInetAddressFromIpAddressString(parts.group(1)) : null;
    if (address == null || LEADING_ZERO.matcher(cidr).find()) {
      throw invalid(cidr, "is not ADDRESS/PREFIX, such as 192.0.2.10/24 or 2001:db8::10/64");
    }
    int prefixLength = Integer.parseInt(parts.group(2));
    int bits = address.getAddress().length * Byte.SIZE;
    if (prefixLength < 1 || prefixLength > bits) {
      throw invalid(cidr, "needs a prefix length from 1 to " + bits);
    }
    FloatingAddress parsed = new FloatingAddress(address, prefixLength, device);
    if (address.isAnyLocalAddress()
        || address.isLoopbackAddress()
        || address.isMulticastAddress()
        || parsed.isNetworkOrBroadcast()) {
      throw invalid(cidr, "is not an address at which other machines can reach one host");
    }
    return parsed;
  }

  private static IllegalArgumentException invalid(String cidr, String problem) {
    return new IllegalArgumentException("--ip: '" + cidr + "' " + problem);
  }

  private boolean isNetworkOrBroadcast() {
    if (isIpv6() || prefixLength >= Integer.SIZE - 1) {
      return false;
    }
    int hostMask = -1 >>> prefixLength;
    int host = ByteBuffer.wrap(address.getAddress()).getInt() & hostMask;
    return host == 0 || host == hostMask;
  }

  boolean isIpv6() {
    return address instanceof Inet6Address;
  }

  /**
   * Returns the prefix length with which the address is added. With a shorter one, an IPv4 address
   * could become the primary address of its subnet, and the kernel would remove the machine's own
   * addresses together with it.
   */
  int assignedPrefixLength() {
    return isIpv6() ? prefixLength : Integer.SIZE;
  }

  /** Returns the address in the form ADDRESS/PREFIX. */
  public String cidr() {
    return NetUtil.toAddressString(address) + "/" + prefixLength;
  }

  @Override
  public String toString() {
    return cidr() + " on " + device;
  }
}
