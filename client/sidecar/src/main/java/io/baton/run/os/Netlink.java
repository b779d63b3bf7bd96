package io.baton.run.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Reads network interfaces, and changes their addresses and routes. See rtnetlink(7) for the
 * messages. The kernel executes a request within the system call that sends it. Not thread-safe.
 *
 * <p>A child process such as {@code ip} could be frozen before its system call, and would not
 * inherit the timer that bounds the step. The supervisor makes the calls, because a guard in a user
 * namespace has no rights on the host's network.
 */
public final class Netlink implements AutoCloseable {
  private static final int AF_NETLINK = 16;
  private static final byte AF_INET = 2;
  private static final byte AF_INET6 = 10;

  private static final int NLMSG_ERROR = 2;
  private static final int RTM_GETLINK = 18;
  private static final int RTM_NEWADDR = 20;
  private static final int RTM_DELADDR = 21;
  private static final int RTM_NEWROUTE = 24;
  private static final int RTM_DELROUTE = 25;
  private static final int NLM_F_REQUEST = 0x1;
  private static final int NLM_F_ACK = 0x4;
  private static final int NLM_F_REPLACE = 0x100;
  private static final int NLM_F_CREATE = 0x400;
  private static final int NLM_F_APPEND = 0x800;

  private static final int IFLA_ADDRESS = 1;
  private static final int IFLA_IFNAME = 3;
  private static final int IFF_RUNNING = 0x40;
  private static final int ARPHRD_ETHER = 1;

  private static final int IFA_ADDRESS = 1;
  private static final int IFA_LOCAL = 2;
  private static final int IFA_CACHEINFO = 6;
  private static final int IFA_FLAGS = 8;
  private static final int IFA_F_NODAD = 0x2;
  private static final int IFA_F_NOPREFIXROUTE = 0x200;

  private static final int RTA_DST = 1;
  private static final int RTA_OIF = 4;
  private static final int RTA_PRIORITY = 6;
  private static final int RTA_PREFSRC = 7;
  private static final byte RT_TABLE_MAIN = (byte) 254;
  private static final byte RTPROT_KERNEL = 2;
  private static final byte RT_SCOPE_LINK = (byte) 253;
  private static final byte RTN_UNICAST = 1;

  /** Above the metrics that network managers assign, so that the machine's own routes win. */
  private static final int ROUTE_METRIC = 1_000_000;

  private static final int ESRCH = 3;
  private static final int EEXIST = 17;
  private static final int ENODEV = 19;
  private static final int EADDRNOTAVAIL = 99;

  private static final int NLMSGHDR_BYTES = 16;
  private static final int IFINFOMSG_BYTES = 16;
  private static final int RTATTR_BYTES = 4;
  private static final int MAX_REQUEST_BYTES = 256;

  private final byte[] received = new byte[16 << 10];
  private final Descriptor socket;

  public Netlink() throws IOException {
    socket = Descriptor.rawSocket(AF_NETLINK);
  }

  /** Returns the interface with this name, or empty if there is none. */
  public Optional<Link> findLink(String name) throws IOException {
    ByteBuffer request = header(RTM_GETLINK, 0).put(new byte[IFINFOMSG_BYTES]);
    putAttribute(request, IFLA_IFNAME, (name + '\0').getBytes(UTF_8));
    ByteBuffer response = exchange(request);
    if (errno(response) == ENODEV) {
      return Optional.empty();
    }
    check("cannot read the interface " + name, errno(response));
    response.position(NLMSGHDR_BYTES + Short.BYTES);
    boolean ethernet = response.getShort() == ARPHRD_ETHER;
    int index = response.getInt();
    boolean up = (response.getInt() & IFF_RUNNING) != 0;
    return Optional.of(new Link(name, index, up, ethernet ? mac(response) : ""));
  }

  private String mac(ByteBuffer response) {
    for (int at = NLMSGHDR_BYTES + IFINFOMSG_BYTES; at + RTATTR_BYTES <= response.limit(); ) {
      int length = Short.toUnsignedInt(response.getShort(at));
      if (response.getShort(at + Short.BYTES) == IFLA_ADDRESS) {
        return HexFormat.of().formatHex(received, at + RTATTR_BYTES, at + length);
      }
      at += aligned(length);
    }
    return "";
  }

  /**
   * Adds an address that the kernel removes after its lifetime, or restarts that lifetime.
   *
   * <p>An IPv6 address is usable at once, without duplicate address detection. It is marked as
   * deprecated, so that outgoing connections do not choose it. It gets no prefix route, because the
   * machine's own route for that prefix would expire with it.
   */
  public void setAddress(Link link, InetAddress address, int prefixLength, int lifetimeSeconds)
      throws IOException {
    boolean ipv6 = address instanceof Inet6Address;
    ByteBuffer request = header(RTM_NEWADDR, NLM_F_ACK | NLM_F_CREATE | NLM_F_REPLACE);
    putAddress(request, link, address, prefixLength);
    int preferredSeconds = ipv6 ? 0 : lifetimeSeconds;
    putAttribute(request, IFA_CACHEINFO, integers(preferredSeconds, lifetimeSeconds, 0, 0));
    if (ipv6) {
      putAttribute(request, IFA_FLAGS, integers(IFA_F_NODAD | IFA_F_NOPREFIXROUTE));
    }
    check("cannot add an address", errno(exchange(request)));
  }

  /**
   * Removes an address, unless it is already gone. Requires {@code CAP_NET_ADMIN} in either case.
   */
  public void removeAddress(Link link, InetAddress address, int prefixLength) throws IOException {
    ByteBuffer request = header(RTM_DELADDR, NLM_F_ACK);
    putAddress(request, link, address, prefixLength);
    int errno = errno(exchange(request));
    if (errno != EADDRNOTAVAIL && errno != ENODEV) {
      check("cannot remove an address", errno);
    }
  }

  /**
   * Adds a route to an IPv4 subnet, unless it exists. The kernel deletes the route together with
   * its source address.
   */
  public void addRoute(Link link, byte[] subnet, int prefixLength, InetAddress source)
      throws IOException {
    ByteBuffer request = header(RTM_NEWROUTE, NLM_F_ACK | NLM_F_CREATE | NLM_F_APPEND);
    putRoute(request, link, subnet, prefixLength, source);
    int errno = errno(exchange(request));
    check("cannot add a route", errno == EEXIST ? 0 : errno);
  }

  /** Removes what {@link #addRoute} has added, unless it is already gone. */
  public void removeRoute(Link link, byte[] subnet, int prefixLength, InetAddress source)
      throws IOException {
    ByteBuffer request = header(RTM_DELROUTE, NLM_F_ACK);
    putRoute(request, link, subnet, prefixLength, source);
    int errno = errno(exchange(request));
    check("cannot remove a route", errno == ESRCH ? 0 : errno);
  }

  /**
   * Describes the route as the kernel's own prefix route, because network managers delete other
   * routes that they do not know.
   */
  private static void putRoute(
      ByteBuffer request, Link link, byte[] subnet, int prefixLength, InetAddress source) {
    request.put(AF_INET).put((byte) prefixLength).putShort((short) 0); // any source and TOS
    request.put(RT_TABLE_MAIN).put(RTPROT_KERNEL).put(RT_SCOPE_LINK).put(RTN_UNICAST).putInt(0);
    putAttribute(request, RTA_DST, subnet);
    putAttribute(request, RTA_OIF, integers(link.index()));
    putAttribute(request, RTA_PRIORITY, integers(ROUTE_METRIC));
    putAttribute(request, RTA_PREFSRC, source.getAddress());
  }

  private static byte[] integers(int... values) {
    byte[] bytes = new byte[values.length * Integer.BYTES];
    ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).asIntBuffer().put(values);
    return bytes;
  }

  private static ByteBuffer header(int type, int flags) {
    return ByteBuffer.allocate(MAX_REQUEST_BYTES)
        .order(ByteOrder.nativeOrder())
        .position(Integer.BYTES)
        .putShort((short) type)
        .putShort((short) (NLM_F_REQUEST | flags))
        .position(NLMSGHDR_BYTES);
  }

  private static void putAddress(
      ByteBuffer request, Link link, InetAddress address, int prefixLength) {
    request.put(address instanceof Inet6Address ? AF_INET6 : AF_INET).put((byte) prefixLength);
    request.putShort((short) 0); // no flags, global scope
    request.putInt(link.index());
    putAttribute(request, IFA_LOCAL, address.getAddress());
    // Without this attribute, a removal would match the address with any prefix length.
    putAttribute(request, IFA_ADDRESS, address.getAddress());
  }

  private static void putAttribute(ByteBuffer request, int type, byte[] value) {
    request.putShort((short) (RTATTR_BYTES + value.length)).putShort((short) type).put(value);
    request.position(aligned(request.position()));
  }

  private static int aligned(int length) {
    return (length + 3) & ~3;
  }

  private ByteBuffer exchange(ByteBuffer request) throws IOException {
    byte[] bytes = new byte[request.position()];
    request.putInt(0, bytes.length).get(0, bytes);
    socket.write(bytes, bytes.length);
    return ByteBuffer.wrap(received, 0, socket.read(received)).order(ByteOrder.nativeOrder());
  }

  private static int errno(ByteBuffer response) {
    return response.getShort(Integer.BYTES) == NLMSG_ERROR ? -response.getInt(NLMSGHDR_BYTES) : 0;
  }

  private static void check(String failure, int errno) throws IOException {
    if (errno != 0) {
      throw new IOException(failure + ": " + Libc.strerror(errno));
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
