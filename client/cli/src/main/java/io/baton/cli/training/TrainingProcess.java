package io.baton.cli.training;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * A child JVM of the {@link TrainingRun}, which records its own list of classes. It halts when its
 * standard input is closed, so it does not outlive the training run, even if that is killed.
 */
public final class TrainingProcess {
  /**
   * The byte that the child prints when its main methods have returned. No log line contains it.
   */
  private static final int RETURNED = 0;

  private final String name;
  private final Process process;

  private TrainingProcess(String name, Process process) {
    this.name = name;
    this.process = process;
  }

  /**
   * Starts a JVM that has this JVM's options and the given ones, and writes {@code NAME.classes}.
   *
   * @param argumentLines the arguments for each call of the main method, separated by spaces
   */
  static TrainingProcess start(
      String name, List<String> options, String mainClass, String... argumentLines)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-XX:DumpLoadedClassList=" + name + ".classes");
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(TrainingProcess.class.getName(), mainClass));
    command.addAll(List.of(argumentLines));
    return new TrainingProcess(name, new ProcessBuilder(command).redirectErrorStream(true).start());
  }

  /** Waits until every call of the main method has returned. */
  void awaitMainMethods() throws IOException {
    InputStream output = process.getInputStream();
    StringBuilder text = new StringBuilder();
    for (int next = output.read(); next != RETURNED; next = output.read()) {
      if (next < 0) {
        throw new IOException("the " + name + " exited: " + text.toString().strip());
      }
      text.append((char) next);
    }
    var _ = TrainingRun.inBackground(() -> output.transferTo(System.out));
  }

  void awaitExit() throws IOException, InterruptedException {
    process.getInputStream().transferTo(System.out);
    process.waitFor();
  }

  void stop() throws IOException, InterruptedException {
    process.getOutputStream().close();
    process.waitFor();
  }

  /**
   * Calls the main method of the class in the first argument once for each further argument. The
   * calls are concurrent, because a coordinator's start blocks until its peer responds.
   */
  public static void main(String[] arguments) {
    var _ = TrainingRun.inBackground(TrainingProcess::haltAtEndOfInput);
    try {
      Method main = Class.forName(arguments[0]).getMethod("main", String[].class);
      List<FutureTask<Object>> calls = new ArrayList<>();
      for (int i = 1; i < arguments.length; i++) {
        Object words = arguments[i].split(" ", -1);
        calls.add(TrainingRun.inBackground(() -> main.invoke(null, words)));
      }
      for (FutureTask<Object> call : calls) {
        call.get();
      }
      System.out.write(RETURNED);
      System.out.flush();
    } catch (Exception e) {
      System.err.println(e);
      Runtime.getRuntime().halt(1);
    }
  }

  private static boolean haltAtEndOfInput() throws IOException {
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
    return true;
  }
}
