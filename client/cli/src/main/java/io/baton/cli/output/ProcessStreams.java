package io.baton.cli.output;

import io.baton.agent.internal.identity.HostName;
import io.baton.cli.text.Display;
import io.baton.cli.text.WrappedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * What surrounds the command.
 *
 * @param out data
 * @param err everything else
 * @param in answers to questions
 * @param interactive whether somebody is there to be asked
 * @param environment variables by name
 * @param terminal what {@code out} is shown on
 */
public record ProcessStreams(
    PrintStream out,
    PrintStream err,
    InputStream in,
    boolean interactive,
    Map<String, String> environment,
    Terminal terminal) {

  /** Surroundings without a terminal. */
  public ProcessStreams(
      PrintStream out,
      PrintStream err,
      InputStream in,
      boolean interactive,
      Map<String, String> environment) {
    this(out, err, in, interactive, environment, Terminal.NONE);
  }

  /**
   * This process's own. The start script asks for java.base's console, which is null without a
   * terminal in every version of Java.
   */
  @SuppressWarnings("SystemConsoleNull")
  public static ProcessStreams ofThisProcess() {
    boolean interactive = System.console() != null;
    return new ProcessStreams(
        new PrintStream(System.out, false, StandardCharsets.UTF_8),
        new PrintStream(System.err, true, StandardCharsets.UTF_8),
        System.in,
        interactive,
        System.getenv(),
        Terminal.ofThisProcess(
            Boolean.getBoolean("baton.terminal"),
            Boolean.getBoolean("baton.terminal.errors"),
            System.getenv()));
  }

  /** What people read on: a terminal of some width, or any width where programs may read along. */
  public Display display() {
    if (!terminal.live()) {
      return new Display(columns(false), false);
    }
    boolean coloured =
        environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "").equals("dumb");
    return new Display(columns(true), coloured);
  }

  /** How long a line may be; 0: any length. */
  private int columns(boolean shown) {
    return Terminal.columns(environment)
        .orElseGet(() -> shown ? terminal.size().get().columns() : 0);
  }

  /** A line beside the data: what went wrong, or what is worth knowing. */
  public void say(String line) {
    err.println(WrappedText.fit("baton: " + line, columns(terminal.errors())));
  }

  /** Asks a question that is answered with yes or no; blocks. */
  public boolean confirmed(String question) {
    err.print(question + " [y/N] ");
    err.flush();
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

  /** Who is at work, as the history shows it: {@code user@host}. */
  public String user() {
    String user = environment.getOrDefault("USER", System.getProperty("user.name", "unknown"));
    return user + "@" + host();
  }

  /** Without a look into DNS, which may take seconds. */
  public String host() {
    String variable = environment.get("HOSTNAME");
    if (variable != null && !variable.isEmpty()) {
      return variable;
    }
    String name = HostName.ofThisMachine();
    return name.isEmpty() ? environment.getOrDefault("COMPUTERNAME", "unknown") : name;
  }
}
