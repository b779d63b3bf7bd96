package io.baton.run.os;

import com.sun.jna.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Receives signals through a {@code signalfd}. The signals must be blocked in every thread, so they
 * must have been blocked before the JVM started.
 */
public final class SignalQueue {
  private static final int SIGINFO_BYTES = 128;

  private final Descriptor descriptor;

  /** Opens a queue for the signals of the mask. */
  public SignalQueue(long mask) throws IOException {
    try (Memory set = Libc.sigset(mask)) {
      descriptor = new Descriptor(Libc.check("signalfd", Libc.signalfd(-1, set, 0)));
    }
  }

  /** Returns a descriptor that is readable while a signal is pending. */
  public Descriptor descriptor() {
    return descriptor;
  }

  /** Waits for the next signal. */
  public Signal take() throws IOException {
    byte[] info = new byte[SIGINFO_BYTES];
    if (descriptor.read(info) != SIGINFO_BYTES) {
      throw new IOException("short read from a signalfd");
    }
    return new Signal(ByteBuffer.wrap(info).order(ByteOrder.nativeOrder()).getInt());
  }
}
