package jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The tests' Spring Boot application. It behaves like service.py, and has no Baton settings. */
@SpringBootApplication(proxyBeanMethods = false)
public class EmbeddedApplication {
  private static final String POD = System.getenv("HOSTNAME");
  private static final String RELEASE = System.getenv().getOrDefault("RELEASE", "first");

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final DatagramChannel workLog = DatagramChannel.open();
  private volatile UUID activation;

  public static void main(String[] args) {
    SpringApplication.run(EmbeddedApplication.class, args);
  }

  EmbeddedApplication() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/", this::respond);
    server.start();
    timer.scheduleWithFixedDelay(this::work, 0, 20, MILLISECONDS);
  }

  @OnActive
  public void promote() {
    UUID current = UUID.randomUUID();
    report(current);
    if (RELEASE.equals("fails")) {
      throw new IllegalStateException("this release cannot be activated");
    }
    if (RELEASE.equals("crashes")) {
      timer.schedule(() -> Runtime.getRuntime().halt(1), 5, SECONDS);
    }
    activation = current;
  }

  @OnPassive
  public synchronized void demote() {
    activation = null;
  }

  private synchronized void work() {
    if (activation != null) {
      report(activation);
    }
  }

  private void report(UUID current) {
    String line = POD + " " + RELEASE + " " + current + " " + System.nanoTime();
    try {
      workLog.send(UTF_8.encode(line), new InetSocketAddress("10.99.0.1", 9000));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    UUID current = activation;
    try (exchange) {
      exchange.sendResponseHeaders(current == null ? 503 : 200, 0);
      exchange.getResponseBody().write((POD + " " + current).getBytes(UTF_8));
    }
  }
}
