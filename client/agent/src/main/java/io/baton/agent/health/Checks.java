package io.baton.agent.health;

import io.baton.agent.ReportableException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Factory methods for common health checks.
 *
 * <pre>{@code
 * builder.check("database", Checks.tcp("localhost", 5432));
 * }</pre>
 *
 * <p>Each check stops when it is interrupted, except during an uninterruptible system call: the DNS
 * lookup in {@link #tcp} and {@link #http}, or access to an unresponsive file system, such as a
 * lost NFS mount, in {@link #diskSpace}.
 */
public final class Checks {
  private Checks() {}

  /**
   * Returns a check that passes if a GET request returns a status from 200 to 399. Redirects to the
   * same scheme, host and port are followed. Each run uses HTTP/1.1 on a new connection, and no
   * proxy.
   *
   * <p>The {@code Authorization} header comes from the environment variable {@code
   * BATON_CHECK_AUTHORIZATION}, which has entries such as {@code http://127.0.0.1:8080=Bearer
   * TOKEN}, separated by semicolons. A failure shows neither the URI's user nor its query.
   *
   * @param uri the HTTP or HTTPS address to request
   */
  public static Check http(URI uri) {
    return http(uri, Map.of());
  }

  /**
   * Returns a check like {@link #http(URI)}, with the settings that it can have in a group file.
   *
   * <pre>{@code
   * Checks.http(uri, Map.of("status", "200-299, 429", "headers.Host", "shop.example.com"));
   * }</pre>
   *
   * @param settings {@code status} (the codes that pass; no redirect is followed then), {@code
   *     method}, {@code headers.NAME}, {@code body}, {@code tls-trust} (a PEM file with the CAs, or
   *     {@code any} to verify nothing) and {@code tls-server-name}
   * @throws IllegalArgumentException if the URI or a setting is invalid
   */
  public static Check http(URI uri, Map<String, String> settings) {
    return new HttpCheck(uri, settings, System.getenv().getOrDefault(HttpCheck.VARIABLE, ""));
  }

  /** Returns a check that passes if a TCP connection to the host and port can be opened. */
  public static Check tcp(String host, int port) {
    return () -> {
      try (SocketChannel channel = SocketChannel.open()) {
        channel.connect(new InetSocketAddress(host, port));
      } catch (UnresolvedAddressException e) {
        throw new ReportableException(host + ": unknown host");
      } catch (ConnectException e) {
        // The message is the operating system's, such as "Connection refused".
        e.setStackTrace(new StackTraceElement[0]);
        throw new ReportableException(host + ":" + port + ": " + e.getMessage(), e);
      }
    };
  }

  /**
   * Returns a check that passes if a file system has enough free space.
   *
   * @param path any path on the file system
   * @param bytes the number of bytes that must be available to this process
   */
  public static Check diskSpace(Path path, long bytes) {
    return () -> {
      if (Files.notExists(path)) {
        throw new ReportableException(path + " does not exist");
      }
      long usableBytes = Files.getFileStore(path).getUsableSpace();
      if (usableBytes < bytes) {
        throw new ReportableException(
            path + " has " + usableBytes + " bytes left; " + bytes + " are needed");
      }
    };
  }

  /**
   * Returns a check that runs a command, and passes if it exits with code 0. Otherwise the cluster
   * gets the exit code, and this member's log the last line of output.
   *
   * @param commandAndArguments the program and its arguments, which no shell interprets
   */
  public static Check command(String... commandAndArguments) {
    return new CommandCheck(List.of(commandAndArguments));
  }

  /**
   * Returns a check that passes if a server reports SERVING through the gRPC health checking
   * protocol. The check connects without TLS and without a proxy.
   *
   * @param address the server's {@code host:port}
   * @param service the name of the service to check, or an empty string for the whole server
   */
  public static Check grpc(String address, String service) {
    return new GrpcCheck(address, service);
  }
}
