package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.security.AuditLog;
import io.baton.coordinator.security.ClientLimits;
import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.tls.Audit;
import io.baton.tls.Dialer;
import io.baton.tls.Tokens;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.StatusRuntimeException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Intercepts every call on the API port. It authenticates the caller, enforces the per-client limits, and wraps the call in an {@link AuthorizedCall}. A client certificate is verified once per connection, as in a TLS handshake. Thread-safe.
 */
public final class AuthInterceptor extends ServerTransportFilter implements ServerInterceptor {
  private static final Attributes.Key<Visit> VISIT = Attributes.Key.create("baton-visit");
  private static final Context.Key<Caller> CALLER = Context.key("baton-caller");

  /**
   * The limit on open calls for an unauthenticated client when authentication is required. Such a client can only be a health probe.
   */
  private static final int CALLS_OF_PROBES = 32;

  /**
   * How long a failed certificate verification is cached. Verifying a chain is expensive, but a rejected chain may become valid when the CA certificates are reloaded.
   */
  private static final long DISTRUST_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TrustSettings trust;
  private final ClientLimits limits;
  private final Supplier<AccessControl> access;
  private final Audit audit;
  private final ClientQuotas quotas;
  private volatile boolean caughtUp;
  private volatile AccessIndex index = AccessIndex.of(AccessControl.NONE);

  private record Distrust(ErrorDetail why, long atNanos) {}

  /**
   * The authentication and quota state of one connection.
   */
  private static final class Visit {
    final Caller unproven;
    volatile @Nullable Caller certified;
    volatile @Nullable Distrust distrust;
    volatile boolean noted;
    final ClientQuotas.Place place;

    Visit(String address, ClientQuotas.Place place) {
      this.place = place;
      unproven = Caller.unproven(address);
    }
  }

  /**
   * Creates the interceptor.
   * @param access supplies the current accounts; may be called at any time, on any thread
   */
  public AuthInterceptor(
      TrustSettings trust, ClientLimits limits, Supplier<AccessControl> access, Audit audit) {
    this.trust = trust;
    this.limits = limits;
    this.access = access;
    this.audit = audit;
    this.quotas = new ClientQuotas(limits, System::nanoTime);
  }

  /**
   * Creates an interceptor for a coordinator without TLS or accounts.
   */
  public static AuthInterceptor open() {
    return new AuthInterceptor(
        TrustSettings.NONE, ClientLimits.DEFAULT, () -> AccessControl.NONE, AuditLog.open());
  }

  /**
   * Returns the caller of the gRPC method that is running on the current thread.
   */
  public static Caller caller() {
    return Objects.requireNonNull(CALLER.get());
  }

  /**
   * Counts a new connection against the limit of its address. An exception from this method closes the connection.
   */
  @Override
  public Attributes transportReady(Attributes attributes) {
    String address = Audit.host(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    ClientQuotas.Place place =
        quotas
            .connect(address)
            .orElseThrow(
                () -> refused(Caller.unproven(address), "connect", quotas.tooManyConnections()));
    Visit visit = new Visit(address, place);
    return attributes.toBuilder().set(VISIT, visit).build();
  }

  @Override
  public void transportTerminated(@Nullable Attributes attributes) {
    Visit visit = attributes == null ? null : attributes.get(VISIT);
    if (visit != null) {
      visit.place.leave();
    }
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    try {
      Caller caller = admit(call.getAttributes(), headers, method);
      String client = caller.isProven() ? caller.name() : "@" + caller.address();
      Optional<ErrorDetail> tooMuch =
          quotas.begin(
              client,
              caller.isProven() || !trust.requiresProof() ? limits.streams() : CALLS_OF_PROBES);
      if (tooMuch.isPresent()) {
        throw refused(caller, method, tooMuch.get());
      }
      AuthorizedCall<Q, A> guarded = new AuthorizedCall<>(call, this, caller);
      return guarded.before(
          Contexts.interceptCall(
              Context.current().withValue(CALLER, caller), guarded, headers, next),
          () -> quotas.end(client));
    } catch (StatusRuntimeException refusal) {
      GrpcErrors.close(call, refusal);
      return new ServerCall.Listener<>() {};
    }
  }

  /**
   * Authenticates the caller, and rejects it if it may not call the method with any request. This happens before the first message, so that an unauthorized client cannot hold a call open by sending nothing. Rejected calls have a separate rate limit, so they do not use up the quota of a health probe at the same address.
   */
  private Caller admit(Attributes connection, Metadata headers, String method) {
    Visit visit = Objects.requireNonNull(connection.get(VISIT));
    try {
      Caller caller = identify(visit, connection, headers, method);
      Optional<ErrorDetail> why =
          Permissions.ofStranger(access(), trust.requiresProof(), caller, method);
      if (why.isPresent()) {
        throw denied(caller, method, why.get());
      }
      return caller;
    } catch (StatusRuntimeException refusal) {
      throw quotas.count("!" + visit.unproven.address()).map(GrpcErrors::of).orElse(refusal);
    }
  }

  private Caller identify(Visit visit, Attributes connection, Metadata headers, String method) {
    if (!visit.place.isServed()) {
      throw refused(visit.unproven, method, quotas.tooManyConnections());
    }
    SSLSession tls = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (!trust.credentials().isSecure() || Permissions.isOpen(method)) {
      return visit.unproven;
    }
    Caller caller = tls == null ? visit.unproven : byCertificate(visit, tls, method);
    String token = headers.get(Dialer.AUTHORIZATION);
    if (tls != null && token != null) {
      return byToken(visit, token, method);
    }
    if (!caller.isProven() && trust.requiresProof()) {
      throw refused(caller, method, Permissions.unproven());
    }
    if (!caller.isProven() && trust.mode() == TlsMode.PREFER && !visit.noted) {
      visit.noted = true;
      audit.unproven(caller.address(), method);
    }
    return caller;
  }

  private Caller byCertificate(Visit visit, SSLSession tls, String method) {
    Caller known = visit.certified;
    if (known == null) {
      Distrust last = visit.distrust;
      if (last != null && System.nanoTime() - last.atNanos() < DISTRUST_NANOS) {
        throw refused(visit.unproven, method, last.why());
      }
      try {
        known =
            trust
                .credentials()
                .keys()
                .proven(tls)
                .map(
                    name ->
                        new Caller(name, "", trust.isCoordinator(name), visit.unproven.address()))
                .orElse(visit.unproven);
      } catch (CertificateException e) {
        ErrorDetail why = Permissions.unauthenticated(String.valueOf(e.getMessage()));
        visit.distrust = new Distrust(why, System.nanoTime());
        throw refused(visit.unproven, method, why);
      }
      visit.certified = known;
    }
    return known;
  }

  private Caller byToken(Visit visit, String header, String method) {
    String hash = Tokens.hash(header.substring(header.indexOf(' ') + 1));
    String name = index().namesByTokenHash().get(hash);
    if (name == null) {
      throw caughtUp ? refused(visit.unproven, method, Permissions.unknownToken()) : notCaughtUp();
    }
    return new Caller(name, hash, false, visit.unproven.address());
  }

  /**
   * Returns the index of the current accounts.
   */
  @SuppressWarnings("ReferenceEquality")
  public // every change creates a new instance, and equals() may compare thousands of accounts
  AccessIndex index() {
    AccessIndex known = index;
    AccessControl now = access();
    if (known.access() != now) {
      known = AccessIndex.of(now);
      index = known;
    }
    return known;
  }

  /**
   * Returns whether a client with a certificate for the given name may learn this coordinator's identity.
   */
  public boolean greets(String name) {
    return Permissions.mayGreet(access(), new Caller(name, "", trust.isCoordinator(name), ""));
  }

  /**
   * Returns whether a client with a certificate for the given name may read all groups.
   */
  public boolean mayView(String name) {
    return Permissions.mayView(access(), new Caller(name, "", trust.isCoordinator(name), ""));
  }

  /**
   * Records that this coordinator has caught up with a leader at least once, so its accounts are reasonably recent.
   */
  public void caughtUp() {
    if (!caughtUp && access().enforced() && !trust.requiresProof()) {
      LoggerFactory.getLogger(AuthInterceptor.class)
          .warn(
              "Access control is enabled, but this coordinator accepts unauthenticated peer connections; configure its certificate and set tls.mode to require");
    }
    caughtUp = true;
  }

  /**
   * Returns whether the caller cannot be authorized yet, because access control may be enabled in log entries that this coordinator has not applied.
   */
  public boolean doubts(Caller caller) {
    return trust.requiresProof() && !caughtUp && !caller.coordinator() && !access().enforced();
  }

  public static StatusRuntimeException notCaughtUp() {
    return GrpcErrors.of(
        GrpcErrors.detail(
            ErrorCode.ERROR_CODE_NOT_LEADER,
            "",
            "this coordinator has not caught up with the current accounts and did not execute the request; try another coordinator"));
  }

  /**
   * Returns the error for a call that the accounts do not allow. An agent that is denied stops serving its peers, so a coordinator that may only have the accounts of its last snapshot returns a retryable error to agents instead.
   */
  StatusRuntimeException denied(Caller caller, String method, ErrorDetail why) {
    return !caughtUp && caller.isProven() && Permissions.isOfAgents(method)
        ? notCaughtUp()
        : refused(caller, method, why);
  }

  /**
   * Writes a rejected action to the audit log, and returns the error for the caller.
   */
  StatusRuntimeException refused(Caller caller, String what, ErrorDetail why) {
    StatusRuntimeException error = GrpcErrors.of(why);
    audit.refused(caller.words(), caller.address(), what, String.valueOf(error.getMessage()));
    return error;
  }

  /**
   * Writes an allowed action of an authenticated caller to the audit log. Used for actions that the history omits, or records without the authenticated name.
   */
  public void allowed(Caller caller, String what) {
    if (caller.isProven()) {
      audit.allowed(caller.words(), caller.address(), what);
    }
  }

  public TrustSettings trust() {
    return trust;
  }

  public ClientLimits limits() {
    return limits;
  }

  public AccessControl access() {
    return access.get();
  }
}
