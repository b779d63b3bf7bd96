package jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The tests' Spring Boot application. It responds like service.py, and has no settings. */
@SpringBootApplication(proxyBeanMethods = false)
public class EmbeddedApplication {
  private static volatile UUID activation;

  public static void main(String[] args) throws IOException {
    SpringApplication.run(EmbeddedApplication.class, args);
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/", EmbeddedApplication::respond);
    server.start();
  }

  @OnActive
  public void promote() {
    activation = UUID.randomUUID();
  }

  @OnPassive
  public void demote() {
    activation = null;
  }

  private static void respond(HttpExchange exchange) throws IOException {
    UUID current = activation;
    try (exchange) {
      exchange.sendResponseHeaders(current == null ? 503 : 200, 0);
      exchange.getResponseBody().write((System.getenv("HOSTNAME") + " " + current).getBytes(UTF_8));
    }
  }
}
