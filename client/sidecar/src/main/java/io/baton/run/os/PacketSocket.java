package io.baton.run.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A socket that sends Ethernet frames, and receives none. See packet(7). */
public final class PacketSocket implements AutoCloseable {
  private static final short AF_PACKET = 17;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int SOCKADDR_LL_BYTES = 20;
  private static final int ETHER_TYPE_OFFSET = 12;

  private final Descriptor socket;

  /** Opens the socket, which requires {@code CAP_NET_RAW}. */
  public PacketSocket() throws IOException {
    socket = Descriptor.rawSocket(AF_PACKET);
  }

  /** Sends a frame, which begins with its Ethernet header. Does not block. */
  public void send(Link link, byte[] frame) throws IOException {
    byte[] to =
        ByteBuffer.allocate(SOCKADDR_LL_BYTES)
            .order(ByteOrder.nativeOrder())
            .putShort(AF_PACKET)
            .put(frame, ETHER_TYPE_OFFSET, Short.BYTES)
            .putInt(link.index())
            .array();
    NativeLong sent =
        Libc.sendto(
            socket.number(), frame, new NativeLong(frame.length), MSG_DONTWAIT, to, to.length);
    Libc.check("sendto", sent.intValue());
  }

  @Override
  public void close() {
    socket.close();
  }
}
