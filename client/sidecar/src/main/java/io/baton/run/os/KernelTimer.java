package io.baton.run.os;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A POSIX timer that sends a signal to this process. It runs on {@code CLOCK_BOOTTIME}, which all
 * processes of a machine share and which keeps counting while the machine is suspended.
 */
public final class KernelTimer {
  private static final int CLOCK_BOOTTIME = 7;
  private static final int TIMER_ABSTIME = 1;
  private static final int SIGEV_SIGNAL = 0;
  private static final int SIGEV_THREAD_ID = 4;
  private static final int SIGEVENT_BYTES = 64;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long TIMESPEC_BYTES = 2L * NativeLong.SIZE;

  private final @Nullable Pointer id;

  /** Creates a timer that is not armed. */
  public KernelTimer(Signal signal) throws IOException {
    this(signal, 0);
  }

  /** Creates a timer that signals one thread, or the whole process if the thread ID is 0. */
  KernelTimer(Signal signal, int threadId) throws IOException {
    try (Memory event = new Memory(SIGEVENT_BYTES);
        Memory result = new Memory(Native.POINTER_SIZE)) {
      event.clear();
      event.setInt(Native.POINTER_SIZE, signal.number());
      event.setInt(Native.POINTER_SIZE + 4L, threadId == 0 ? SIGEV_SIGNAL : SIGEV_THREAD_ID);
      event.setInt(Native.POINTER_SIZE + 8L, threadId);
      Libc.check("timer_create", Libc.timer_create(CLOCK_BOOTTIME, event, result));
      id = result.getPointer(0);
    }
  }

  /** Returns the current time of the timers' clock. */
  public static long nowNanos() {
    try (Memory time = new Memory(TIMESPEC_BYTES)) {
      Libc.clock_gettime(CLOCK_BOOTTIME, time);
      return time.getNativeLong(0).longValue() * NANOS_PER_SECOND
          + time.getNativeLong(NativeLong.SIZE).longValue();
    }
  }

  /** Fires once at the given time, or at once if that time has passed. */
  public void arm(long atNanos) throws IOException {
    try (Memory value = new Memory(2 * TIMESPEC_BYTES)) {
      value.clear();
      value.setNativeLong(TIMESPEC_BYTES, new NativeLong(atNanos / NANOS_PER_SECOND));
      value.setNativeLong(
          TIMESPEC_BYTES + NativeLong.SIZE, new NativeLong(atNanos % NANOS_PER_SECOND));
      Libc.check("timer_settime", Libc.timer_settime(id, TIMER_ABSTIME, value, null));
    }
  }

  /** Cancels the timer. */
  public void disarm() throws IOException {
    arm(0);
  }
}
