package io.baton.run.address;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Builds the Ethernet frames that make the neighbors update their caches for an address. */
final class AnnouncementFrames {
  private static final int ETHERNET_BYTES = 14;
  private static final int ARP_BYTES = 28;
  private static final int IPV6_BYTES = 40;
  private static final int IPV6_ADDRESS_BYTES = 16;
  private static final short ADVERTISEMENT_BYTES = 32;
  private static final byte ICMPV6 = 58;
  private static final int ROUTER_FLAG = 1 << 31;
  private static final int OVERRIDE_FLAG = 1 << 29;

  private AnnouncementFrames() {}

  /** Returns an ARP announcement (RFC 5227, section 2.3). */
  static byte[] gratuitousArp(InetAddress address, String mac) {
    return ByteBuffer.allocate(ETHERNET_BYTES + ARP_BYTES)
        .put(hex("ffffffffffff" + mac + "0806")) // broadcast, ARP
        .put(hex("0001" + "0800" + "06" + "04" + "0001")) // Ethernet, IPv4, their lengths, request
        .put(hex(mac))
        .put(address.getAddress())
        .put(hex("000000000000"))
        .put(address.getAddress())
        .array();
  }

  /**
   * Returns an unsolicited neighbor advertisement (RFC 4861, section 7.2.6).
   *
   * @param router whether this machine forwards packets. If not, neighbors drop their default
   *     routes through the address
   */
  static byte[] neighborAdvertisement(InetAddress address, String mac, boolean router) {
    ByteBuffer frame = ByteBuffer.allocate(ETHERNET_BYTES + IPV6_BYTES + ADVERTISEMENT_BYTES);
    frame
        .put(hex("333300000001" + mac + "86dd")) // all nodes, IPv6
        .put(hex("60000000")) // version 6
        .putShort(ADVERTISEMENT_BYTES)
        .put(ICMPV6)
        .put(hex("ff")) // the required hop limit
        .put(address.getAddress())
        .put(hex("ff020000000000000000000000000001")) // all nodes
        .put(hex("88000000")) // neighbor advertisement, with an empty checksum
        .putInt(OVERRIDE_FLAG | (router ? ROUTER_FLAG : 0))
        .put(address.getAddress())
        .put(hex("0201" + mac)); // the target's link-layer address
    frame.putShort(ETHERNET_BYTES + IPV6_BYTES + Short.BYTES, checksum(frame));
    return frame.array();
  }

  /** The checksum covers the length, the protocol, both addresses and the message. */
  private static short checksum(ByteBuffer frame) {
    int sum = ADVERTISEMENT_BYTES + ICMPV6;
    for (int at = ETHERNET_BYTES + IPV6_BYTES - 2 * IPV6_ADDRESS_BYTES;
        at < frame.limit();
        at += Short.BYTES) {
      sum += Short.toUnsignedInt(frame.getShort(at));
      sum = (sum & 0xffff) + (sum >>> Short.SIZE);
    }
    return (short) ~sum;
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
