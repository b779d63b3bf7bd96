package io.baton.coordinator.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.FakeCoordinator;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.http.HttpServerPort;
import io.baton.http.PageAuthorizer;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.baton.tls.Keys;
import io.baton.tls.Tokens;
import io.baton.tls.authority.Authority;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the status page's HTTP port against the real API and authentication, with real certificates
 * and accounts.
 */
@Timeout(120)
@Tag(Tier.SLOW)
final class StatusPageTest {
  private static final SocketFactory PLAIN = SocketFactory.getDefault();
  private static final String JSON = "Content-Type: application/json\r\n";
  private static final int STREAMS = 2;

  private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Path directory;
  private final Authority authority;
  private final TrustSettings trust;
  private final FakeCoordinator leader;
  private int port;

  StatusPageTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    authority = Authority.create(directory.resolve("ca"), tomorrow);
    trust = new TrustSettings(issue("coordinator-n1"), TlsMode.REQUIRE, List.of("coordinator-*"));
    leader = secured("n1");
    serve(leader, trust);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable resource : opened) {
      resource.close();
    }
  }

  @Test
  void servesStaticFilesToAnyoneButNoOtherJarResources() throws IOException {
    assertThat(get(PLAIN, "/")).contains(" 302 ", "location: ui/");
    assertThat(get(PLAIN, "/ui")).contains(" 302 ", "location: ui/");
    assertThat(get(PLAIN, "/ui/")).contains(" 200 ", "text/html", "default-src 'none'", "main.js");
    assertThat(get(PLAIN, "/ui/main.js")).contains(" 200 ", "text/javascript");
    for (String path :
        List.of("../launch/version.properties", "Frame.class", "%2e%2e/ui/main.js", "no.js")) {
      assertThat(get(PLAIN, "/ui/" + path)).as(path).contains(" 404 ");
    }
  }

  @Test
  void readingRequiresAtLeastTheViewerRole() throws Exception {
    SocketFactory agent = tls("web-1");
    assertThat(get(PLAIN, "/ui/api/stream")).contains(" 401 ");
    assertThat(get(agent, "/ui/api/stream")).contains(" 403 ", "requires the role viewer");
    assertThat(post(agent, "ListMembers", JSON, "{}")).contains(" 403 ");
    assertThat(post(PLAIN, "ListEvents", JSON + token("viewer"), "{}")).contains(" 401 ");
    assertThat(post(tls(), "ListEvents", JSON + token("nobody"), "{}")).contains(" 401 ");
    assertThat(post(tls(), "ListEvents", JSON + token("viewer"), "{}"))
        .contains(" 200 ", "GROUP_CREATED");
    assertThat(leader.audit)
        .anyMatch(line -> line.startsWith("refused who=\"web-1 (certificate)\" from=127.0.0.1"));
  }

  @Test
  void theStreamReportsGroupChangesUntilItsAccountIsRevoked() throws Exception {
    BufferedReader stream = send(tls(), "GET /ui/api/stream", token("viewer"), "");
    assertThat(nextEvent(stream, "groups"))
        .contains("\"name\":\"web\"", "web has not had a member");
    assertThat(nextEvent(stream, "tick")).contains("viewer (token)", "\"mayOperate\":false");

    leader.apply(new GroupCommand.CreateGroup("db", GroupSpec.DEFAULT));
    assertThat(nextEvent(stream, "groups")).contains("\"name\":\"db\"").doesNotContain("web");
    leader.apply(new GroupCommand.DeleteGroup("db", 0));
    assertThat(nextEvent(stream, "removed")).isEqualTo("data: [\"db\"]");

    leader.apply(grant("viewer", Account.Role.NONE));
    assertThat(nextEvent(stream, "refused")).contains("403", "has no role");
    assertThat(readResponse(stream)).isBlank();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void eachStreamShowsOnlyTheCurrentGroupsOfItsAccount() throws Exception {
    leader.apply(new GroupCommand.CreateGroup("mail", GroupSpec.DEFAULT));
    leader.apply(grantTeam("web"));
    BufferedReader team = send(tls(), "GET /ui/api/stream", token("team"), "");
    BufferedReader all = send(tls(), "GET /ui/api/stream", token("viewer"), "");
    assertThat(nextEvent(team, "groups")).contains("web").doesNotContain("mail");
    assertThat(nextEvent(team, "tick"))
        .contains("\"mayOperate\":true", "\"limited\":true", "\"silentMillis\":[-1]");
    assertThat(nextEvent(all, "groups")).contains("web", "mail");

    leader.apply(grantTeam("mail"));
    assertThat(nextEvent(team, "removed")).isEqualTo("data: [\"web\"]");
    assertThat(nextEvent(team, "groups")).contains("mail");
  }

  @Test
  void aFollowerKeepsALimitedOperatorToItsGroups() throws Exception {
    FakeCoordinator follower = secured("n2");
    for (FakeCoordinator each : List.of(leader, follower)) {
      each.apply(grantTeam("mail"));
    }
    follower.api.hint = new LeaderHint(1, "n1", "127.0.0.1:" + leader.server.port());
    serve(follower, trust);
    SocketFactory team = tls("team");
    String request =
        "{\"id\":{\"client\":\"" + UUID.randomUUID() + "\",\"sequence\":1},\"group\":\"web\"}";

    assertThat(post(team, "ListEvents", JSON, "{}")).contains(" 200 ").doesNotContain("web");
    assertThat(drain(team, "")).contains(" 403 ", "whole cluster");
    assertThat(post(team, "Switchover", JSON, request)).contains(" 403 ", "only for mail");
    assertThat(post(team, "Switchover", JSON, request.replace("web", "mail"))).contains(" 404 ");
    assertThat(post(team, "GetMove", JSON, "{\"group\":\"web\",\"id\":1}")).contains(" 403 ");
    assertThat(post(team, "GetDrain", JSON, "{\"drain\":{\"host\":\"h\"}}")).contains(" 403 ");
    assertThat(leader.api.submitted).hasSize(1);
  }

  private static Command grantTeam(String group) {
    return new AccessCommand.GrantAccess(
        new Account("team", Account.Role.OPERATOR, List.of(group), "", Tokens.hash("team")));
  }

  @Test
  void aStreamCountsAgainstTheLimitUntilItIsClosed() throws Exception {
    for (int i = 0; i < STREAMS; i++) {
      assertThat(nextEvent(send(tls(), "GET /ui/api/stream", token("operator"), ""), "tick"))
          .contains("\"mayOperate\":true");
    }
    AutoCloseable last = opened.getFirst();
    assertThat(drain(tls(), token("operator"))).contains(" 429 ", "limits.streams");

    last.close();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> drain(tls(), token("operator")).contains(" 200 "));
  }

  @Test
  void aChangeRequiresAnOperatorAndRecordsItsName() throws Exception {
    SocketFactory operator = tls("operator");
    assertThat(drain(tls(), "")).contains(" 403 ", "read-only");
    assertThat(drain(PLAIN, token("operator"))).contains(" 403 ", "read-only");
    assertThat(drain(tls(), token("viewer"))).contains(" 403 ", "requires the role operator");
    assertThat(drain(operator, "Origin: https://other.example\r\n"))
        .contains(" 403 ", "cross-site requests");
    assertThat(post(operator, "Drain", "Content-Type: text/plain\r\n", drainRequest()))
        .contains(" 415 ");
    assertThat(get(operator, "/ui/api/Drain")).contains(" 405 ");
    assertThat(post(operator, "DeleteGroup", JSON, "{}")).contains(" 404 ");
    assertThat(post(operator, "Drain", JSON, "[".repeat(10_000))).contains(" 400 ");
    assertThat(post(operator, "Switchover", JSON, "{}")).contains(" 400 ", "group: ");
    assertThat(leader.api.submitted).isEmpty();

    assertThat(drain(operator, "")).contains(" 200 ", "revision");
    assertThat(actors()).containsExactly("operator (certificate) as page");
  }

  @Test
  void anErrorSaysWhetherTheChangeMayHaveBeenExecuted() throws Exception {
    leader.api.injectedFailure = new RequestFailure.NotLeader(new LeaderHint(1, "", ""));
    assertThat(drain(tls(), token("operator"))).contains(" 503 ", "\"notExecuted\":true");
    leader.api.injectedFailure = new RequestFailure.OutcomeUnknown();
    assertThat(drain(tls(), token("operator"))).contains(" 500 ").doesNotContain("notExecuted");
  }

  @Test
  void withoutTlsThePageIsPublicAndReadOnly() throws Exception {
    FakeCoordinator open =
        closeLater(new FakeCoordinator("n1", TrustSettings.NONE, ClientLimits.DEFAULT));
    serve(open, TrustSettings.NONE);

    assertThat(nextEvent(send(PLAIN, "GET /ui/api/stream", "", ""), "tick"))
        .contains("\"mayOperate\":false", "\"tls\":false");
    assertThat(drain(PLAIN, "")).contains(" 403 ", "read-only");
    assertThat(drain(PLAIN, token("operator"))).contains(" 403 ", "read-only");
    assertThat(open.api.submitted).isEmpty();
  }

  @Test
  void aFollowerForwardsOnlyAuthorizedChangesToTheLeader() throws Exception {
    FakeCoordinator follower = secured("n2");
    follower.api.hint = new LeaderHint(1, "n1", "127.0.0.1:" + leader.server.port());
    follower.api.injectedFailure = new RequestFailure.NotLeader(follower.api.hint);
    serve(follower, trust);
    SocketFactory operator = tls("operator");

    assertThat(drain(tls("viewer"), "")).contains(" 403 ");
    assertThat(drain(operator, "")).contains(" 200 ");
    assertThat(drain(tls(), token("operator"))).contains(" 200 ");

    leader.apply(grant("operator", Account.Role.VIEWER));
    assertThat(drain(tls(), token("operator")))
        .as("the leader authorizes the request")
        .contains(" 403 ");
    assertThat(drain(operator, "")).contains(" 503 ", "is behind the leader", "notExecuted");
    assertThat(actors())
        .containsExactly(
            "coordinator-n1 (certificate) as operator (certificate) as page",
            "operator (token) as page");
  }

  // ------------------------------------------------------------------ coordinators

  private FakeCoordinator secured(String id) throws IOException {
    FakeCoordinator coordinator =
        closeLater(new FakeCoordinator(id, trust, new ClientLimits(100, STREAMS, 1_000, 9, 9, 9)));
    List.of(
            grant("operator", Account.Role.OPERATOR),
            grant("viewer", Account.Role.VIEWER),
            new AccessCommand.GrantAccess(
                new Account("web-*", Account.Role.AGENT, List.of("web"), "", "")),
            new AccessCommand.EnforceAccess(true),
            new GroupCommand.CreateGroup("web", GroupSpec.DEFAULT))
        .forEach(coordinator::apply);
    return coordinator;
  }

  private static Command grant(String name, Account.Role role) {
    return new AccessCommand.GrantAccess(new Account(name, role, List.of(), "", Tokens.hash(name)));
  }

  /** Starts a status page for the coordinator, and directs all later requests to it. */
  private void serve(FakeCoordinator coordinator, TrustSettings pageTrust) throws IOException {
    ManagedChannel toLeader =
        new Dialer(pageTrust.outboundCredentials())
            .open(NettyChannelBuilder.forAddress("127.0.0.1", leader.server.port()));
    opened.push(toLeader::shutdownNow);
    HttpServerPort http =
        closeLater(
            new HttpServerPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Duration.ofMinutes(1),
                new PageAuthorizer(
                    pageTrust.credentials(), (name, page) -> true, new Audit(line -> {})),
                (method, uri) -> new HttpServerPort.JsonResponse(404, "")));
    StatusPage page =
        closeLater(
            new StatusPage(
                coordinator.server.inProcess(), (id, at) -> toLeader, pageTrust, List.of()));
    StatusPage.PATHS.forEach(path -> http.route(path, page));
    port = http.portNumber();
  }

  private List<String> actors() {
    return leader.api.submitted.stream().map(request -> request.actor().name()).toList();
  }

  private Credentials issue(String name) throws Exception {
    authority.issue(name, List.of("127.0.0.1"), tomorrow, directory.resolve(name));
    return Credentials.in(directory.resolve(name));
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }

  // ------------------------------------------------------------------ clients

  private SocketFactory tls(String... certificateNames) throws Exception {
    SslContextBuilder builder =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .trustManager(trust.credentials().keys().trust());
    for (String name : certificateNames) {
      Keys keys = issue(name).keys();
      builder.keyManager(keys.key().orElseThrow(), keys.chain());
    }
    return ((JdkSslContext) builder.build()).context().getSocketFactory();
  }

  private static String token(String secret) {
    return "Authorization: Bearer " + secret + "\r\n";
  }

  private static String drainRequest() {
    String id = UUID.randomUUID().toString();
    return "{\"id\":{\"client\":\"%s\",\"sequence\":1},\"actor\":{\"name\":\"page\"},\"host\":\"%s\"}"
        .formatted(id, id);
  }

  private String drain(SocketFactory client, String headers) throws IOException {
    return post(client, "Drain", JSON + headers, drainRequest());
  }

  private String get(SocketFactory client, String path) throws IOException {
    return readResponse(send(client, "GET " + path, "", ""));
  }

  private String post(SocketFactory client, String call, String headers, String body)
      throws IOException {
    return readResponse(send(client, "POST /ui/api/" + call, headers, body));
  }

  private BufferedReader send(SocketFactory client, String requestLine, String headers, String body)
      throws IOException {
    Socket socket = closeLater(client.createSocket("127.0.0.1", port));
    socket.setSoTimeout(60_000);
    String request =
        "%s HTTP/1.1\r\nHost: 127.0.0.1\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(requestLine, headers, body.length(), body);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  /**
   * Reads a response up to its first server-sent event, so that an unexpected stream fails the test
   * instead of blocking it.
   */
  private static String readResponse(BufferedReader response) {
    return response
        .lines()
        .takeWhile(line -> !line.startsWith("event: "))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the data line of the next server-sent event with the given name. */
  private static String nextEvent(BufferedReader stream, String name) throws IOException {
    for (int lines = 0; !("event: " + name).equals(stream.readLine()); lines++) {
      assertThat(lines).as("lines read while waiting for event " + name).isLessThan(100);
    }
    return stream.readLine();
  }
}
