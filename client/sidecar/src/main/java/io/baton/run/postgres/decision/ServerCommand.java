package io.baton.run.postgres.decision;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the user's command says about the server's files.
 *
 * @param directory the value of {@code -D}, or empty
 * @param configFile the value of {@code config_file}, or empty
 */
public record ServerCommand(String directory, String configFile) {
  /**
   * Parses the arguments after the program.
   *
   * @param defaultDirectory the value of {@code PGDATA}
   * @throws IllegalArgumentException if they fix a setting that Baton has to change at run time
   */
  public static ServerCommand parse(List<String> arguments, String defaultDirectory) {
    Map<String, String> settings = settings(arguments);
    for (String name : ServerSettings.MANAGED) {
      if (settings.containsKey(name)) {
        throw new IllegalArgumentException(
            "Baton manages " + name + "; remove it from the command");
      }
    }
    String directory = settings.getOrDefault("-D", defaultDirectory);
    String configFile = settings.getOrDefault("config_file", "");
    if (directory.isEmpty() && configFile.isEmpty()) {
      throw new IllegalArgumentException("the command names no data directory; add -D DIRECTORY");
    }
    return new ServerCommand(directory, configFile);
  }

  /** Returns the values that the arguments give to {@code -D}, and to settings by their name. */
  public static Map<String, String> settings(List<String> arguments) {
    Map<String, String> settings = new HashMap<>();
    String previous = "";
    for (String word : arguments) {
      String argument = previous.equals("-D") || previous.equals("-c") ? previous + word : word;
      previous = argument;
      int equals = argument.indexOf('=');
      if (argument.startsWith("-D") && argument.length() > 2) {
        settings.put("-D", argument.substring(2));
      } else if ((argument.startsWith("-c") || argument.startsWith("--")) && equals > 0) {
        String name = argument.substring(2, equals).replace('-', '_').toLowerCase(Locale.ROOT);
        settings.put(name, argument.substring(equals + 1));
      }
    }
    return settings;
  }
}
