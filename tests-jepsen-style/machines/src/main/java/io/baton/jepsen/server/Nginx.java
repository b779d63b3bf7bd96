package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** An nginx that serves one text or a given site, which needs {@link Need#NGINX}. */
public final class Nginx extends Server {
  /** Creates a server that is not running yet. */
  public Nginx(Machine machine) {
    super(machine, "nginx");
    serve("first");
  }

  /** Sets the text, which takes effect at the next start or reload. */
  public void serve(String text) {
    configure("server { listen %s; return 200 \"%s\"; }".formatted(address(), text));
  }

  /** Sets the contents of the {@code http} block, which must listen on {@link #port}. */
  public void configure(String site) {
    machine()
        .write(
            directory() + "/nginx.conf",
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
              %s
            }
            """
                .formatted(site));
  }

  @Override
  public List<String> command() {
    return concat(daemonCommand(), "-g", "daemon off;");
  }

  /** Returns the command that starts the server as a daemon, and then exits. */
  public List<String> daemonCommand() {
    return List.of("nginx", "-p", directory().toString(), "-c", "nginx.conf", "-e", "error.log");
  }

  /** Returns the text that the server responds with now, if it does. */
  public Optional<String> response() {
    return get("http://" + address() + "/");
  }

  @Override
  public boolean responds() {
    return response().isPresent();
  }

  /** Returns the body of a page of any HTTP server, if the server responds with 200. */
  public static Optional<String> get(String url) {
    try {
      HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection();
      request.setRequestProperty("Connection", "close");
      request.setReadTimeout(120_000);
      try (InputStream body = request.getInputStream()) {
        return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }
}
