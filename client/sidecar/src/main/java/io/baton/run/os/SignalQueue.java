package io.baton.run.os;

import com.sun.jna.Memory;
import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Receives signals through a {@code signalfd}. The signals must be blocked in every thread, so they
 * must have been blocked before the JVM started.
 */
public final class SignalQueue {
  private static final int SIGINFO_BYTES = 128;
  private static final int SFD_NONBLOCK = 0x800;

  private final Descriptor descriptor;

  /** Opens a queue for the signals of the mask. */
  public SignalQueue(long mask) throws IOException {
    try (Memory set = Libc.sigset(mask)) {
      descriptor = new Descriptor(Libc.check("signalfd", Libc.signalfd(-1, set, SFD_NONBLOCK)));
    }
  }

  /** Returns a descriptor that is readable while a signal is pending. */
  public Descriptor descriptor() {
    return descriptor;
  }

  /** Waits for the next signal, or returns empty once {@code stop} is readable. */
  public Optional<Signal> take(Descriptor stop) throws IOException {
    Optional<Signal> signal = poll();
    while (signal.isEmpty() && !stop.isReadable()) {
      var _ = Descriptor.awaitReadable(-1, descriptor, stop);
      signal = poll();
    }
    return signal;
  }

  /**
   * Returns the next signal, if one is pending. This never blocks: the descriptor can be readable
   * for a signal that the kernel then discards, such as that of a timer that has been cancelled.
   */
  public Optional<Signal> poll() throws IOException {
    byte[] info = new byte[SIGINFO_BYTES];
    int count = Libc.read(descriptor.number(), info, new NativeLong(info.length)).intValue();
    if (count < 0 && Libc.errno() == Libc.EAGAIN) {
      return Optional.empty();
    }
    Libc.check("read from a signalfd", count);
    return Optional.of(new Signal(ByteBuffer.wrap(info).order(ByteOrder.nativeOrder()).getInt()));
  }
}
