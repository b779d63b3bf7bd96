package io.baton.agent.health;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Factory methods for common health checks.
 *
 * <pre>{@code
 * builder.check("database", Checks.tcp("localhost", 5432));
 * }</pre>
 *
 * <p>Each check stops when it is interrupted, except during an uninterruptible system call: the DNS
 * lookup in {@link #tcp}, or access to an unresponsive file system, such as a lost NFS mount, in
 * {@link #diskSpace}.
 */
public final class Checks {
  private static final int FIRST_REDIRECT_STATUS = 300;
  private static final int FIRST_SUCCESS_STATUS = 200;

  private Checks() {}

  /**
   * Returns a check that passes if a GET request returns a status from 200 to 299. Redirects are
   * not followed. The request uses HTTP/1.1, because some servers reject clients that offer HTTP/2.
   *
   * @param uri the HTTP or HTTPS address to request
   */
  public static Check http(URI uri) {
    HttpRequest request = HttpRequest.newBuilder(uri).version(HttpClient.Version.HTTP_1_1).build();
    return () -> {
      int status = Http.CLIENT.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
      if (status < FIRST_SUCCESS_STATUS || status >= FIRST_REDIRECT_STATUS) {
        throw new IOException(uri + " returned status " + status);
      }
    };
  }

  /** Holds the HTTP client, which is created lazily because it starts threads. */
  private static final class Http {
    static final HttpClient CLIENT = HttpClient.newHttpClient();
  }

  /** Returns a check that passes if a TCP connection to the host and port can be opened. */
  public static Check tcp(String host, int port) {
    return () -> {
      try (SocketChannel channel = SocketChannel.open()) {
        channel.connect(new InetSocketAddress(host, port));
      } catch (UnresolvedAddressException e) {
        throw new IOException(host + ": unknown host", e);
      } catch (ConnectException e) {
        throw new IOException(host + ":" + port + ": " + e.getMessage(), e);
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
      long usableBytes = Files.getFileStore(path).getUsableSpace();
      if (usableBytes < bytes) {
        throw new IOException(
            path + " has " + usableBytes + " bytes left; " + bytes + " are needed");
      }
    };
  }

  /**
   * Returns a check that runs a command, and passes if it exits with code 0. Otherwise the
   * command's last line of output is the reason for the failure.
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
