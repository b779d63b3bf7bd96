package io.baton.agent.internal.runtime;

import io.baton.agent.internal.protocol.Ask;
import io.baton.agent.internal.protocol.Promise;
import io.baton.http.HttpPort;
import io.baton.http.PageGuard;
import io.baton.metrics.MetricsPage;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The ports on which an agent listens, if any: for other members, and for who asks for its role or
 * its metrics.
 */
final class MemberPorts implements AutoCloseable {
  private static final Duration HTTP_LIMIT = Duration.ofSeconds(10);

  private final AudienceWatch watch;
  private final @Nullable PeerServer peers;
  private final @Nullable HttpPort http;
  private final @Nullable MetricsPage metrics;

  /**
   * Opens all of them, or none.
   *
   * @throws UncheckedIOException it can't listen there
   */
  MemberPorts(
      AgentSettings settings,
      SharedRuntime runtime,
      AudienceWatch watch,
      RolePages pages,
      MetricsPage.Source meters,
      Function<Ask, Promise> core) {
    Credentials credentials = runtime.channels().credentials();
    Audit audit = new Audit(line -> runtime.log().info("audit: " + line));
    Endpoint bind = settings.http().isEmpty() ? null : Endpoint.parse(settings.http());
    PageGuard.Readers readers =
        (name, page) ->
            pages.groupsOn(page).stream().allMatch(group -> watch.audience().mayRead(name, group));
    this.watch = watch;
    this.peers =
        settings.peers() == null
            ? null
            : PeerServer.start(
                settings.peers(),
                new PeerGuard(credentials, watch::audience, audit),
                new PeerConnections(
                    PeerConnections.STRANGERS,
                    PeerConnections.MEMBERS,
                    PeerConnections.PATIENCE,
                    audit),
                runtime.io(),
                core);
    PageGuard guard = new PageGuard(credentials, readers, audit);
    this.http = bind == null ? null : openHttp(bind, guard, pages);
    this.metrics = http == null ? null : serveMetrics(http, guard, meters, runtime.log());
    if (peers != null || http != null) {
      watch.start(audience -> warnIfRefusedItself(settings, runtime, audience));
    }
  }

  /**
   * Coordinators may know it by a token; other members know only its certificate, and would say so
   * in an outage.
   */
  private static void warnIfRefusedItself(
      AgentSettings settings, SharedRuntime runtime, Audience audience) {
    Credentials credentials = runtime.channels().credentials();
    if (settings.peers() == null || !credentials.canServe()) {
      return;
    }
    try {
      String name = credentials.keys().ownName();
      settings.groups().stream()
          .filter(group -> !audience.mayBe(name, group.group(), group.member()))
          .forEach(
              group ->
                  runtime
                      .log()
                      .warn(
                          "group=%s other members will promise nothing: the certificate's name %s may not be member %s"
                              .formatted(group.group(), name, group.member())));
    } catch (CertificateException e) {
      runtime.log().warn("other members will promise nothing: " + e.getMessage());
    }
  }

  /** To who may read the roles of all of the agent's groups. */
  private static MetricsPage serveMetrics(
      HttpPort port, PageGuard guard, MetricsPage.Source meters, LogLane log) {
    MetricsPage page =
        new MetricsPage(meters, failure -> log.warn("the metrics can't be read", failure));
    port.route(MetricsPage.PATH, guard.restrict(page));
    return page;
  }

  private HttpPort openHttp(Endpoint bind, PageGuard guard, RolePages pages) {
    try {
      return new HttpPort(
          new InetSocketAddress(bind.host(), bind.port()), HTTP_LIMIT, guard, pages::answer);
    } catch (IOException e) {
      close();
      throw new UncheckedIOException(
          "http: can't listen on " + bind.host() + ":" + bind.port() + ": " + e.getMessage(), e);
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
