package io.baton.coordinator.raft.peer;

import io.baton.coordinator.security.AuditLog;
import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.Audit;
import io.baton.tls.Keys;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the Raft port to coordinators, for Raft and the {@link RaftPortServices}. Ratis also
 * serves its client and admin services on this port. They would let anyone who can reach it write
 * entries, change the membership, or delete the group and its files (Ratis pitfall 21). Baton uses
 * neither service.
 *
 * <p>Binding those services to loopback instead would need two more ports, and would still let
 * local processes write to the log.
 */
public final class RaftPortFilter implements ServerInterceptor {
  static final String COORDINATORS_ONLY = "this port requires a coordinator certificate";

  private static final String RAFT_SERVICE = "ratis.grpc.RaftServerProtocolService";
  private static final String APPEND_ENTRIES = RAFT_SERVICE + "/appendEntries";

  private final Runnable onAppendStreamClosed;
  private final TrustSettings trust;
  private final Audit audit;
  private final RaftPeerId self;
  private final RaftPortServices services;

  private RaftPortFilter(
      RaftPeerId self,
      TrustSettings trust,
      Audit audit,
      RaftPortServices services,
      Runnable onAppendStreamClosed) {
    this.services = services;
    this.self = self;
    this.audit = audit;
    this.trust = trust;
    this.onAppendStreamClosed = onAppendStreamClosed;
  }

  /**
   * Returns the Ratis parameters that install this filter, TLS and the connection limit. The port
   * closes a connection whose peer has been silent for 30 seconds, which ends its relayed calls.
   *
   * @param limit the value of {@code limits.connections}
   * @param isFollower whether this coordinator is a follower, in which case appending entries does
   *     not block
   * @param onAppendStreamClosed called when an AppendEntries stream from a leader closes; runs on
   *     an event loop, so it must not block
   */
  public static Parameters parameters(
      RaftPeerId self,
      TrustSettings trust,
      int limit,
      RaftPortServices services,
      BooleanSupplier isFollower,
      Runnable onAppendStreamClosed) {
    Parameters parameters = new Parameters();
    Audit audit = AuditLog.open();
    RaftConnectionLimiter connections =
        new RaftConnectionLimiter(trust, limit, RaftConnectionLimiter.HANDSHAKE_TIMEOUT, audit);
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            builder
                .protocolNegotiator(new RaftNegotiator(trust.credentials(), connections))
                .keepAliveTime(10, TimeUnit.SECONDS)
                .keepAliveTimeout(20, TimeUnit.SECONDS)
                .fallbackHandlerRegistry(services)
                .intercept(new RaftPortFilter(self, trust, audit, services, onAppendStreamClosed))
                .callExecutor(new AppendExecutorSupplier(services, isFollower)));
    PeerTransport.setClientCredentials(parameters, trust.outboundCredentials());
    return parameters;
  }

  /**
   * Runs Baton's own calls, and the appends of a follower, on the thread that read them. Other
   * calls run on a thread pool, because Raft's votes wait for the disk, and a candidate or leader
   * must first wait until it has stepped down.
   */
  private record AppendExecutorSupplier(RaftPortServices services, BooleanSupplier isFollower)
      implements ServerCallExecutorSupplier {
    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
      if (services.serves(call.getMethodDescriptor())) {
        return Runnable::run;
      }
      return APPEND_ENTRIES.equals(call.getMethodDescriptor().getFullMethodName())
          ? task -> PeerTransport.run(task, isFollower.getAsBoolean())
          : null;
    }
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    MethodDescriptor<Q, A> method = call.getMethodDescriptor();
    String name = name(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    if (name.isEmpty() ? trust.requiresAuthentication() : !trust.isCoordinator(name)) {
      audit.refused(
          name,
          Audit.host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
          method.getFullMethodName(),
          COORDINATORS_ONLY);
      call.close(Status.PERMISSION_DENIED.withDescription(COORDINATORS_ONLY), new Metadata());
      return new ServerCall.Listener<>() {};
    }
    if (APPEND_ENTRIES.equals(method.getFullMethodName())) {
      return new RecipientCheck<>(call, self, new CloseListener<>(next.startCall(call, headers)));
    }
    if (services.serves(method)) {
      return next.startCall(call, headers);
    }
    if (RAFT_SERVICE.equals(method.getServiceName())) {
      return new RecipientCheck<>(call, self, next.startCall(call, headers));
    }
    call.close(
        Status.PERMISSION_DENIED.withDescription("this port serves only the Raft protocol"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /**
   * Returns the name in the session's verified peer certificate, or an empty string if there is
   * none.
   */
  static String name(@Nullable SSLSession session) {
    X509Certificate[] certificates = Keys.peerCertificates(session);
    try {
      return certificates.length == 0 ? "" : Keys.name(certificates[0]);
    } catch (CertificateException nameless) {
      return "";
    }
  }

  private final class CloseListener<Q> extends SimpleForwardingServerCallListener<Q> {
    CloseListener(ServerCall.Listener<Q> listener) {
      super(listener);
    }

    @Override
    public void onCancel() {
      super.onCancel();
      onAppendStreamClosed.run();
    }

    @Override
    public void onComplete() {
      super.onComplete();
      onAppendStreamClosed.run();
    }
  }
}
