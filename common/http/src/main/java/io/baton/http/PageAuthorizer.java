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
 * Who is shown what. Where its process speaks TLS, an answer's status is for anybody, since probes
 * and balancers have no certificates, and its body for who proves a name that may read it.
 */
public record PageAuthorizer(Credentials credentials, Readers readers, Audit audit) {
  /** Of a port that speaks plaintext only. */
  public static final PageAuthorizer NONE =
      new PageAuthorizer(Credentials.NONE, (name, page) -> true, new Audit(line -> {}));

  private static final int FORBIDDEN = 403;

  /** Called on the port's thread: must not block. */
  public interface Readers {
    /** Whether who has proven that name may read that page. */
    boolean mayRead(String name, URI page);
  }

  /**
   * The route for readers only. Where this process speaks TLS, others are answered with 403, and
   * the route is not asked.
   */
  public Route restrict(Route route) {
    return request ->
        refusal(request)
            .<CompletionStage<RouteResponse>>map(
                why -> CompletableFuture.completedFuture(withheld(FORBIDDEN, why).reply()))
            .orElseGet(() -> route.answer(request));
  }

  /** What is left of an answer for who has asked. */
  HttpServerPort.Answer shown(RouteRequest request, HttpServerPort.Answer whole) {
    return refusal(request).map(why -> withheld(whole.status(), why)).orElse(whole);
  }

  /** The name that the other end of that connection has proven, if any. */
  Optional<String> proven(Channel connection) throws CertificateException {
    SslHandler tls = connection.pipeline().get(SslHandler.class);
    return tls == null ? Optional.empty() : credentials.keys().proven(tls.engine().getSession());
  }

  /** The answer to a certificate that proves nothing. */
  HttpServerPort.Answer distrusted(String from, URI page, CertificateException why) {
    audit.refused("", from, "read " + page.getRawPath(), String.valueOf(why.getMessage()));
    return withheld(FORBIDDEN, "the certificate has expired, or is not trusted");
  }

  private Optional<String> refusal(RouteRequest request) {
    Optional<String> name = request.provenName();
    if (!credentials.isSecure()) {
      return Optional.empty();
    }
    if (name.isEmpty()) {
      return Optional.of("more is told to who shows a certificate");
    }
    if (readers.mayRead(name.get(), request.uri())) {
      return Optional.empty();
    }
    String why = "no role is known here that lets this name read more";
    audit.refused(name.get(), request.address(), "read " + request.uri().getRawPath(), why);
    return Optional.of(why);
  }

  private static HttpServerPort.Answer withheld(int status, String why) {
    return new HttpServerPort.Answer(status, "{\"reason\":\"" + why + "\"}\n");
  }
}
