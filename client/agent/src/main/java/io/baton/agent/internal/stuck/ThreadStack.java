package io.baton.agent.internal.stuck;

import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A thread's stack. It is an exception only so that a log prints it. */
public final class ThreadStack extends Exception {
  private static final long serialVersionUID = 1;

  private static final int APPLICATION_FRAMES = 3;

  /** Two threads' frames must fit into a readiness detail. */
  private static final int MAX_CHARS = 210;

  private static final List<String> JDK = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");
  private static final List<String> BATON = List.of("io.baton.agent.", "io.baton.spring.");

  /** What stands between Baton and the application's method that it calls. */
  private static final List<String> FRAMEWORKS =
      List.of("org.springframework.", "io.micrometer.", "io.baton.fence.", "kotlin.", "scala.");

  ThreadStack(String threadName, StackTraceElement[] frames) {
    super("thread \"" + threadName + "\"");
    setStackTrace(frames);
  }

  /** Takes a thread's stack, which stops the JVM for a moment. */
  public static ThreadStack of(Thread thread) {
    return new ThreadStack(thread.getName(), thread.getStackTrace());
  }

  /**
   * Returns the frames that tell where the thread is, innermost first: its call into the JDK, the
   * code that made this call, and the application's own methods. Frames of libraries in between are
   * left out. So is the thread's name, which may contain a request's values.
   */
  public String firstFrames() {
    return firstFrames(getStackTrace());
  }

  /** Like {@link #firstFrames()}, for any stack. */
  public static String firstFrames(StackTraceElement[] stack) {
    List<StackTraceElement> frames =
        Arrays.stream(stack).filter(each -> !each.getClassName().contains("$$")).toList();
    int inJdk = (int) frames.stream().takeWhile(ThreadStack::isJdk).count();
    SortedSet<Integer> shown = new TreeSet<>(applicationFrames(frames));
    shown.addAll(List.of(inJdk - 1, inJdk));
    String text =
        shown.subSet(0, frames.size()).stream()
            .map(index -> describe(frames.get(index)))
            .collect(Collectors.joining(" < "));
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS - 3) + "...";
  }

  /**
   * The application is whatever shares two levels of packages with the method that Baton called.
   */
  private static List<Integer> applicationFrames(List<StackTraceElement> frames) {
    int end =
        IntStream.range(0, frames.size())
            .filter(index -> isIn(BATON, frames.get(index)))
            .max()
            .orElse(frames.size());
    List<Integer> own =
        IntStream.range(0, end).filter(index -> !isPlumbing(frames.get(index))).boxed().toList();
    return own.stream()
        .filter(index -> root(frames.get(index)).equals(root(frames.get(own.get(own.size() - 1)))))
        .limit(APPLICATION_FRAMES)
        .toList();
  }

  private static List<String> root(StackTraceElement frame) {
    List<String> names = List.of(frame.getClassName().split("\\.", -1));
    return names.subList(0, Math.min(2, names.size() - 1));
  }

  private static String describe(StackTraceElement frame) {
    String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
    String method = type + "." + frame.getMethodName();
    return isJdk(frame) || frame.getLineNumber() <= 0
        ? method
        : method + ":" + frame.getLineNumber();
  }

  static boolean isJdk(StackTraceElement frame) {
    return isIn(JDK, frame);
  }

  private static boolean isPlumbing(StackTraceElement frame) {
    return isJdk(frame) || isIn(BATON, frame) || isIn(FRAMEWORKS, frame);
  }

  private static boolean isIn(List<String> packages, StackTraceElement frame) {
    return packages.stream().anyMatch(frame.getClassName()::startsWith);
  }
}
