package io.baton.agent.internal.identity;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Finds the machine's host name as {@code hostname} prints it. {@code InetAddress.getLocalHost} is
 * not used, because its DNS lookup can block for seconds, or fail.
 */
public final class HostName {
  /** The coordinators reject a join with a longer host name. They accept any characters. */
  private static final int MAX_CHARS = 253;

  private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");
  private static final long COMMAND_TIMEOUT_SECONDS = 2;

  private HostName() {}

  /** Returns the normalized host name, or an empty string if it cannot be found. Never throws. */
  public static String ofThisMachine() {
    try {
      byte[] name = Files.isReadable(KERNEL) ? Files.readAllBytes(KERNEL) : fromCommand();
      return normalize(new String(name, StandardCharsets.UTF_8));
    } catch (IOException | SecurityException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  /** Runs the {@code hostname} command, for systems without {@code /proc}. */
  private static byte[] fromCommand() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("hostname").redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try {
      boolean exited = process.waitFor(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return exited && process.exitValue() == 0
          ? process.getInputStream().readAllBytes()
          : new byte[0];
    } finally {
      process.destroyForcibly();
    }
  }

  /** Strips white space and truncates. The case and the domain stay as they are. */
  static String normalize(String raw) {
    String name = raw.strip();
    if (name.equals("(none)")) { // what Linux reports if no name was ever set
      return "";
    }
    return name.length() <= MAX_CHARS ? name : name.substring(0, MAX_CHARS);
  }
}
