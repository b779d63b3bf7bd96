package io.baton.agent.internal.port;

import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Once this process speaks TLS, only who has proven that it may be a member asks in that member's
 * name.
 */
record PeerAuthorizer(Credentials credentials, Supplier<PortAccessPolicy> audience, Audit audit)
    implements ServerInterceptor {
  private static final Context.Key<Asker> ASKER = Context.key("baton-asker");

  private record Asker(String name, String from) {}

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!credentials.isSecure()) {
      return next.startCall(call, headers);
    }
    String from = Audit.host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    try {
      String name =
          credentials
              .keys()
              .proven(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
              .orElseThrow(() -> new CertificateException("a certificate is needed"));
      return Contexts.interceptCall(
          Context.current().withValue(ASKER, new Asker(name, from)), call, headers, next);
    } catch (CertificateException e) {
      audit.refused("", from, "ask for a promise", String.valueOf(e.getMessage()));
      call.close(Status.UNAUTHENTICATED.withDescription(e.getMessage()), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /** Why the call whose method runs on this thread may not ask as that member. */
  Optional<Status> refusal(String group, String member) {
    Asker asker = ASKER.get();
    if (asker == null || audience.get().mayBe(asker.name(), group, member)) {
      return Optional.empty();
    }
    String why = "no role is known here that lets " + asker.name() + " be that member";
    audit.refused(
        asker.name(), asker.from(), "ask for a promise in " + group + " as " + member, why);
    return Optional.of(Status.PERMISSION_DENIED.withDescription(why));
  }
}
