package io.baton.run.os;

import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A non-blocking Unix stream socket. The JDK's sockets do not report the peer's PID, and Netty's
 * native transport needs a directory from which it can execute code.
 */
public record UnixSocket(Descriptor descriptor) {
  /** The longest path that fits into a socket address. */
  public static final int MAX_PATH_BYTES = 107;

  private static final short AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int SOCK_NONBLOCK_AND_CLOEXEC = 0x800 | 0x80000;
  private static final int SOL_SOCKET = 1;
  private static final int SO_ERROR = 4;
  private static final int SO_PEERCRED = Platform.isPPC() ? 21 : 17;
  private static final int MSG_NOSIGNAL = 0x4000;
  private static final int ECONNRESET = 104;
  private static final int ECONNREFUSED = 111;
  private static final int BACKLOG = 4_096;
  private static final int MAX_WRITE_BYTES = 65_536;

  /**
   * The process that has connected, as this process's namespaces see it.
   *
   * @param pid 0 if the process is outside this PID namespace
   */
  public record Peer(int pid, int uid) {}

  /** Creates the socket's file, which must not exist, and listens on it. */
  public static UnixSocket listen(Path path) throws IOException {
    UnixSocket socket = open();
    try {
      byte[] address = address(path);
      Libc.check("bind", Libc.bind(socket.number(), address, address.length));
      Libc.check("listen", Libc.listen(socket.number(), BACKLOG));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Returns whether the file exists, and no process listens on it. */
  public static boolean refusesConnections(Path path) throws IOException {
    UnixSocket socket = open();
    try {
      byte[] address = address(path);
      return Libc.connect(socket.number(), address, address.length) < 0
          && Libc.errno() == ECONNREFUSED;
    } finally {
      socket.close();
    }
  }

  /** Returns whether the path is short enough for a socket. */
  public static boolean fits(Path path) {
    return NativeText.encode(path.toString()).length <= MAX_PATH_BYTES;
  }

  private static UnixSocket open() throws IOException {
    int type = SOCK_STREAM | SOCK_NONBLOCK_AND_CLOEXEC;
    return new UnixSocket(new Descriptor(Libc.check("socket", Libc.socket(AF_UNIX, type, 0))));
  }

  private static byte[] address(Path path) {
    byte[] name = NativeText.encode(path.toString());
    ByteBuffer address = ByteBuffer.allocate(Short.BYTES + name.length + 1);
    return address.order(ByteOrder.nativeOrder()).putShort(AF_UNIX).put(name).array();
  }

  /** Returns the next connection, or empty if none is waiting. */
  public Optional<UnixSocket> accept() throws IOException {
    int accepted = Libc.accept4(number(), null, null, SOCK_NONBLOCK_AND_CLOEXEC);
    return accepted < 0 && wouldBlock()
        ? Optional.empty()
        : Optional.of(new UnixSocket(new Descriptor(Libc.check("accept", accepted))));
  }

  /** Returns the credentials that the peer had when it connected. */
  public Peer peer() throws IOException {
    int[] credentials = new int[3];
    Libc.check("getsockopt", option(SO_PEERCRED, credentials));
    return new Peer(credentials[0], credentials[1]);
  }

  /** Returns whether the peer has closed the connection without reading all that was sent. */
  public boolean wasReset() {
    int[] error = new int[1];
    return option(SO_ERROR, error) == 0 && error[0] == ECONNRESET;
  }

  private int option(int name, int[] value) {
    int[] length = {value.length * Integer.BYTES};
    return Libc.getsockopt(number(), SOL_SOCKET, name, value, length);
  }

  /** Reads what has arrived. Returns the number of bytes, or -1 at the end of the input. */
  public int read(byte[] buffer) throws IOException {
    int count = Libc.read(number(), buffer, new NativeLong(buffer.length)).intValue();
    if (count < 0) {
      return wouldBlock() ? 0 : Libc.check("read", count);
    }
    return count == 0 ? -1 : count;
  }

  /** Writes from an offset as much as the kernel accepts, and returns the number of bytes. */
  public int write(byte[] bytes, int offset) throws IOException {
    int end = Math.min(bytes.length, offset + MAX_WRITE_BYTES);
    byte[] part = Arrays.copyOfRange(bytes, offset, end);
    int count = Libc.send(number(), part, new NativeLong(part.length), MSG_NOSIGNAL).intValue();
    return count < 0 && wouldBlock() ? 0 : Libc.check("send", count);
  }

  private static boolean wouldBlock() {
    return Libc.errno() == Libc.EAGAIN || Libc.errno() == Libc.EINTR;
  }

  private int number() {
    return descriptor.number();
  }

  /** Closes the socket. Must be called once only. */
  public void close() {
    descriptor.close();
  }
}
