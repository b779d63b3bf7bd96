package io.baton.jepsen.shim;

import io.baton.jepsen.machine.ChildProcess;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs {@link ShimmedMain} in a separate process. Not thread-safe. */
final class ShimmedProcess implements AutoCloseable {
  /**
   * The clock readings of the process, in nanoseconds. Boot time is read between the two monotonic
   * readings {@code before} and {@code after}.
   */
  record Clocks(long before, long boot, long after, long wall) {}

  private final Process process;
  private final BufferedReader responses;
  private final BufferedWriter commands;

  ShimmedProcess(Map<String, String> environment) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx32m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            ShimmedMain.class.getName());
    builder.command().addAll(1, ChildProcess.JVM_WARNINGS_TO_STDERR);
    builder.environment().putAll(environment);
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    process = builder.start();
    responses = process.inputReader();
    commands = process.outputWriter();
  }

  /** Sends a command and waits up to 30 seconds for the response. */
  String request(String... words) {
    return requestAsync(words).orTimeout(30, TimeUnit.SECONDS).join();
  }

  /**
   * Sends a command without blocking. The caller must not send another command until the response
   * has arrived.
   */
  CompletableFuture<String> requestAsync(String... words) {
    return CompletableFuture.supplyAsync(() -> exchange(words));
  }

  private String exchange(String... words) {
    try {
      commands.write(String.join(" ", words));
      commands.newLine();
      commands.flush();
      String response = responses.readLine();
      if (response == null) {
        throw new IllegalStateException("the process exited without responding");
      }
      return response;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Clocks clocks() {
    long[] nanos =
        Arrays.stream(request("clocks").split(" ", -1)).mapToLong(Long::parseLong).toArray();
    return new Clocks(nanos[0], nanos[1], nanos[2], nanos[3]);
  }

  /**
   * Makes the process wait for the given milliseconds on its own clock, and returns the real
   * elapsed nanoseconds.
   */
  long await(String waitMethod, int millis) {
    long begin = System.nanoTime();
    request("wait", waitMethod, Integer.toString(millis));
    return System.nanoTime() - begin;
  }

  long pid() {
    return process.pid();
  }

  /** Waits for the process to exit by itself, and returns its exit code. */
  int awaitExit() throws InterruptedException {
    if (!process.waitFor(30, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the process did not exit within 30 seconds");
    }
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
