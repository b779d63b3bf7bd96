package io.baton.agent.internal.port;

import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.identity.SettingFailures;
import io.baton.http.HttpServerPort;
import io.baton.http.PageAuthorizer;
import io.baton.metrics.MetricsPage;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Owns the agent's optional listening ports: the peer port for other members, and the HTTP port for
 * role probes and metrics.
 */
public final class MemberPorts implements AutoCloseable {
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(10);

  /** The ports to open, and the agent's member ID in each group. */
  public record Settings(
      String http, @Nullable PeerSettings peers, List<Map.Entry<String, String>> members) {}

  private final PortAccessWatch watch;
  private final @Nullable PeerServer peers;
  private final @Nullable HttpServerPort http;
  private final @Nullable MetricsPage metrics;

  /**
   * Opens all configured ports, or none of them.
   *
   * @throws UncheckedIOException if a port cannot be opened
   */
  public MemberPorts(
      Settings settings,
      RuntimeServices runtime,
      PortAccessWatch watch,
      RoleEndpoints roleEndpoints,
      MetricsPage.Source meters,
      PeerHandler peerHandler) {
    Credentials credentials = runtime.channels().credentials();
    Audit audit = new Audit(line -> runtime.log().info("audit: " + line));
    HostPort bind = settings.http().isEmpty() ? null : HostPort.parse(settings.http());
    PageAuthorizer.Readers readers =
        (name, page) ->
            roleEndpoints.groupsOn(page).stream()
                .allMatch(group -> watch.policy().mayRead(name, group));
    this.watch = watch;
    this.peers =
        settings.peers() == null
            ? null
            : PeerServer.start(
                settings.peers(),
                new PeerAuthorizer(credentials, watch::policy, audit),
                new PeerConnections(
                    PeerConnections.MAX_UNVERIFIED,
                    PeerConnections.MAX_VERIFIED,
                    PeerConnections.VERIFICATION_TIMEOUT,
                    audit),
                runtime.io(),
                peerHandler);
    PageAuthorizer authorizer = new PageAuthorizer(credentials, readers, audit);
    this.http = bind == null ? null : openHttp(bind, authorizer, roleEndpoints);
    this.metrics = http == null ? null : serveMetrics(http, authorizer, meters, runtime.log());
    if (peers != null || http != null) {
      watch.start(policy -> warnIfOwnCertificateRejected(settings, runtime, policy));
    }
  }

  /**
   * Warns if the access policy rejects this agent's own certificate. The coordinators may
   * authenticate the agent by a token, but peers see only its certificate, so the mismatch would
   * otherwise show up only in an outage.
   */
  private static void warnIfOwnCertificateRejected(
      Settings settings, RuntimeServices runtime, PortAccessPolicy policy) {
    Credentials credentials = runtime.channels().credentials();
    if (settings.peers() == null || !credentials.canServe()) {
      return;
    }
    try {
      String name = credentials.keys().ownName();
      settings.members().stream()
          .filter(each -> !policy.mayActAs(name, each.getKey(), each.getValue()))
          .forEach(each ->
              runtime
                  .log()
                  .warn(
                      "group=%s peers will reject this member's promise requests: the certificate name %s is not authorized to act as member %s"
                          .formatted(each.getKey(), name, each.getValue())));
    } catch (CertificateException e) {
      runtime.log().warn("peers will reject this member's promise requests: " + e.getMessage());
    }
  }

  /** Serves the metrics to callers that may read the roles of all of the agent's groups. */
  private static MetricsPage serveMetrics(
      HttpServerPort port, PageAuthorizer authorizer, MetricsPage.Source meters, AsyncLog log) {
    MetricsPage page =
        new MetricsPage(meters, failure -> log.warn("cannot collect the metrics", failure));
    port.route(MetricsPage.PATH, authorizer.restrict(page));
    return page;
  }

  private HttpServerPort openHttp(
      HostPort bind, PageAuthorizer authorizer, RoleEndpoints roleEndpoints) {
    try {
      return new HttpServerPort(
          new InetSocketAddress(bind.host(), bind.port()),
          HTTP_TIMEOUT,
          authorizer,
          roleEndpoints::respond);
    } catch (IOException e) {
      close();
      throw SettingFailures.ioError(
          "http", "cannot listen on " + bind.host() + ":" + bind.port() + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    watch.close();
    if (peers != null) {
      peers.close();
    }
    if (http != null) {
      http.close();
    }
    if (metrics != null) {
      metrics.close();
    }
  }
}
