package io.baton.jepsen.programs;

import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The configuration of an nginx that daemonizes, and serves one text on a port of its own. */
final class Nginx {
  private final int port = FreePorts.free(1).get(0);
  private final Path directory;

  Nginx(Path directory) throws IOException {
    this.directory = Files.createDirectory(directory);
    configure("first");
  }

  /** Rewrites the configuration file. */
  void configure(String text) throws IOException {
    Files.writeString(
        directory.resolve("nginx.conf"),
        """
        pid nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path temp;
          fastcgi_temp_path temp;
          proxy_temp_path temp;
          scgi_temp_path temp;
          uwsgi_temp_path temp;
          server {
            listen 127.0.0.1:%d;
            return 200 "%s";
          }
        }
        """
            .formatted(port, text));
  }

  List<String> command() {
    return List.of(
        "nginx", "-p", directory.toString(), "-c", "nginx.conf", "-e", directory + ".log");
  }

  /** Returns the text that it serves, if it does. */
  Optional<String> response() {
    return Tools.get(port, "/");
  }

  boolean responds() {
    return response().isPresent();
  }
}
