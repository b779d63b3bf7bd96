package io.baton.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes a command that hands its work to a daemon, such as {@code systemctl start}. The guard
 * cannot kill that work. Only the arguments are examined, and not the scripts that they name.
 */
public final class DelegatedWork {
  private static final String USE_UNIT = "use baton run --unit UNIT instead";
  private static final String RUN_INSIDE = "run baton run inside the container instead";
  private static final String RUN_DIRECTLY = "make the program itself the command of baton run";

  /** A daemon's client, which starts work if one of its arguments is among the verbs. */
  private record Client(String names, Set<String> verbs, String remedy) {}

  private static final List<Client> CLIENTS =
      List.of(
          new Client(
              "systemctl", Set.of("start", "restart", "reload-or-restart", "--now"), USE_UNIT),
          new Client(
              "service|invoke-rc\\.d|/etc/init\\.d/.+", Set.of("start", "restart"), USE_UNIT),
          new Client(
              "(docker|podman)(-compose)?|nerdctl|ctr|lxc|incus|machinectl",
              Set.of("run", "start", "restart", "up", "exec", "launch"),
              RUN_INSIDE),
          new Client(
              "supervisorctl|pm2|sv|rc-service|monit|circusctl",
              Set.of("start", "restart", "up"),
              RUN_DIRECTLY));

  /** The programs that run their arguments, each with its options that take a separate value. */
  private static final Map<String, String> WRAPPERS =
      Map.of(
          "sudo|doas", "-[A-Za-z]*[ugCDhpRT]|--user|--group|--chdir",
          "env", "-[uC]|--unset|--chdir",
          "nice|ionice", "-[nc]",
          "timeout", "-[sk]|--signal|--kill-after",
          "runuser|setpriv", "-[ug]|--user|--group|--reuid|--regid",
          "exec|nohup|setsid|time|stdbuf|if|then|else|while|until|do|!|\\{", "");

  private static final Pattern SHELL_TOKEN =
      Pattern.compile("([;&|()\\n])|(?:'[^']*+'|\"[^\"]*+\"|[^\\s;&|()'\"]++)++");

  private DelegatedWork() {}

  /** Returns a warning that names the safe way, or empty if no delegation is recognized. */
  public static Optional<String> find(List<String> command) {
    if (command.isEmpty()) {
      return Optional.empty();
    }
    String path = command.get(0);
    String name = path.substring(path.lastIndexOf('/') + 1);
    List<String> arguments = command.subList(1, command.size());
    if (path.matches("(?s)\\w+=.*")) {
      return find(arguments);
    }
    if (name.equals("systemd-run") && !arguments.contains("--scope")) {
      return Optional.of(warning(name, RUN_DIRECTLY));
    }
    for (Client client : CLIENTS) {
      if ((name.matches(client.names()) || path.matches(client.names()))
          && !Collections.disjoint(arguments, client.verbs())) {
        return Optional.of(warning(name, client.remedy()));
      }
    }
    if (name.matches("(a|ba|da|k|z)?sh|su|runuser")) {
      for (int i = 0; i + 1 < arguments.size(); i++) {
        if (arguments.get(i).matches("-[a-z]*c[a-z]*|--command")) {
          return findInShellLine(arguments.get(i + 1));
        }
      }
    }
    return WRAPPERS.entrySet().stream()
        .filter(wrapper -> name.matches(wrapper.getKey()))
        .findAny()
        .flatMap(wrapper -> find(wrappedCommand(arguments, wrapper.getValue())));
  }

  private static String warning(String client, String remedy) {
    return client
        + " hands the work to a daemon, so Baton cannot stop it when the lease ends; "
        + remedy;
  }

  /** Skips a wrapper's options, and a number such as the duration of {@code timeout}. */
  private static List<String> wrappedCommand(List<String> arguments, String optionsWithValue) {
    int start = 0;
    while (start < arguments.size() && arguments.get(start).matches("-.*|[0-9.]+[smhd]?")) {
      start += arguments.get(start).matches(optionsWithValue) ? 2 : 1;
    }
    return arguments.subList(Math.min(start, arguments.size()), arguments.size());
  }

  private static Optional<String> findInShellLine(String line) {
    List<String> words = new ArrayList<>();
    for (Matcher token = SHELL_TOKEN.matcher(line + "\n"); token.find(); ) {
      if (token.group(1) == null) {
        words.add(token.group().replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"));
        continue;
      }
      Optional<String> found = find(words);
      if (found.isPresent()) {
        return found;
      }
      words.clear();
    }
    return Optional.empty();
  }
}
