package io.baton.agent.health;

import io.baton.agent.ReportableException;
import io.baton.agent.internal.base.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A check that runs a command until it exits. An interrupt kills the command and its descendants.
 */
final class CommandCheck implements Check {
  private static final long POLL_MILLIS = 20;
  private static final int MAX_TAIL_BYTES = 4_096;

  private final List<String> command;

  CommandCheck(List<String> command) {
    this.command = List.copyOf(command);
  }

  @Override
  public void run() throws IOException, InterruptedException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new ReportableException("cannot run " + command.get(0), e);
    }
    try {
      process.getOutputStream().close();
      byte[] outputTail = {};
      boolean exited;
      do {
        exited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
        outputTail = appendToTail(outputTail, readAvailable(process.getInputStream()));
      } while (!exited);
      if (process.exitValue() != 0) {
        throw new ReportableException(
            command.get(0) + " exited with code " + process.exitValue(),
            FailureText.asCause(lastLine(outputTail)));
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /**
   * Reads the available output without blocking, because a descendant may keep the pipe open
   * forever.
   */
  private static byte[] readAvailable(InputStream output) throws IOException {
    return output.readNBytes(output.available());
  }

  private static byte[] appendToTail(byte[] before, byte[] more) {
    byte[] all = new byte[before.length + more.length];
    System.arraycopy(before, 0, all, 0, before.length);
    System.arraycopy(more, 0, all, before.length, more.length);
    return all.length <= MAX_TAIL_BYTES
        ? all
        : Arrays.copyOfRange(all, all.length - MAX_TAIL_BYTES, all.length);
  }

  private static String lastLine(byte[] output) {
    List<String> lines =
        new String(output, StandardCharsets.UTF_8).lines().filter(l -> !l.isBlank()).toList();
    return lines.isEmpty() ? "no output" : lines.get(lines.size() - 1).strip();
  }
}
