package io.baton.run;

import io.baton.run.os.Descriptor;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.os.Signal;
import io.baton.run.os.SignalQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Receives the supervisor's signals. SIGTERM and SIGINT shut the supervisor down; the others are
 * forwarded to the command. The launcher script blocks them all before the JVM starts.
 */
public final class SignalForwarder {
  private static final long SHUTDOWN = Signal.mask(Signal.TERM, Signal.INT);
  private static final long FORWARDED =
      Signal.mask(Signal.HUP, Signal.QUIT, Signal.USR1, Signal.USR2, Signal.WINCH);

  private SignalForwarder() {}

  /** Starts a thread that handles signals until the process exits. */
  public static void start(
      InheritedEnvironment inheritance, Consumer<Signal> forward, Consumer<Signal> shutDown)
      throws IOException {
    // A shell script's background jobs ignore SIGINT, and must keep doing so.
    SignalQueue queue = new SignalQueue(FORWARDED | (SHUTDOWN & ~inheritance.ignoredSignals()));
    // At its exit, the JVM would wait 300 ms for a thread that is in native code.
    Descriptor.Pair exit = Descriptor.socketPair();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(exit.far()::shutdownOutput, "baton-signals-end"));
    Thread.ofPlatform()
        .daemon()
        .name("baton-signals")
        .start(() -> handle(queue, exit.near(), forward, shutDown));
  }

  private static void handle(
      SignalQueue queue, Descriptor exit, Consumer<Signal> forward, Consumer<Signal> shutDown) {
    try {
      for (var next = queue.take(exit); next.isPresent(); next = queue.take(exit)) {
        Signal signal = next.get();
        if (signal.isIn(SHUTDOWN)) {
          shutDown.accept(signal);
        } else {
          forward.accept(signal);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot receive signals", e);
    }
  }
}
