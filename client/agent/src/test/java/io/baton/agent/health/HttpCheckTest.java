package io.baton.agent.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class HttpCheckTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private record Request(String method, Map<String, List<String>> headers, String body) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
  private final String origin = "http://127.0.0.1:" + server.getAddress().getPort();

  HttpCheckTest() throws IOException {
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** The path is the status, and the query the location. */
  private void respond(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(new Request(exchange.getRequestMethod(), exchange.getRequestHeaders(), body));
    URI uri = exchange.getRequestURI();
    if (uri.getQuery() != null) {
      exchange.getResponseHeaders().add("Location", uri.getQuery().replace("self", uri.toString()));
    }
    exchange.sendResponseHeaders(Integer.parseInt(uri.getPath().substring(1)), -1);
    exchange.close();
  }

  private Check check(String path, Map<String, String> settings) {
    return Checks.http(URI.create(origin + path), settings);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/200", "/204", "/304", "/302?/200", "/302?https://127.0.0.1:1/login"})
  void aSuccessOrARedirectToALoginPasses(String path) throws Exception {
    check(path, Map.of()).run();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/503", "/301?/503"})
  void anErrorFailsAlsoBehindARedirectAndCountsAsAResponse(String path) {
    assertThatThrownBy(check(path, Map.of())::run)
        .hasMessageEndingWith("returned status 503")
        .hasNoCause();
  }

  @Test
  void aRedirectLoopFails() {
    assertThatThrownBy(check("/302?self", Map.of())::run).hasMessageContaining("more than 10");
  }

  @Test
  void theListedStatusesJudgeTheFirstResponse() throws Exception {
    Map<String, String> settings = Map.of("status", "200-299, 429");

    check("/429", settings).run();
    assertThatThrownBy(check("/302?/200", settings)::run).hasMessageEndingWith("status 302");
  }

  @Test
  void theRequestHasTheMethodTheHeadersAndTheBody() throws Exception {
    check("/200", Map.of("method", "POST", "headers.host", "shop", "body", "gr\u00fcn")).run();
    check("/200", Map.of("method", "HEAD")).run();

    assertThat(requests).extracting(Request::method).containsExactly("POST", "HEAD");
    assertThat(requests.getFirst().body()).isEqualTo("gr\u00fcn");
    assertThat(requests.getFirst().headers()).containsEntry("Host", List.of("shop"));
    // Some servers with HTTP/2 disabled reject every request that has an Upgrade header.
    assertThat(requests.getLast().headers())
        .containsEntry("Host", List.of(origin.substring("http://".length())))
        .doesNotContainKey("Upgrade");
  }

  @Test
  void aSettingCannotAddALineToTheRequest() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check("/200", Map.of("headers.A", "b\r\nC: d")))
        .withMessageStartingWith("headers.A: ");
    assertThatIllegalArgumentException().isThrownBy(() -> check("/200", Map.of("statuses", "200")));
  }

  @Test
  void aFailureShowsNoPasswordAndNoQuery() {
    URI secret = URI.create(origin.replace("//", "//u:secret@") + "/503?key=secret");

    assertThatThrownBy(Checks.http(secret)::run).hasMessage(origin + "/503 returned status 503");
  }

  @Test
  void aSecretGoesOnlyToItsOrigin() throws Exception {
    URI uri = URI.create(origin + "/200");
    String others = origin + "0=Bearer other; " + origin.replace("http", "https") + "=Bearer other";

    new HttpCheck(uri, Map.of(), others).run();
    new HttpCheck(uri, Map.of(), origin + "=Basic dTpw==; " + origin + "=X-Key: k; " + others)
        .run();

    assertThat(requests.getFirst().headers()).doesNotContainKey("Authorization");
    assertThat(requests.getLast().headers())
        .containsEntry("Authorization", List.of("Basic dTpw=="))
        .containsEntry("X-key", List.of("k"));
    assertThatThrownBy(new HttpCheck(uri, Map.of(), "Bearer secret")::run)
        .hasMessageContainingAll("BATON_CHECK_AUTHORIZATION", origin + "=VALUE")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aSecretGoesToAnotherVirtualHostOnlyAtALoopbackAddress() throws Exception {
    Map<String, String> host = Map.of("headers.Host", "shop");
    new HttpCheck(URI.create(origin + "/200"), host, origin + "=Bearer t").run();

    String other = origin.replace("127.0.0.1", "0.0.0.0");
    assertThatThrownBy(new HttpCheck(URI.create(other + "/200"), host, other + "=Bearer t")::run)
        .hasMessageContaining("only to a loopback address");
    assertThat(requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok",
        "HTTP/1.1 200\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
        "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n",
        "HTTP/1.0 200 OK\nContent-Length: 0\n\n"
      })
  void aCompleteResponsePassesAlthoughItsConnectionStaysOpen(String response) throws Exception {
    try (ServerSocket raw = new ServerSocket(0, 1, LOOPBACK)) {
      FutureTask<Boolean> run = taskFor(raw);
      Thread.startVirtualThread(run);
      try (Socket client = raw.accept()) {
        client.getOutputStream().write(response.getBytes(UTF_8));
        assertThat(run.get()).isTrue();
      }
    }
  }

  @Test
  void anInterruptEndsTheWaitForABodyThatNeverComes() throws Exception {
    try (ServerSocket raw = new ServerSocket(0, 1, LOOPBACK)) {
      FutureTask<Boolean> run = taskFor(raw);
      Thread runner = Thread.ofPlatform().start(run);
      try (Socket client = raw.accept()) {
        client.getOutputStream().write("HTTP/1.1 200\r\nContent-Length: 2\r\n\r\n".getBytes(UTF_8));
        runner.interrupt();
        assertThatThrownBy(run::get).cause().hasCauseInstanceOf(IOException.class);
      }
    }
  }

  @Test
  void aRefusedConnectionIsNoResponse() {
    stop();

    assertThatThrownBy(check("/200", Map.of())::run)
        .hasMessageStartingWith("cannot connect")
        .hasCauseInstanceOf(IOException.class);
  }

  private static FutureTask<Boolean> taskFor(ServerSocket raw) {
    return new FutureTask<>(() -> {
      Checks.http(URI.create("http://127.0.0.1:" + raw.getLocalPort())).run();
      return true;
    });
  }
}
