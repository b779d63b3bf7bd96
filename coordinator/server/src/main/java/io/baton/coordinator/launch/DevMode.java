package io.baton.coordinator.launch;

import io.baton.coordinator.launch.ServerArguments.UsageException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The address, configuration and temporary directory of {@code baton server --dev}. */
public final class DevMode {
  public static final String BANNER =
      "NOT HIGHLY AVAILABLE: a single coordinator, for development only";

  static final String DEFAULT_API = "127.0.0.1:7000";
  static final String FALLBACK_API = "127.0.0.1:7010";
  public static final String FALLBACK_NOTICE =
      "Port 7000 is in use, probably by AirPlay Receiver. Listening on %1$s instead: use that as the endpoint, for example BATON_ENDPOINTS=%1$s"
          .formatted(FALLBACK_API);

  private static final int DEFAULT_PORT = 7000;
  private static final String NAME = "[A-Za-z0-9.-]+";
  private static final Pattern API =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|" + NAME + "):([0-9]{1,5})");
  private static final int MAX_API_PORT = 65_533;

  private DevMode() {}

  /**
   * Returns the address to listen on if {@code --api} is not given. macOS runs AirPlay Receiver on
   * port 7000. If the next port is occupied too, another coordinator is running, and startup must
   * fail as usual.
   */
  public static String defaultApi(String osName, IntPredicate isFree) {
    boolean airPlay =
        osName.startsWith("Mac") && !isFree.test(DEFAULT_PORT) && isFree.test(DEFAULT_PORT + 1);
    return airPlay ? FALLBACK_API : DEFAULT_API;
  }

  /** Returns whether a server can listen on the given port of the loopback address. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** Adds advice to the message if startup failed because a port is occupied. */
  public static IOException withRemedy(IOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException) {
        return new IOException(
            failure.getMessage()
                + "; choose three free consecutive ports with --api, for example --api "
                + FALLBACK_API,
            failure);
      }
    }
    return failure;
  }

  /**
   * Returns the YAML configuration of a single-coordinator cluster.
   *
   * <p>On a wildcard address, the coordinator advertises its host name. Clients that cannot resolve
   * a container's name keep using their own endpoint. A loopback address or a container's IP
   * address could instead lead them to another development server, which they would then join.
   */
  public static String configuration(String api, String hostname) throws UsageException {
    Matcher matcher = API.matcher(api);
    int port = matcher.matches() ? Integer.parseInt(matcher.group(2)) : 0;
    if (port < 1 || port > MAX_API_PORT) {
      throw new UsageException(
          "--api: '%s' is not host:port, with a host name or an IP address, and a port from 1 to %s"
              .formatted(api.replaceFirst(".*@", "***@"), MAX_API_PORT));
    }
    String host = matcher.group(1);
    boolean wildcard = host.equals("0.0.0.0") || host.equals("[::]");
    String ownName = hostname.matches(NAME) ? hostname : "localhost";
    return """
    cluster: dev
    node: {id: dev}
    coordinators:
      - id: dev
        api: {bind: "%1$s:%4$s", advertise: "%2$s:%4$s"}
        http: {bind: "%1$s:%5$s", advertise: "%2$s:%5$s"}
        raft: "%3$s:%6$s"
    """
        .formatted(
            host,
            wildcard ? ownName : host,
            wildcard ? "127.0.0.1" : host,
            port,
            port + 1,
            port + 2);
  }

  /** Returns the error for an address that needs {@code --insecure=true}. */
  public static UsageException exposed(String api) {
    return new UsageException(
        "--api: "
            + api
            + " is not a loopback address, so anyone who can reach it controls the coordinator;"
            + " add --insecure=true to accept that. In a container, also publish the port only"
            + " locally, as with -p 127.0.0.1:7000:7000");
  }

  public static Path temporaryDirectory() throws IOException {
    return Files.createTempDirectory("baton-dev-");
  }

  /**
   * Deletes a directory tree on a best-effort basis. Files that cannot be deleted are left for the
   * operating system to clean up.
   */
  public static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      List<Path> leavesFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : leavesFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      System.err.println("could not delete " + directory + ": " + e.getMessage());
    }
  }
}
