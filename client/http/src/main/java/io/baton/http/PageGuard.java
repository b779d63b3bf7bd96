package io.baton.http;

import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.URI;
import java.security.cert.CertificateException;
import java.util.Optional;

/**
 * Who is shown what. Where its process speaks TLS, an answer's status is for anybody, since probes
 * and balancers have no certificates, and its body for who proves a name that may read it.
 */
public record PageGuard(Credentials credentials, Readers readers, Audit audit) {
  /** Of a port that speaks plaintext only. */
  public static final PageGuard NONE =
      new PageGuard(Credentials.NONE, (name, page) -> true, new Audit(line -> {}));

  private static final int FORBIDDEN = 403;

  /** Called on the port's thread: must not block. */
  public interface Readers {
    /** Whether who has proven that name may read that page. */
    boolean mayRead(String name, URI page);
  }

  /** What is left of an answer for who is at the other end of that connection. */
  HttpPort.Answer shown(Channel connection, URI page, HttpPort.Answer whole) {
    if (!credentials.isSecure()) {
      return whole;
    }
    SslHandler tls = connection.pipeline().get(SslHandler.class);
    String from = Audit.host(connection.remoteAddress());
    String what = "read " + page.getRawPath();
    try {
      Optional<String> name =
          credentials.keys().proven(tls == null ? null : tls.engine().getSession());
      if (name.isEmpty()) {
        return withheld(whole.status(), "more is told to who shows a certificate");
      }
      if (readers.mayRead(name.get(), page)) {
        return whole;
      }
      String why = "no role is known here that lets this name read more";
      audit.refused(name.get(), from, what, why);
      return withheld(whole.status(), why);
    } catch (CertificateException e) {
      audit.refused("", from, what, String.valueOf(e.getMessage()));
      return withheld(FORBIDDEN, "the certificate has expired, or is not trusted");
    }
  }

  private static HttpPort.Answer withheld(int status, String why) {
    return new HttpPort.Answer(status, "{\"reason\":\"" + why + "\"}\n");
  }
}
