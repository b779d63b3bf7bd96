package io.baton.run.os;

import com.sun.jna.Memory;
import com.sun.jna.NativeLong;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** A raw file descriptor. Reads and writes block, and cannot be interrupted. */
public record Descriptor(int number) {
  public static final Descriptor STDOUT = new Descriptor(1);
  public static final Descriptor STDERR = new Descriptor(2);

  private static final int AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int SYS_PIDFD_OPEN = 434;
  private static final int SYS_PIDFD_GETFD = 438;
  private static final int SHUT_WR = 1;
  private static final short POLLIN = 1;
  private static final short POLLOUT = 4;
  private static final int POLLFD_BYTES = 8;

  /** The two ends of a pipe or a socket pair. For a pipe, {@code near} is the read end. */
  public record Pair(Descriptor near, Descriptor far) {}

  /** Creates a pipe. */
  public static Pair pipe() throws IOException {
    int[] fds = new int[2];
    Libc.check("pipe", Libc.pipe(fds));
    return new Pair(new Descriptor(fds[0]), new Descriptor(fds[1]));
  }

  /** Duplicates a descriptor of another process, which needs the permission to trace it. */
  public static Optional<Descriptor> copyFrom(int pid, int number) {
    int process = Descendants.syscall(SYS_PIDFD_OPEN, pid, 0);
    if (process < 0) {
      return Optional.empty();
    }
    int copy = Descendants.syscall(SYS_PIDFD_GETFD, process, number);
    Libc.close(process);
    return copy < 0 ? Optional.empty() : Optional.of(new Descriptor(copy));
  }

  /** Creates a raw socket with protocol 0, which child processes do not inherit. */
  static Descriptor rawSocket(int domain) throws IOException {
    return new Descriptor(Libc.check("socket", Libc.socket(domain, SOCK_RAW | SOCK_CLOEXEC, 0)));
  }

  /** Creates two connected stream sockets. */
  public static Pair socketPair() throws IOException {
    int[] fds = new int[2];
    Libc.check("socketpair", Libc.socketpair(AF_UNIX, SOCK_STREAM, 0, fds));
    return new Pair(new Descriptor(fds[0]), new Descriptor(fds[1]));
  }

  /**
   * Waits until a read from one of the descriptors would not block.
   *
   * @param timeoutMillis the timeout, or -1 to wait without a limit
   * @return false after the timeout, or if a signal handler ran
   */
  public static boolean awaitReadable(int timeoutMillis, Descriptor... descriptors) {
    return poll(POLLIN, timeoutMillis, descriptors);
  }

  private static boolean poll(short events, int timeoutMillis, Descriptor... descriptors) {
    try (Memory fds = new Memory((long) POLLFD_BYTES * descriptors.length)) {
      for (int i = 0; i < descriptors.length; i++) {
        fds.setInt((long) i * POLLFD_BYTES, descriptors[i].number);
        fds.setShort((long) i * POLLFD_BYTES + Integer.BYTES, events);
      }
      return Libc.poll(fds, new NativeLong(descriptors.length), timeoutMillis) > 0;
    }
  }

  /** Returns whether a read would return without blocking. */
  public boolean isReadable() {
    return awaitReadable(0, this);
  }

  /** Reads into the buffer, and returns the number of bytes, or 0 at the end of the input. */
  public int read(byte[] buffer) throws IOException {
    int count;
    do {
      count = Libc.read(number, buffer, new NativeLong(buffer.length)).intValue();
    } while (count < 0 && Libc.errno() == Libc.EINTR);
    return Libc.check("read", count);
  }

  /** Writes the first {@code length} bytes, even if another process made the file non-blocking. */
  public void write(byte[] bytes, int length) throws IOException {
    byte[] rest = bytes;
    for (int left = length; left > 0; ) {
      int count = Libc.write(number, rest, new NativeLong(left)).intValue();
      if (count < 0 && (Libc.errno() == Libc.EAGAIN || Libc.errno() == Libc.EINTR)) {
        var _ = poll(POLLOUT, -1, this);
      } else {
        rest = Arrays.copyOfRange(rest, Libc.check("write", count), left);
        left -= count;
      }
    }
  }

  /** Signals the end of the input to the other end of this socket. */
  public void shutdownOutput() {
    Libc.shutdown(number, SHUT_WR);
  }

  /** Closes the descriptor. Must be called once only, since its number is reused. */
  public void close() {
    Libc.close(number);
  }
}
