package io.baton.agent.internal.base;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Closes the agents of a process when the JVM shuts down, by default after all other shutdown hooks
 * have returned. Until then an application's hook can use its role, its locks and the agent, and no
 * successor starts beside it. Thread-safe.
 *
 * <p>The JVM runs hooks concurrently, and has no API to order them; see {@link LastExitStep}.
 */
public final class LastShutdownHook extends Thread {
  /** When a participant is closed at the JVM's shutdown. */
  public enum Timing {
    NEVER,
    /** Beside the other hooks, one of which may wait for the participant's work to stop. */
    AT_ONCE,
    AFTER_OTHER_HOOKS
  }

  /** What the hook closes. */
  public interface Participant {
    /** Called on the thread that exits the JVM. Must not block. */
    void onExit();

    /** Begins to close, so that all participants close at the same time. */
    void begin();

    /** Waits for the close to end. */
    void close();
  }

  private static final Map<Participant, Timing> PARTICIPANTS = new LinkedHashMap<>();
  private static @Nullable LastShutdownHook registered;

  private final LastExitStep lastStep = LastExitStep.ofThisJvm();

  private LastShutdownHook() {
    super(null, null, "baton-shutdown", 0, false);
  }

  /** Has the participant closed at the JVM's shutdown, unless it is removed before. */
  public static synchronized void add(Participant participant, Timing timing) {
    if (timing == Timing.NEVER) {
      return;
    }
    PARTICIPANTS.put(participant, timing);
    if (registered == null) {
      LastShutdownHook hook = new LastShutdownHook();
      try {
        Runtime.getRuntime().addShutdownHook(hook);
        registered = hook;
      } catch (IllegalStateException shuttingDown) {
        // An agent that a hook has started is for that hook to close.
      }
    }
  }

  /** Removes a participant. The hook goes with the last one, so that it pins no class loader. */
  public static synchronized void remove(Participant participant) {
    if (PARTICIPANTS.remove(participant) != null && PARTICIPANTS.isEmpty() && registered != null) {
      try {
        Runtime.getRuntime().removeShutdownHook(registered);
        registered = null;
      } catch (IllegalStateException shuttingDown) {
        // The hook is running, and will find nothing to close.
      }
    }
  }

  private static synchronized List<Participant> participants() {
    return List.copyOf(PARTICIPANTS.keySet());
  }

  private static synchronized List<Participant> participants(Timing timing) {
    return participants().stream().filter(each -> PARTICIPANTS.get(each) == timing).toList();
  }

  private static void close(List<Participant> open) {
    open.forEach(Participant::begin);
    open.forEach(Participant::close);
  }

  /** The JVM calls this on the thread that goes on to wait for the hooks, and then halts. */
  @Override
  public void start() {
    try {
      lastStep.onHookStarted();
      participants().forEach(Participant::onExit);
    } finally {
      super.start();
    }
  }

  @Override
  public void run() {
    close(participants(Timing.AT_ONCE));
    lastStep.runBefore(
        () -> !participants(Timing.AFTER_OTHER_HOOKS).isEmpty(),
        () -> close(participants(Timing.AFTER_OTHER_HOOKS)));
  }
}
