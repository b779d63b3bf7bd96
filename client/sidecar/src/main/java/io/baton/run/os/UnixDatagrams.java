package io.baton.run.os;

import com.sun.jna.Memory;
import com.sun.jna.Native;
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
  private static final int SOL_SOCKET = 1;
  private static final int SCM_CREDENTIALS = 2;

  private UnixDatagrams() {}

  /**
   * Sends one datagram, without blocking.
   *
   * @param name a path, or the name of an abstract socket, which begins with a NUL character
   */
  public static void send(String name, String message) throws IOException {
    byte[] to = address(name);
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

  /**
   * Like {@link #send}, but the receiver sees another of root's processes as the sender. This needs
   * {@code CAP_SYS_ADMIN}.
   */
  public static void sendAsRoot(int pid, String name, String message) throws IOException {
    byte[] to = address(name);
    byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
    // Each field of a struct msghdr and of a struct iovec is aligned like a pointer.
    long word = Native.POINTER_SIZE;
    long controlBytes = word + 5 * Integer.BYTES;
    int socket = Libc.check("socket", Libc.socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    try (Memory header = new Memory(7 * word);
        Memory vector = new Memory(2 * word);
        Memory control = new Memory(controlBytes);
        Memory data = new Memory((long) to.length + bytes.length)) {
      data.write(0, to, 0, to.length);
      data.write(to.length, bytes, 0, bytes.length);
      vector.setPointer(0, data.share(to.length));
      vector.setNativeLong(word, new NativeLong(bytes.length));
      control.setNativeLong(0, new NativeLong(controlBytes));
      control.write(word, new int[] {SOL_SOCKET, SCM_CREDENTIALS, pid, 0, 0}, 0, 5);
      header.clear();
      header.setPointer(0, data);
      header.setInt(word, to.length);
      header.setPointer(2 * word, vector);
      header.setNativeLong(3 * word, new NativeLong(1));
      header.setPointer(4 * word, control);
      header.setNativeLong(5 * word, new NativeLong(controlBytes));
      Libc.check("sendmsg", Libc.sendmsg(socket, header, MSG_DONTWAIT).intValue());
    } finally {
      Libc.close(socket);
    }
  }

  static byte[] address(String name) {
    byte[] path = name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(Short.BYTES + path.length)
        .order(ByteOrder.nativeOrder())
        .putShort(AF_UNIX)
        .put(path)
        .array();
  }
}
