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
 * Authenticates and authorizes calls on the peer port. Once this process uses TLS, a caller may
 * request a promise in a member's name only if its certificate is authorized to act as that member.
 */
record PeerAuthorizer(Credentials credentials, Supplier<PortAccessPolicy> policy, Audit audit)
    implements ServerInterceptor {
  private static final Context.Key<Caller> CALLER = Context.key("baton-asker");

  private record Caller(String name, String remoteHost) {}

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!credentials.isSecure()) {
      return next.startCall(call, headers);
    }
    String remoteHost = Audit.host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    try {
      String name =
          credentials
              .keys()
              .authenticate(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
              .orElseThrow(() -> new CertificateException("a client certificate is required"));
      return Contexts.interceptCall(
          Context.current().withValue(CALLER, new Caller(name, remoteHost)), call, headers, next);
    } catch (CertificateException e) {
      audit.refused("", remoteHost, "request a promise", String.valueOf(e.getMessage()));
      call.close(Status.UNAUTHENTICATED.withDescription(e.getMessage()), new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /**
   * Returns the error status if the current thread's call may not act as the given member, or empty
   * if it may.
   */
  Optional<Status> checkAccess(String group, String member) {
    Caller caller = CALLER.get();
    if (caller == null || policy.get().mayActAs(caller.name(), group, member)) {
      return Optional.empty();
    }
    String reason = "the access policy does not allow " + caller.name() + " to act as that member";
    audit.refused(
        caller.name(),
        caller.remoteHost(),
        "request a promise in " + group + " as " + member,
        reason);
    return Optional.of(Status.PERMISSION_DENIED.withDescription(reason));
  }
}
