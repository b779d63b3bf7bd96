package io.baton.run.guard;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A directory in which test scripts run and leave evidence of what they did. */
public final class ScriptDirectory {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Keeps a shell running, and lets it handle its traps promptly. */
  public static final String IDLE = "while :; do sleep 0.02; done";

  private final Path directory;

  public ScriptDirectory(Path directory) {
    this.directory = directory;
  }

  /** Returns the shell command line, run in this directory. */
  public String line(String script) {
    return "cd '" + directory + "' || exit; " + script;
  }

  public Program program(String script) {
    return Program.shell(line(script), Map.of());
  }

  /**
   * Returns a script that leaves a daemon behind, as nginx does: orphaned, in a new session, and
   * with an empty environment and no output. The daemon creates the file {@code daemon} once it is
   * running.
   */
  public String daemon(String traps) {
    return "setsid -f env -i /bin/sh -c '%s :>daemon; %s' '%s' >/dev/null 2>&1; until [ -e daemon ]; do sleep 0.01; done; "
        .formatted(traps, IDLE, directory);
  }

  /** Counts the processes that were started by the scripts, in any PID namespace. */
  public long processes() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
        .count();
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public List<String> lines(String name) {
    try {
      return Files.exists(file(name)) ? Files.readAllLines(file(name)) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void awaitFile(String name) {
    until(() -> Files.exists(file(name)));
  }

  public static void until(Callable<Boolean> condition) {
    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
  }
}
