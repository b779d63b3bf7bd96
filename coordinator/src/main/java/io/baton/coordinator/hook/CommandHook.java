package io.baton.coordinator.hook;

import io.baton.files.Quantities;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A hook that runs a shell command, passing the notification in environment variables and on standard input.
 */
record CommandHook(String line, Duration timeout) implements HookTarget {
  private static final int LAST_CHARS = 300;
  private static final long LOOK_MILLIS = 10;

  @Override
  public void tell(FailoverNotification notice) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder("/bin/sh", "-c", line).redirectErrorStream(true);
    command.environment().putAll(notice.variables());
    Process process = command.start();
    try {
      feed(process, notice.json());
      String said = await(process);
      if (process.exitValue() != 0) {
        throw new IOException("exit code " + process.exitValue() + said);
      }
    } finally {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /**
   * Writes the notification to standard input. It fits in the pipe buffer, so this does not block if the command never reads it.
   */
  private static void feed(Process process, String json) {
    try (OutputStream in = process.getOutputStream()) {
      in.write(json.getBytes(StandardCharsets.UTF_8));
    } catch (IOException doesNotRead) {
      // The command need not read its input. Its exit code decides whether it succeeded.
    }
  }

  /**
   * Waits for the process to exit and returns the tail of its output, formatted as a suffix for error messages. Does not wait for the end of the output, because a child process may keep the stream open.
   */
  private String await(Process process) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    InputStream out = process.getInputStream();
    StringBuilder said = new StringBuilder();
    boolean ended = false;
    while (!ended && System.nanoTime() - deadline < 0) {
      ended = process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      said.append(new String(out.readNBytes(out.available()), StandardCharsets.UTF_8));
      said.delete(0, Math.max(0, said.length() - LAST_CHARS));
    }
    String words = said.toString().replaceAll("\\p{Cntrl}+", " ").strip();
    String last = words.isEmpty() ? "" : ": " + words;
    if (!ended) {
      throw new IOException("killed after " + Quantities.text(timeout) + last);
    }
    return last;
  }
}
