package io.baton.run.cron;

import io.baton.run.os.NativeText;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The user who runs a line.
 *
 * @param switchCommand runs its arguments as this user; empty for the user of this process
 */
public record UserAccount(String name, String home, List<String> switchCommand) {
  public UserAccount {
    switchCommand = List.copyOf(switchCommand);
  }

  /** Returns the user of this process. */
  static UserAccount current() {
    return new UserAccount(
        System.getProperty("user.name", ""), System.getProperty("user.home", "/"), List.of());
  }

  /**
   * Looks up the user that a line of a system crontab names.
   *
   * @throws IllegalArgumentException if this process cannot run commands as that user
   */
  static UserAccount named(String name) {
    if (name.equals(current().name())) {
      return current();
    }
    String[] entry = passwordEntry(name).split(":", -1);
    if (entry.length < 7 || !entry[0].equals(name)) {
      throw new IllegalArgumentException(
          "this machine has no user '%s'; with --system, a user precedes each command"
              .formatted(name));
    }
    if (ThisProcess.uid() != 0) {
      throw new IllegalArgumentException("only root can run a line as the user " + name);
    }
    return new UserAccount(
        name,
        entry[5],
        List.of(program("setpriv"), "--reuid=" + entry[2], "--regid=" + entry[3], "--init-groups"));
  }

  private static String passwordEntry(String name) {
    try {
      Process getent =
          new ProcessBuilder(program("getent"), "passwd", "--", name)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (InputStream output = getent.getInputStream()) {
        return NativeText.decode(output.readAllBytes());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot look up the user " + name + ": " + e.getMessage(), e);
    }
  }

  /** Ignores the crontab's PATH, because the program runs as root. */
  private static String program(String name) {
    return Stream.of("/usr/bin/", "/bin/")
        .map(directory -> directory + name)
        .filter(path -> Files.isExecutable(Path.of(path)))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("a line of another user needs /usr/bin/" + name));
  }
}
