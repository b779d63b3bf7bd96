package io.baton.run.os;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** A Unix datagram socket that tells who has sent each message. See unix(7). */
public final class DatagramReceiver {
  private static final int AF_UNIX = 1;
  private static final int SOCK_DGRAM_AND_CLOEXEC = 2 | 0x80000;
  private static final int SOL_SOCKET = 1;
  private static final int SO_PASSCRED = Platform.isPPC() ? 20 : 16;
  private static final int SHUT_RDWR = 2;
  private static final int MAX_BYTES = 4_096;

  /** A datagram, of which at most 4 KiB are kept. */
  public record Message(String text, int pid, int uid) {
    /** Returns whether the sender may signal this process anyway, or is one of its descendants. */
    public boolean isFromTrustedSender() {
      return uid == 0 || uid == Libc.geteuid() || Descendants.isDescendant(pid);
    }
  }

  private final int socket;

  /** Creates the socket's file, to which every user can send. */
  public DatagramReceiver(Path path) throws IOException {
    socket = Libc.check("socket", Libc.socket(AF_UNIX, SOCK_DGRAM_AND_CLOEXEC, 0));
    try {
      byte[] address = UnixDatagrams.address(path.toString());
      int[] on = {1};
      Libc.check("setsockopt", Libc.setsockopt(socket, SOL_SOCKET, SO_PASSCRED, on, Integer.BYTES));
      Libc.check("bind", Libc.bind(socket, address, address.length));
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /**
   * Waits for the next message. The kernel closes any descriptors that come with it, because there
   * is room only for the sender's credentials.
   */
  public Message receive() throws IOException {
    // Each field of a struct msghdr and of a struct iovec is aligned like a pointer.
    long word = Native.POINTER_SIZE;
    long credentials = word + 2 * Integer.BYTES;
    try (Memory header = new Memory(7 * word);
        Memory vector = new Memory(2 * word);
        Memory control = new Memory(credentials + 3 * Integer.BYTES);
        Memory data = new Memory(MAX_BYTES)) {
      vector.setPointer(0, data);
      vector.setNativeLong(word, new NativeLong(MAX_BYTES));
      control.clear();
      header.clear();
      header.setPointer(2 * word, vector);
      header.setNativeLong(3 * word, new NativeLong(1));
      header.setPointer(4 * word, control);
      header.setNativeLong(5 * word, new NativeLong(control.size()));
      int count;
      do {
        count = Libc.recvmsg(socket, header, 0).intValue();
      } while (count < 0 && Libc.errno() == Libc.EINTR);
      byte[] bytes = data.getByteArray(0, Libc.check("recvmsg", count));
      return new Message(
          new String(bytes, StandardCharsets.ISO_8859_1),
          control.getInt(credentials),
          control.getInt(credentials + Integer.BYTES));
    }
  }

  /** Makes {@link #receive} return empty messages from now on, without waiting. */
  public void shutDown() {
    Libc.shutdown(socket, SHUT_RDWR);
  }

  /** Closes the socket. Must be called once only. */
  public void close() {
    Libc.close(socket);
  }
}
