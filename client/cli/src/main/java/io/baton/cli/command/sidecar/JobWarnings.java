package io.baton.cli.command.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.agent.runtime.BackgroundLog;
import java.io.PrintStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the agent's warnings about jobs, so that a subcommand can print them in its own format
 * or drop them. The CLI's logger has no appenders, so this class takes the warnings out of {@link
 * System#err} until it is closed. All other output passes through.
 */
final class JobWarnings extends PrintStream {
  private static final String LOGGER = "io.baton.agent.job";
  private static final String SEPARATOR = " " + LOGGER + " - ";

  private final PrintStream original;
  private final Consumer<String> receiver;

  private JobWarnings(PrintStream original, Consumer<String> receiver) {
    super(original, true, UTF_8);
    this.original = original;
    this.receiver = receiver;
  }

  /** Turns the warnings on. This has no effect once an agent has been started. */
  static void enable() {
    System.setProperty("org.slf4j.simpleLogger.log." + LOGGER, "warn");
  }

  static JobWarnings redirectTo(Consumer<String> receiver) {
    JobWarnings warnings = new JobWarnings(System.err, receiver);
    System.setErr(warnings);
    return warnings;
  }

  @Override
  public void println(@Nullable String line) {
    if (line != null && line.contains(SEPARATOR)) {
      receiver.accept(line.substring(line.indexOf(SEPARATOR) + SEPARATOR.length()));
    } else {
      super.println(line);
    }
  }

  @Override
  public void close() {
    BackgroundLog.flush();
    System.setErr(original);
  }
}
