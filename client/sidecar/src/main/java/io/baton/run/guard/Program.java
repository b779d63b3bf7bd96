package io.baton.run.guard;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A program for the guard to run.
 *
 * @param variables added to the environment that {@code baton run} was started with
 */
public record Program(List<String> arguments, Map<String, String> variables) {
  /** The shell for command lines. In an image without one, the launcher names Baton's own. */
  public static final String SHELL = System.getProperty("baton.shell", "/bin/sh");

  public Program {
    arguments = List.copyOf(arguments);
    variables = Collections.unmodifiableMap(new LinkedHashMap<>(variables));
  }

  /** Returns the program that runs a shell command line. */
  public static Program shell(String line, Map<String, String> variables) {
    return new Program(List.of(SHELL, "-c", line), variables);
  }
}
