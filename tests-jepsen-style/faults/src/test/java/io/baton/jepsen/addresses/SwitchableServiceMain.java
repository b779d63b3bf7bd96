package io.baton.jepsen.addresses;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * An HTTP service without any Baton dependency. It serves requests after a POST to {@code /on} and
 * until a POST to {@code /off}, and responds with 503 at other times.
 */
public final class SwitchableServiceMain {
  private static final int BACKLOG = 1_024;
  private static final int OK = 200;
  private static final int NO_CONTENT = 204;
  private static final int UNAVAILABLE = 503;

  private static volatile boolean active;

  private SwitchableServiceMain() {}

  /** Returns the {@code baton run} arguments that run this service on the given port. */
  public static List<String> runArguments(int port, String linger) {
    String url = "http://127.0.0.1:" + port;
    return List.of(
        "--linger=" + linger,
        "--warm",
        "--on-active",
        url + "/on",
        "--on-passive",
        url + "/off",
        "--restarts",
        "0",
        "--restart-window",
        "1s",
        "--",
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Xmx64m",
        "-Dsun.net.httpserver.nodelay=true",
        "-cp",
        System.getProperty("java.class.path"),
        SwitchableServiceMain.class.getName(),
        Integer.toString(port));
  }

  /** Starts the service. The only argument is the port. */
  public static void main(String[] arguments) throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])),
            BACKLOG);
    server.createContext("/", exchange -> respond(exchange, active ? OK : UNAVAILABLE));
    server.createContext("/on", exchange -> setActive(exchange, true));
    server.createContext("/off", exchange -> setActive(exchange, false));
    server.setExecutor(Executors.newFixedThreadPool(4));
    server.start();
  }

  private static void setActive(HttpExchange exchange, boolean on) throws IOException {
    active = on;
    respond(exchange, NO_CONTENT);
  }

  private static void respond(HttpExchange exchange, int status) throws IOException {
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }
}
