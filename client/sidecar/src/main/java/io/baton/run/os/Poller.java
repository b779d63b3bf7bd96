package io.baton.run.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Waits for events on a changing set of descriptors. Any thread may call {@link #wake}; the other
 * methods belong to one thread.
 */
public final class Poller implements AutoCloseable {
  public static final int READABLE = 0x1;
  public static final int WRITABLE = 0x4;

  /** The peer has shut down its sending side. */
  public static final int INPUT_ENDED = 0x2000;

  /** The peer has closed the connection. This is reported even if it was not asked for. */
  public static final int CLOSED = 0x8 | 0x10;

  private static final int EFD_NONBLOCK_AND_CLOEXEC = 0x800 | 0x80000;
  private static final int POLLFD_BYTES = 8;
  private static final int RESULT_OFFSET = 6;

  private final Descriptor wakeUps;
  private ByteBuffer entries = ByteBuffer.allocate(0);
  private boolean closed;

  public Poller() throws IOException {
    wakeUps = new Descriptor(Libc.check("eventfd", Libc.eventfd(0, EFD_NONBLOCK_AND_CLOEXEC)));
  }

  /** Begins a new set of the given size. */
  public void reset(int size) {
    entries = ByteBuffer.allocate((size + 1) * POLLFD_BYTES).order(ByteOrder.nativeOrder());
    add(wakeUps, READABLE);
  }

  public void add(Descriptor descriptor, int events) {
    entries.putInt(descriptor.number()).putShort((short) events).putShort((short) 0);
  }

  /** Waits for an event, for {@link #wake}, or for the timeout, which is -1 for none. */
  public void await(int timeoutMillis) {
    NativeLong count = new NativeLong(entries.position() / POLLFD_BYTES);
    Libc.poll(entries.array(), count, timeoutMillis);
    if (entries.getShort(RESULT_OFFSET) != 0) {
      var _ = Libc.read(wakeUps.number(), new byte[Long.BYTES], new NativeLong(Long.BYTES));
    }
  }

  /** Returns the events of the descriptor that was added at this index, counted from 0. */
  public int events(int index) {
    return entries.getShort((index + 1) * POLLFD_BYTES + RESULT_OFFSET);
  }

  /** Ends the current or the next wait. */
  public synchronized void wake() {
    if (!closed) {
      byte[] one =
          ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(1).array();
      var _ = Libc.write(wakeUps.number(), one, new NativeLong(Long.BYTES));
    }
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      wakeUps.close();
    }
  }
}
