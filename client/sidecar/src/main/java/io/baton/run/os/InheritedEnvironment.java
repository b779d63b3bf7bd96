package io.baton.run.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state that a new process inherits, limited to the parts that a shell or a JVM in between
 * would change. Limits, umask and working directory pass through both unchanged.
 *
 * @param environment {@code NAME=value} entries, in their original order; see {@link NativeText}
 * @param blockedSignals see {@link Signal#mask}
 * @param descriptors the open file descriptors above 2
 */
public record InheritedEnvironment(
    List<String> environment, long blockedSignals, long ignoredSignals, List<Integer> descriptors) {
  /**
   * The variable in which the launcher saves the blocked and ignored signals in hexadecimal, then
   * the descriptors.
   */
  private static final String SAVED_STATE = "BATON_INHERITED";

  /**
   * The prefix of the variables in which the launcher saves the environment, in Base64. Their names
   * end in 0, 1, and so on.
   */
  private static final String SAVED_ENVIRONMENT = "BATON_INHERITED_ENVIRONMENT_";

  public InheritedEnvironment {
    environment = List.copyOf(environment);
    descriptors = List.copyOf(descriptors);
  }

  /** Returns whether the launcher script started this JVM to supervise a command. */
  public static boolean wasSavedByLauncher() {
    return System.getenv(SAVED_STATE) != null;
  }

  /**
   * Returns what the launcher script inherited from its caller. Without the launcher, returns this
   * JVM's environment and default signal settings.
   */
  public static InheritedEnvironment fromLauncher() throws IOException {
    String state = System.getenv(SAVED_STATE);
    if (state == null) {
      return new InheritedEnvironment(ownEnvironment(), 0, 0, List.of());
    }
    StringBuilder base64 = new StringBuilder();
    for (int i = 0; System.getenv(SAVED_ENVIRONMENT + i) != null; i++) {
      base64.append(System.getenv(SAVED_ENVIRONMENT + i));
    }
    String[] words = state.strip().split("\\s+", -1);
    List<Integer> descriptors = new ArrayList<>();
    for (int i = 2; i < words.length; i++) {
      descriptors.add(Integer.valueOf(words[i]));
    }
    return new InheritedEnvironment(
        NativeText.decodeAll(Base64.getDecoder().decode(base64.toString())),
        Long.parseUnsignedLong(words[0], 16),
        Long.parseUnsignedLong(words[1], 16),
        descriptors);
  }

  /** Returns this JVM's own environment, without what the launcher saved in it. */
  public static List<String> ownEnvironment() throws IOException {
    List<String> entries = NativeText.decodeAll(Files.readAllBytes(Path.of("/proc/self/environ")));
    entries.removeIf(entry -> entry.startsWith(SAVED_STATE));
    return entries;
  }

  /** Returns the value of an environment variable. */
  public Optional<String> variable(String name) {
    for (String entry : environment) {
      if (entry.startsWith(name + "=")) {
        return Optional.of(entry.substring(name.length() + 1));
      }
    }
    return Optional.empty();
  }

  /** Returns a copy without these environment variables. */
  public InheritedEnvironment without(Iterable<String> names) {
    List<String> entries = new ArrayList<>(environment);
    for (String name : names) {
      String prefix = name + "=";
      entries.removeIf(entry -> entry.startsWith(prefix));
    }
    return new InheritedEnvironment(entries, blockedSignals, ignoredSignals, descriptors);
  }

  /** Returns a copy in which these environment variables are added or replaced. */
  public InheritedEnvironment with(Map<String, String> variables) {
    List<String> entries = new ArrayList<>(without(variables.keySet()).environment);
    variables.forEach((name, value) -> entries.add(name + "=" + value));
    return new InheritedEnvironment(entries, blockedSignals, ignoredSignals, descriptors);
  }
}
