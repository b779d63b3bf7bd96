package io.baton.coordinator.launch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line of {@code baton server}.
 *
 * <p>picocli is not used, because it costs 90 ms of CPU time at every start, and the open-ended
 * flags would still need a parser.
 *
 * @param config the path of the configuration file, or null if none was given
 * @param devApi the API address of a development server
 * @param apiGiven whether {@code devApi} was set with {@code --api}
 * @param flags the configuration overrides by key, without the leading dashes
 */
public record ServerArguments(
    boolean help,
    boolean version,
    boolean check,
    boolean dev,
    @Nullable String config,
    String devApi,
    boolean apiGiven,
    Map<String, String> flags) {
  public static final String USAGE =
      """
      Usage: baton server --config FILE [--KEY=VALUE ...]
             baton server --check --config FILE
             baton server --dev [--api HOST:PORT]
             baton server --prepare

        --config FILE   the cluster configuration; use the same file on every node
        --check         validate the configuration, print the effective settings and exit
        --KEY=VALUE     set a configuration key, for example --node.id=n1; flags override the
                        environment (BATON_NODE_ID), which overrides the file
        --dev           run one coordinator in a temporary directory, for development; groups
                        are created on first join, and agents rejoin after a restart
        --api HOST:PORT the API address of a --dev server; HTTP and Raft use the next two ports
                        (default: 127.0.0.1:7000, or 127.0.0.1:7010 on macOS if AirPlay
                        occupies port 7000). In a container, use 0.0.0.0:7000 with --insecure=true;
                        the server then advertises its host name
        --prepare       build the AppCDS archive, which speeds up later starts, and exit; must be
                        the only option, and is not available on Windows
        --version       print the version
        --help          print this help
      """;

  /** Thrown if the command line is invalid. */
  public static final class UsageException extends Exception {
    public UsageException(String message) {
      super(message);
    }
  }

  /** Parses the arguments. A leading {@code server} argument is ignored. */
  public static ServerArguments parse(List<String> arguments) throws UsageException {
    Parser parser = new Parser();
    int first = !arguments.isEmpty() && arguments.get(0).equals("server") ? 1 : 0;
    for (int i = first; i < arguments.size(); i++) {
      String next = i + 1 < arguments.size() ? arguments.get(i + 1) : null;
      if (parser.parseArgument(arguments.get(i), next)) {
        i++;
      }
    }
    return parser.build();
  }

  private static final class Parser {
    private boolean help;
    private boolean version;
    private boolean check;
    private boolean dev;
    private @Nullable String config;
    private @Nullable String api;
    private final Map<String, String> flags = new LinkedHashMap<>();

    /** Parses one argument, and returns whether it also consumed the next one as its value. */
    boolean parseArgument(String argument, @Nullable String next) throws UsageException {
      if (!argument.startsWith("--") || argument.length() == 2) {
        throw new UsageException("unexpected argument '" + argument + "'");
      }
      int equals = argument.indexOf('=');
      String name = equals < 0 ? argument.substring(2) : argument.substring(2, equals);
      if (name.equals("prepare")) {
        throw new UsageException(
            "--prepare must be the only option, and requires the launcher script bin/baton");
      }
      if (equals < 0 && trySetSwitch(name)) {
        return false;
      }
      String value = equals < 0 ? next : argument.substring(equals + 1);
      if (value == null) {
        throw new UsageException("--" + name + " needs a value");
      }
      set(name, value);
      return equals < 0;
    }

    private boolean trySetSwitch(String name) {
      switch (name) {
        case "help" -> help = true;
        case "version" -> version = true;
        case "check" -> check = true;
        case "dev" -> dev = true;
        default -> {
          return false;
        }
      }
      return true;
    }

    private void set(String name, String value) {
      switch (name) {
        case "config" -> config = value;
        case "api" -> api = value;
        default -> flags.put(name, value);
      }
    }

    ServerArguments build() throws UsageException {
      boolean infoOnly = help || version;
      if (!infoOnly && dev == (config != null)) {
        throw new UsageException("specify either --config FILE or --dev");
      }
      if (!infoOnly && check && dev) {
        throw new UsageException("--check requires --config and cannot be used with --dev");
      }
      if (api != null && !dev) {
        throw new UsageException(
            "--api requires --dev; otherwise, set the addresses in the configuration file");
      }
      return new ServerArguments(
          help,
          version,
          check,
          dev,
          config,
          api == null ? DevMode.DEFAULT_API : api,
          api != null,
          flags);
    }
  }
}
