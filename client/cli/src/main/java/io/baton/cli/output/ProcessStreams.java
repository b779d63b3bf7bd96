package io.baton.cli.output;

import io.baton.agent.internal.identity.HostName;
import io.baton.cli.text.Display;
import io.baton.cli.text.WrappedText;
import io.baton.tls.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The standard streams, environment and terminal of the CLI process.
 *
 * @param out the stream for results
 * @param err the stream for errors and notices
 * @param in the stream for answers to prompts, and for piped files
 * @param interactive whether a user can answer prompts
 * @param environment the environment variables
 * @param terminal the terminal that displays {@code out}
 * @param prompter shows a prompt to the user
 */
public record ProcessStreams(
    PrintStream out,
    PrintStream err,
    InputStream in,
    boolean interactive,
    Map<String, String> environment,
    Terminal terminal,
    Consumer<String> prompter) {
  /** Creates streams that are not attached to a terminal, and show prompts on {@code err}. */
  public ProcessStreams(
      PrintStream out,
      PrintStream err,
      InputStream in,
      boolean interactive,
      Map<String, String> environment) {
    this(
        out,
        err,
        in,
        interactive,
        environment,
        Terminal.NONE,
        prompt -> err.append(prompt).flush());
  }

  /**
   * Returns the streams of this process. The launcher script selects the {@code java.base} console,
   * so {@code System.console()} is null without a terminal in every Java version. It is also null
   * if only standard output is redirected, so the launcher reports on standard input.
   */
  @SuppressWarnings("SystemConsoleNull")
  public static ProcessStreams ofThisProcess() {
    boolean interactive = System.console() != null || Boolean.getBoolean("baton.terminal.input");
    return new ProcessStreams(
        new PrintStream(System.out, false, StandardCharsets.UTF_8),
        new PrintStream(System.err, true, StandardCharsets.UTF_8),
        System.in,
        interactive,
        System.getenv(),
        Terminal.ofThisProcess(
            Boolean.getBoolean("baton.terminal"),
            Boolean.getBoolean("baton.terminal.errors"),
            System.getenv()),
        ProcessStreams::promptOnTerminal);
  }

  /** Returns these streams with another stream for errors and notices. */
  public ProcessStreams withErr(PrintStream other) {
    return new ProcessStreams(out, other, in, interactive, environment, terminal, prompter);
  }

  /**
   * Writes to the terminal itself, so that the prompt is visible even if standard error is
   * redirected.
   */
  private static void promptOnTerminal(String prompt) {
    byte[] bytes = prompt.getBytes(StandardCharsets.UTF_8);
    try {
      Files.write(Path.of("/dev/tty"), bytes, StandardOpenOption.WRITE);
    } catch (IOException noControllingTerminal) {
      System.err.writeBytes(bytes);
      System.err.flush();
    }
  }

  /**
   * Returns the display for standard output. On a terminal it has the terminal's width. Otherwise
   * the width is unlimited by default, because a program may parse the output.
   */
  public Display display() {
    return new Display(columns(terminal.stdoutIsTerminal()), isColoured());
  }

  /** Returns whether standard output uses colors. */
  public boolean isColoured() {
    return terminal.stdoutIsTerminal()
        && environment.getOrDefault("NO_COLOR", "").isEmpty()
        && !environment.getOrDefault("TERM", "").equals("dumb");
  }

  /** Returns the maximum line length, or 0 if there is no limit. */
  private int columns(boolean isTerminal) {
    return Terminal.columns(environment)
        .orElseGet(() -> isTerminal ? terminal.size().get().columns() : 0);
  }

  /** Prints an error or a notice to standard error, prefixed with {@code baton:}. */
  public void printDiagnostic(String line) {
    err.println(
        WrappedText.fit(
            "baton: " + TerminalText.escape(line), columns(terminal.stderrIsTerminal())));
  }

  /** Prompts with a yes/no question, blocks until the user answers, and returns true for yes. */
  public boolean confirm(String question) {
    prompter.accept(TerminalText.escape(question) + " [y/N] ");
    try {
      StringBuilder answer = new StringBuilder();
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        answer.append((char) next);
      }
      return answer.toString().strip().matches("(?i)y|yes");
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Returns the actor name that is recorded in the history: {@code user@host}. */
  public String user() {
    String user = environment.getOrDefault("USER", System.getProperty("user.name", "unknown"));
    return user + "@" + host();
  }

  /** Returns the host name without a DNS lookup, which could take seconds. */
  public String host() {
    String variable = environment.get("HOSTNAME");
    if (variable != null && !variable.isEmpty()) {
      return variable;
    }
    String name = HostName.ofThisMachine();
    return name.isEmpty() ? environment.getOrDefault("COMPUTERNAME", "unknown") : name;
  }
}
