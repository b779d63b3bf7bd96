package io.baton.jepsen.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Bash session that keeps its variables and background jobs from one input to the next. */
final class Terminal implements AutoCloseable {
  /** The line that follows the output of a command with a nonzero exit code. */
  static final String FAILED = "[the command failed]";

  private static final String PROMPT = "[ready]";

  private final Path screen;
  private final ChildProcess shell;

  Terminal(Path directory) throws IOException, InterruptedException {
    screen = directory.resolve("terminal.log");
    ProcessBuilder bash =
        new ProcessBuilder("setsid", "bash") // like a real terminal, it has a session of its own
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(screen.toFile());
    bash.environment().keySet().removeIf(name -> name.startsWith("BATON_"));
    shell = ChildProcess.start("terminal", bash);
    enter("trap 'echo \"" + FAILED + "\"' ERR");
  }

  /** Runs the commands, and returns their output. */
  String enter(String commands) throws IOException, InterruptedException {
    int start = screen().length();
    String input = "{\n" + commands + "\n} </dev/null\necho '" + PROMPT + "'\n";
    shell.process().getOutputStream().write(input.getBytes(UTF_8));
    shell.process().getOutputStream().flush();
    Await.until(commands, Duration.ofMinutes(5), () -> screen().indexOf(PROMPT, start) >= 0);
    return screen().substring(start).replace(PROMPT, "");
  }

  private String screen() {
    try {
      return Files.readString(screen);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    shell.process().descendants().forEach(ProcessHandle::destroyForcibly);
    shell.kill9();
  }
}
