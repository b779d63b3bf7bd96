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
import io.baton.tls.Keys;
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
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Intercepts every call on the API port. It authenticates the caller, enforces the per-client
 * limits, and wraps the call in an {@link AuthorizedCall}. A client certificate is verified once
 * per connection, as in a TLS handshake. Thread-safe.
 */
public final class AuthInterceptor extends ServerTransportFilter implements ServerInterceptor {
  private static final Attributes.Key<ConnectionState> CONNECTION_STATE =
      Attributes.Key.create("baton-visit");
  private static final Context.Key<Caller> CALLER = Context.key("baton-caller");
  private static final Context.Key<Supplier<GroupScope>> SCOPE = Context.key("baton-scope");
  private static final Context.Key<BooleanSupplier> CONFIRMATION =
      Context.keyWithDefault("baton-confirmation", () -> true);

  /**
   * The limit on open calls for an unauthenticated client when authentication is required. Such a
   * client can only be a health probe or a crash witness.
   */
  private static final int MAX_PROBE_CALLS = 32;

  /**
   * How long a failed certificate verification is cached. Verifying a chain is expensive, but a
   * rejected chain may become valid when the CA certificates are reloaded.
   */
  private static final long FAILURE_CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final ErrorDetail NOT_CAUGHT_UP =
      GrpcErrors.detail(
          ErrorCode.ERROR_CODE_NOT_LEADER,
          "",
          "this coordinator has not caught up with the current accounts and did not execute the"
              + " request; try another coordinator");

  private final TrustSettings trust;
  private final ClientLimits limits;
  private final Supplier<AccessControl> access;
  private final Audit audit;
  private final ClientQuotas quotas;
  private final ConnectedClients clients = new ConnectedClients();
  private volatile boolean caughtUp;
  private volatile AccessIndex index = AccessIndex.of(AccessControl.NONE);

  private record VerificationFailure(ErrorDetail why, CredentialFault fault, long atNanos) {}

  /** The authentication and quota state of one connection. */
  private static final class ConnectionState {
    final Caller anonymous;
    volatile @Nullable Caller certified;
    volatile @Nullable VerificationFailure lastFailure;
    volatile boolean anonymousAudited;
    final boolean tls;

    /** Null for a relayed call, whose connection the follower counts. */
    final ClientQuotas.@Nullable ConnectionPermit permit;

    ConnectionState(String address, boolean tls, ClientQuotas.@Nullable ConnectionPermit permit) {
      this.tls = tls;
      this.permit = permit;
      anonymous = Caller.anonymous(address);
    }

    boolean isWithinLimit() {
      return permit == null || permit.isWithinLimit();
    }
  }

  /**
   * Creates the interceptor.
   *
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

  /** Creates an interceptor for a coordinator without TLS or accounts. */
  public static AuthInterceptor open() {
    return new AuthInterceptor(
        TrustSettings.NONE, ClientLimits.DEFAULT, () -> AccessControl.NONE, AuditLog.open());
  }

  /** Returns the caller of the gRPC method that is running on the current thread. */
  public static Caller caller() {
    return Objects.requireNonNull(CALLER.get());
  }

  /**
   * Returns the client of the gRPC method on the current thread as the limits identify it, or an
   * empty string if this coordinator calls itself.
   */
  public static String client() {
    Caller caller = CALLER.get();
    return caller == null ? "" : quotaKey(caller);
  }

  /** Returns the groups that the caller of the gRPC method on the current thread may see. */
  public static GroupScope scope() {
    return liveScope().get();
  }

  /** Like {@link #scope}, but for a stream: the supplier follows changes of the accounts. */
  public static Supplier<GroupScope> liveScope() {
    return Objects.requireNonNull(SCOPE.get());
  }

  /**
   * Returns a check that any thread may run later. It fails the gRPC call of the current thread,
   * and returns false, if the accounts no longer allow the call. Outside a call, it returns true.
   */
  public static BooleanSupplier confirmation() {
    return CONFIRMATION.get();
  }

  /** Returns the context for a call that this coordinator makes to itself. */
  public static Context contextWith(GroupScope scope) {
    return Context.current().withValue(SCOPE, () -> scope);
  }

  /**
   * Counts a new connection against the limit of its address. An exception from this method closes
   * the connection.
   */
  @Override
  public Attributes transportReady(Attributes attributes) {
    String address = Audit.host(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    ClientQuotas.ConnectionPermit permit =
        quotas
            .connect(address)
            .orElseThrow(
                () -> reject(Caller.anonymous(address), "connect", quotas.tooManyConnections()));
    boolean tls = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
    ConnectionState state = new ConnectionState(address, tls, permit);
    return attributes.toBuilder().set(CONNECTION_STATE, state).build();
  }

  @Override
  public void transportTerminated(@Nullable Attributes attributes) {
    ConnectionState state = attributes == null ? null : attributes.get(CONNECTION_STATE);
    if (state != null && state.permit != null) {
      state.permit.release();
    }
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    try {
      Caller caller = admit(call.getAttributes(), headers, method);
      String client = quotaKey(caller);
      Optional<ErrorDetail> quotaError = quotas.beginCall(client, maxCalls(caller));
      if (quotaError.isPresent()) {
        throw reject(caller, method, quotaError.get());
      }
      AuthorizedCall<Q, A> authorizedCall = new AuthorizedCall<>(call, this, caller);
      return authorizedCall.wrapListener(
          Contexts.interceptCall(
              Context.current()
                  .withValues(
                      CALLER,
                      caller,
                      SCOPE,
                      authorizedCall::scope,
                      CONFIRMATION,
                      authorizedCall::confirm),
              authorizedCall,
              headers,
              next),
          () -> quotas.endCall(client));
    } catch (StatusRuntimeException rejection) {
      GrpcErrors.close(call, rejection);
      return new ServerCall.Listener<>() {};
    }
  }

  /**
   * Authenticates the caller, and rejects it if it may not call the method with any request. This
   * happens before the first message, so that an unauthorized client cannot hold a call open by
   * sending nothing. Rejected calls have a separate rate limit, so they do not use up the quota of
   * a health probe at the same address.
   */
  private Caller admit(Attributes connection, Metadata headers, String method) {
    ConnectionState state = Objects.requireNonNull(connection.get(CONNECTION_STATE));
    AgentCall agent = AgentCall.of(method, headers);
    boolean ofAgent = !agent.equals(AgentCall.NONE);
    try {
      Caller caller = authenticate(state, connection, headers, method).withAgent(agent);
      if (ofAgent && caller.isAuthenticated()) {
        clients.refusals().authenticated(caller);
      }
      Optional<ErrorDetail> why =
          Permissions.checkCaller(access(), trust.requiresAuthentication(), caller, method);
      if (why.isPresent()) {
        throw denied(caller, method, why.get());
      }
      return caller;
    } catch (StatusRuntimeException rejection) {
      if (ofAgent && rejection.getStatus().getCode() == Status.Code.UNAUTHENTICATED) {
        clients
            .refusals()
            .unauthenticated(state.anonymous.withAgent(agent), fault(state, headers), access());
      }
      throw quotas.count("!" + state.anonymous.address()).map(GrpcErrors::of).orElse(rejection);
    }
  }

  private static CredentialFault fault(ConnectionState state, Metadata headers) {
    Caller certified = state.certified;
    VerificationFailure failure = state.lastFailure;
    if (certified == null) {
      return failure == null ? CredentialFault.MISSING : failure.fault();
    }
    return headers.containsKey(Dialer.AUTHORIZATION)
        ? CredentialFault.ofToken(certified)
        : CredentialFault.MISSING;
  }

  private Caller authenticate(
      ConnectionState state, Attributes connection, Metadata headers, String method) {
    if (!state.isWithinLimit()) {
      throw reject(state.anonymous, method, quotas.tooManyConnections());
    }
    if (!trust.credentials().isSecure() || Permissions.isPublic(method)) {
      return state.anonymous;
    }
    Caller caller =
        byCertificate(state, connection)
            .orElseThrow(() ->
                reject(state.anonymous, method, Objects.requireNonNull(state.lastFailure).why()));
    String token = headers.get(Dialer.AUTHORIZATION);
    if (state.tls && token != null) {
      return byToken(caller, token)
          .orElseThrow(() ->
              caughtUp
                  ? reject(state.anonymous, method, Permissions.unknownToken())
                  : notCaughtUp());
    }
    if (!caller.isAuthenticated() && trust.requiresAuthentication()) {
      throw reject(caller, method, Permissions.missingCredentials());
    }
    if (!caller.isAuthenticated() && trust.mode() == TlsMode.PREFER && !state.anonymousAudited) {
      state.anonymousAudited = true;
      audit.unauthenticated(caller.address(), method);
    }
    return caller;
  }

  /** Returns the caller that the connection proves, or empty after setting {@code lastFailure}. */
  private Optional<Caller> byCertificate(ConnectionState state, Attributes connection) {
    Caller known = state.tls ? state.certified : state.anonymous;
    VerificationFailure last = state.lastFailure;
    if (known != null
        || (last != null && System.nanoTime() - last.atNanos() < FAILURE_CACHE_NANOS)) {
      return Optional.ofNullable(known);
    }
    SSLSession tls = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    Keys keys = trust.credentials().keys();
    List<X509Certificate> chain = List.of(Keys.peerCertificates(tls));
    try {
      return Optional.of(certify(state, keys.authenticate(tls).orElse(""), chain));
    } catch (CertificateException e) {
      ErrorDetail why = Permissions.unauthenticated(String.valueOf(e.getMessage()));
      CredentialFault fault = CredentialFault.ofCertificate(keys, chain, Instant.now());
      state.lastFailure = new VerificationFailure(why, fault, System.nanoTime());
      return Optional.empty();
    }
  }

  private Caller certify(ConnectionState state, String name, List<X509Certificate> chain) {
    Caller caller =
        chain.isEmpty()
            ? state.anonymous
            : new Caller(name, "", trust.isCoordinator(name), state.anonymous.address(), chain);
    state.certified = caller;
    return caller;
  }

  private Optional<Caller> byToken(Caller certified, String header) {
    String hash = Tokens.hash(header.substring(header.indexOf(' ') + 1));
    return Optional.ofNullable(index().namesByTokenHash().get(hash))
        .map(name -> new Caller(name, hash, false, certified.address(), certified.certificates()));
  }

  /** A call that this follower may relay. It counts against a quota until {@code release} runs. */
  public record RelayPermit(ClientOrigin origin, Runnable release) {}

  /**
   * Decides whether a call may be relayed. This follower's accounts may be outdated, so they only
   * choose the quota, and the leader authorizes the call.
   *
   * @return empty if the call is left to {@link #interceptCall}, because it exceeds a limit or
   *     would be rejected under any accounts
   */
  public Optional<RelayPermit> permitRelay(Attributes connection, Metadata headers, String method) {
    ConnectionState state = Objects.requireNonNull(connection.get(CONNECTION_STATE));
    Caller certified = state.isWithinLimit() ? byCertificate(state, connection).orElse(null) : null;
    if (certified == null) {
      return Optional.empty();
    }
    String token = state.tls ? headers.get(Dialer.AUTHORIZATION) : null;
    Caller caller = token == null ? certified : byToken(certified, token).orElse(state.anonymous);
    boolean known =
        Permissions.checkCaller(access(), trust.requiresAuthentication(), caller, method).isEmpty();
    boolean lacksCredentials =
        !known && token == null && !caller.isAuthenticated() && trust.requiresAuthentication();
    String client = known ? quotaKey(caller) : "?" + quotaKey(caller);
    if (lacksCredentials
        || quotas.beginCall(client, known ? maxCalls(caller) : MAX_PROBE_CALLS).isPresent()) {
      return Optional.empty();
    }
    ClientOrigin origin =
        new ClientOrigin(certified.address(), state.tls, certified.certificates());
    return Optional.of(new RelayPermit(origin, () -> quotas.endCall(client)));
  }

  /**
   * Returns the attributes of a call that another coordinator has relayed. They describe only the
   * client, so the call cannot gain that coordinator's rights.
   */
  public Attributes relayedConnection(ClientOrigin origin) throws CertificateException {
    ConnectionState state = new ConnectionState(origin.address(), origin.tls(), null);
    List<X509Certificate> chain = origin.certificates();
    if (origin.tls()) {
      var _ = certify(state, chain.isEmpty() ? "" : Keys.name(chain.get(0)), chain);
    }
    return Attributes.newBuilder().set(CONNECTION_STATE, state).build();
  }

  private static String quotaKey(Caller caller) {
    return caller.isAuthenticated() ? caller.name() : "@" + caller.address();
  }

  private int maxCalls(Caller caller) {
    return caller.isAuthenticated() || !trust.requiresAuthentication()
        ? limits.streams()
        : MAX_PROBE_CALLS;
  }

  /** Returns the index of the current accounts. */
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
   * Returns whether a client with a certificate for the given name may learn this coordinator's
   * identity.
   */
  public boolean canSeeIdentity(String name) {
    return Permissions.canSeeIdentity(
        access(), new Caller(name, "", trust.isCoordinator(name), ""));
  }

  /** Returns the groups that a client with a certificate for the given name may see. */
  public GroupScope scopeOf(String name) {
    return GroupScope.of(access(), new Caller(name, "", trust.isCoordinator(name), ""));
  }

  /**
   * Records that this coordinator has been ready at least once, so its accounts are reasonably
   * recent. That is never undone, because calls must be decided without a leader too.
   */
  public void caughtUp() {
    if (!caughtUp && access().enforced() && !trust.requiresAuthentication()) {
      LoggerFactory.getLogger(AuthInterceptor.class)
          .warn(
              "Access control is enabled, but this coordinator accepts unauthenticated peer"
                  + " connections; configure its certificate and set tls.mode to require");
    }
    caughtUp = true;
  }

  /**
   * Returns whether the caller cannot be authorized yet, because access control may be enabled in
   * log entries that this coordinator has not applied.
   */
  public boolean mayHaveStaleAccounts(Caller caller) {
    return trust.requiresAuthentication()
        && !caughtUp
        && !caller.coordinator()
        && !access().enforced();
  }

  public static StatusRuntimeException notCaughtUp() {
    return GrpcErrors.of(NOT_CAUGHT_UP);
  }

  /**
   * Returns the error for a call that is not allowed. A denial is final for its caller: a command
   * exits, and an agent stops serving its peers. So a coordinator that may only have the accounts
   * of its last snapshot returns a retryable error instead. Peer methods do not use the accounts.
   */
  StatusRuntimeException denied(Caller caller, String method, ErrorDetail why) {
    if (!caughtUp && caller.isAuthenticated() && !Permissions.isPeerMethod(method)) {
      return reject(caller, method, NOT_CAUGHT_UP);
    }
    if (method.equals(AgentCall.SESSION) && why.getCode() == ErrorCode.ERROR_CODE_DENIED) {
      clients.refusals().denied(caller, "", "");
    } else if (method.equals(AgentCall.SESSION) && caller.isAuthenticated()) {
      clients.refusals().unauthenticated(caller, CredentialFault.ofToken(caller), access());
    }
    return reject(caller, method, why);
  }

  /** Writes a rejected action to the audit log, and returns the error for the caller. */
  StatusRuntimeException reject(Caller caller, String action, ErrorDetail why) {
    StatusRuntimeException error = GrpcErrors.of(why);
    audit.refused(
        caller.displayName(), caller.address(), action, String.valueOf(error.getMessage()));
    return error;
  }

  /**
   * Writes an allowed action of an authenticated caller to the audit log. Used for actions that the
   * history omits, or records without the authenticated name.
   */
  public void auditAllowed(Caller caller, String action) {
    if (caller.isAuthenticated()) {
      audit.allowed(caller.displayName(), caller.address(), action);
    }
  }

  /** Returns the clients that are connected to this coordinator. */
  public ConnectedClients clients() {
    return clients;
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
