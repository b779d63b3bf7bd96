package io.baton.agent.internal.base;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Detects a thread that is blocked by the JVM's exit, in {@code System.exit} or in {@code
 * File.deleteOnExit}. Such a thread never returns, so {@code close()} must not wait for it.
 */
public final class ExitDetector {
  private ExitDetector() {}

  /** Returns whether the thread is inside {@link System#exit}, or behind the exit's last step. */
  public static boolean isInExit(@Nullable Thread thread) {
    if (thread == null) {
      return false;
    }
    StackTraceElement[] frames = thread.getStackTrace();
    return LastExitStep.blocks(frames) || Arrays.stream(frames).anyMatch(ExitDetector::isExit);
  }

  private static boolean isExit(StackTraceElement frame) {
    return frame.getClassName().equals("java.lang.Runtime") && frame.getMethodName().equals("exit");
  }
}
