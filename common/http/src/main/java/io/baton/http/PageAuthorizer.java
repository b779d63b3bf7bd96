package io.baton.http;

import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.URI;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides what each client may see. If the process uses TLS, every client receives the HTTP status,
 * because probes and load balancers have no certificates, but only authenticated and authorized
 * clients receive the body.
 */
public record PageAuthorizer(Credentials credentials, Readers readers, Audit audit) {
  /** The authorizer for a port without TLS, which allows everything. */
  public static final PageAuthorizer NONE =
      new PageAuthorizer(Credentials.NONE, (name, page) -> true, new Audit(line -> {}));

  private static final int FORBIDDEN = 403;

  /**
   * Decides which clients may read which pages. Called on the port's thread, so it must not block.
   */
  public interface Readers {
    /** Returns whether the client that authenticated with this name may read the page. */
    boolean mayRead(String name, URI page);
  }

  /**
   * Restricts a route to authorized clients. If this process uses TLS, all other clients receive a
   * 403 and the route is not called.
   */
  public Route restrict(Route route) {
    return request ->
        denialReason(request)
            .<CompletionStage<RouteResponse>>map(reason ->
                CompletableFuture.completedFuture(redacted(FORBIDDEN, reason).toRouteResponse()))
            .orElseGet(() -> route.handle(request));
  }

  /**
   * Returns the full response if the client is authorized, and otherwise its status with the body
   * replaced by the reason.
   */
  HttpServerPort.JsonResponse filter(
      RouteRequest request, HttpServerPort.JsonResponse fullResponse) {
    return denialReason(request)
        .map(reason -> redacted(fullResponse.status(), reason))
        .orElse(fullResponse);
  }

  /** Returns the authenticated name of the connection's client, if it presented a certificate. */
  Optional<String> authenticatedName(Channel connection) throws CertificateException {
    SslHandler tls = connection.pipeline().get(SslHandler.class);
    return tls == null
        ? Optional.empty()
        : credentials.keys().authenticate(tls.engine().getSession());
  }

  /** Audits an invalid client certificate and returns the response for it. */
  HttpServerPort.JsonResponse rejectCertificate(
      String from, URI page, CertificateException reason) {
    audit.refused("", from, "read " + page.getRawPath(), String.valueOf(reason.getMessage()));
    return redacted(FORBIDDEN, "the certificate has expired or is not trusted");
  }

  private Optional<String> denialReason(RouteRequest request) {
    Optional<String> name = request.authenticatedName();
    if (!credentials.isSecure()) {
      return Optional.empty();
    }
    if (name.isEmpty()) {
      return Optional.of("a client certificate is required to see details");
    }
    if (readers.mayRead(name.get(), request.uri())) {
      return Optional.empty();
    }
    String reason = "this name has no known role that permits reading details";
    audit.refused(name.get(), request.address(), "read " + request.uri().getRawPath(), reason);
    return Optional.of(reason);
  }

  private static HttpServerPort.JsonResponse redacted(int status, String reason) {
    return new HttpServerPort.JsonResponse(status, "{\"reason\":\"" + reason + "\"}\n");
  }
}
