package io.baton.agent.internal.base;

import io.baton.agent.Reportable;
import io.baton.agent.internal.stuck.ThreadStack;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Turns an exception into the text that the cluster stores. It is the only way there for an
 * exception, and reads no message but that of a {@link Reportable}. The caller logs the exception
 * if {@link #omitsDetails} says so.
 */
public final class FailureText {
  /** Ends a text that leaves something out. The cluster stores it together with the member's ID. */
  public static final String SEE_LOG = " (see the member's log)";

  private static final int MAX_CAUSES = 10;

  private FailureText() {}

  /** Returns the text, even if the exception's own methods throw. */
  public static String of(Throwable thrown) {
    try {
      List<Throwable> chain = chain(thrown);
      String text =
          chain.stream()
              .filter(Reportable.class::isInstance)
              .findFirst()
              .map(reportable -> String.valueOf(reportable.getMessage()))
              .orElseGet(() -> classAndFrames(chain));
      return omitsDetails(thrown) ? text + SEE_LOG : text;
    } catch (Throwable e) {
      return thrown.getClass().getName();
    }
  }

  /** Returns whether the exception says more than its text does. An interrupt says nothing. */
  public static boolean omitsDetails(Throwable thrown) {
    try {
      return !chain(thrown).stream()
          .allMatch(each -> each instanceof Reportable || each instanceof InterruptedException);
    } catch (Throwable e) {
      return true;
    }
  }

  /** Wraps a program's output as a cause, which the log prints without a stack. */
  public static Exception asCause(String output) {
    Exception cause = new Exception(output);
    cause.setStackTrace(new StackTraceElement[0]);
    return cause;
  }

  /** Returns the exception and its causes, without the wrappers of futures. */
  private static List<Throwable> chain(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(each -> each.getCause() == null || !isWrapper(each))
        .toList();
  }

  private static boolean isWrapper(Throwable thrown) {
    return thrown instanceof CompletionException || thrown instanceof ExecutionException;
  }

  private static String classAndFrames(List<Throwable> chain) {
    String frames = ThreadStack.firstFrames(chain.getFirst().getStackTrace());
    return chain.getFirst().getClass().getName()
        + (frames.isEmpty() ? "" : " at " + frames)
        + (chain.size() == 1 ? "" : ", caused by " + chain.getLast().getClass().getName());
  }
}
