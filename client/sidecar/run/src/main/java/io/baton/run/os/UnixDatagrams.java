package io.baton.run.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Sends datagrams to Unix domain sockets, which the JDK does not support. See unix(7). */
public final class UnixDatagrams {
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;

  private UnixDatagrams() {}

  /**
   * Sends one datagram, without blocking.
   *
   * @param name a path, or the name of an abstract socket, which begins with a NUL character
   */
  public static void send(String name, String message) throws IOException {
    byte[] path = name.getBytes(StandardCharsets.UTF_8);
    byte[] to =
        ByteBuffer.allocate(Short.BYTES + path.length)
            .order(ByteOrder.nativeOrder())
            .putShort(AF_UNIX)
            .put(path)
            .array();
    byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
    int socket = Libc.check("socket", Libc.socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    try {
      NativeLong length = new NativeLong(bytes.length);
      Libc.check(
          "sendto", Libc.sendto(socket, bytes, length, MSG_DONTWAIT, to, to.length).intValue());
    } finally {
      Libc.close(socket);
    }
  }
}
