package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.RollbackDetector;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.PeerCheck;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the requests on one agent's session stream, so that an agent can act only as the
 * members that its account allows. It also enforces the limits on sessions and members, and the
 * quotas of accounts. Owned by the core thread.
 */
public final class SessionAuthorizer {
  private final CoordinatorApi api;
  private final AuthInterceptor auth;
  private final Caller caller;
  private final AccountQuotas quotas;
  private @Nullable AccessControl checkedAccess;
  private long checkedSession;
  private long servedSession;
  private String lastAudited = "";

  public SessionAuthorizer(CoordinatorApi api, AuthInterceptor auth, Caller caller) {
    this.api = api;
    this.auth = auth;
    this.caller = caller;
    this.quotas = new AccountQuotas(auth.limits().perAccount());
  }

  /** Returns the name of the caller's account, or an empty string if it has none. */
  public String account() {
    return caller.account(auth.access()).map(Account::name).orElse("");
  }

  /** Records that the stream now serves the session. */
  public void onWelcome(long session) {
    servedSession = session;
    Optional<ClusterState> state =
        LocalRead.of(api, view -> Optional.of(view.state()), Optional.empty());
    state.ifPresent(current -> auth.clients().sessionOpened(session, caller, current));
  }

  /** Records which coordinators the agent cannot reach, once the stream serves a session. */
  public void onKeepAlive(List<String> unreachable) {
    if (servedSession != 0) {
      auth.clients()
          .paths()
          .onReport(
              servedSession,
              unreachable,
              () -> LocalRead.of(api, view -> running(view.log()), List.of()));
    }
  }

  /** Records the results of the agent's probes of its peers. */
  public void onPeerChecks(List<PeerCheck> checks) {
    for (PeerCheck check : checks) {
      Map<String, PeerAgreement> agreements =
          LocalRead.of(api, view -> view.state().agreements(), Map.of());
      auth.clients().peerReports().onReport(servedSession, check, agreements);
    }
  }

  private static List<String> running(LogStatus log) {
    return Stream.concat(
            Stream.of(log.leaderId()),
            log.peers().stream()
                .filter(peer -> !peer.isUnreachable())
                .map(LogStatus.PeerStatus::id))
        .toList();
  }

  /**
   * Checks whether the caller may open the stream.
   *
   * @return the error, or empty if it may
   */
  public Optional<StatusRuntimeException> checkOpen(OpenRequest open) {
    int max = auth.limits().sessions();
    if (open.session() == 0
        && LocalRead.of(api, view -> view.state().sessions().size(), 0) >= max) {
      return Optional.of(
          auth.reject(
              caller,
              "open a session",
              GrpcErrors.detail(ClientQuotas.limitReached("sessions", max, "sessions"))));
    }
    Optional<Outcome.Rejected> overQuota =
        open.session() == 0
            ? LocalRead.of(
                api, view -> quotas.checkSession(view.state(), account()), Optional.empty())
            : Optional.empty();
    return overQuota
        .map(why -> auth.reject(caller, "open a session", GrpcErrors.detail(why)))
        .or(() -> checkSession(open.session()));
  }

  /**
   * Checks a lock or job request against the quotas of the session's account.
   *
   * @param action the action of a job request, or null for a plain lock
   * @return the rejection, or empty if the request is within the quotas
   */
  public Optional<Outcome.Rejected> checkAcquire(
      long session, FromAgent.Acquire lock, JobCommand.@Nullable Action action) {
    Optional<Outcome.Rejected> why =
        LocalRead.of(
            api,
            view -> quotas.checkAcquire(view.state(), session, lock, action),
            Optional.empty());
    if (why.isPresent()) {
      var _ =
          auth.reject(caller, "add a lock or job to " + lock.group(), GrpcErrors.detail(why.get()));
    }
    return why;
  }

  /**
   * Checks whether the caller may act for every membership of the session, under the current
   * accounts.
   *
   * @return the error, or empty if it may
   */
  @SuppressWarnings("ReferenceEquality")
  public // every change creates a new instance, and equals() may compare thousands of accounts
  Optional<StatusRuntimeException> checkSession(long id) {
    AccessControl access = auth.access();
    if (!access.enforced() || (access == checkedAccess && id == checkedSession)) {
      return Optional.empty();
    }
    Optional<ErrorDetail> why =
        LocalRead.of(
            api, view -> checkMemberships(access, view.state().session(id)), Optional.empty());
    if (why.isEmpty()) {
      checkedAccess = access;
      checkedSession = id;
    }
    return why.map(detail -> auth.reject(caller, "speak for session " + id, detail));
  }

  private Optional<ErrorDetail> checkMemberships(AccessControl access, @Nullable Session session) {
    Optional<ErrorDetail> why = Permissions.checkMemberships(access, caller, session);
    if (why.isPresent() && session != null) {
      session
          .memberships()
          .forEach((group, member) -> {
            var _ = checkMember(access, group, member);
          });
    }
    return why;
  }

  /**
   * Checks whether the caller may extend a session with the given memberships. Unlike the other
   * methods, it may be called on any thread.
   *
   * @return the error, or empty if it may
   */
  public static Optional<StatusRuntimeException> checkExtension(
      AuthInterceptor auth, Caller caller, long session, Map<String, String> memberships) {
    return Permissions.checkMemberships(auth.access(), caller, memberships)
        .map(why -> auth.reject(caller, "extend session " + session, why));
  }

  /** Checks one membership, and records a denial for the status. */
  private Optional<ErrorDetail> checkMember(AccessControl access, String group, String member) {
    Optional<ErrorDetail> why = Permissions.checkMember(access, caller, group, member);
    if (why.isPresent()) {
      auth.clients().refusals().denied(caller, group, member);
    }
    return why;
  }

  /**
   * Checks whether the caller may join the group.
   *
   * @return the rejection, or null if it may
   */
  public Outcome.@Nullable Rejected checkJoin(FromAgent.Join join) {
    String action = "join " + join.group() + " as " + join.member();
    Optional<Outcome.Rejected> why =
        checkMember(auth.access(), join.group(), join.member())
            .map(denied -> new Outcome.Rejected(Outcome.Code.DENIED, "", denied.getMessage()))
            .or(() ->
                LocalRead.of(
                    api,
                    view -> checkMemberLimit(view.state().group(join.group()), join),
                    Optional.empty()));
    if (why.isEmpty()) {
      audit(action, join.group());
      auth.clients().refusals().allowed(caller, List.of(join.group()));
      return null;
    }
    var _ = auth.reject(caller, action, GrpcErrors.detail(why.get()));
    return why.get();
  }

  /**
   * Checks whether the caller may create a group that it is authorized to join. Without access
   * control it may, as it could through the admin service.
   *
   * @return the rejection, or null if it may
   */
  public Outcome.@Nullable Rejected checkCreate(String group) {
    AccessControl access = auth.access();
    if (!access.enforced() || caller.account(access).filter(Account::createGroups).isPresent()) {
      return null;
    }
    Outcome.Rejected why =
        new Outcome.Rejected(
            Outcome.Code.DENIED,
            "",
            caller.name()
                + " is not authorized to create groups; create the group with baton apply, or"
                + " grant the account --create-groups");
    var _ = auth.reject(caller, "create " + group, GrpcErrors.detail(why));
    return why;
  }

  /** Returns the name under which the history records a change that a member requests. */
  public String actorName(String member) {
    if (!auth.trust().credentials().isSecure()) {
      return member;
    }
    return (caller.isAuthenticated() ? caller.displayName() : "unproven") + " as " + member;
  }

  /**
   * Writes an allowed join to the audit log. Repeated attempts are skipped, since an agent retries
   * while it waits for its group to be created or for its predecessor's session to end.
   */
  private void audit(String action, String group) {
    if (!action.equals(lastAudited)
        && LocalRead.of(api, view -> view.state().group(group) != null, false)) {
      lastAudited = action;
      auth.auditAllowed(caller, action);
    }
  }

  private Optional<Outcome.Rejected> checkMemberLimit(@Nullable Group group, FromAgent.Join join) {
    int max = auth.limits().members();
    return group != null && group.members().size() >= max && group.member(join.member()) == null
        ? Optional.of(ClientQuotas.limitReached("members", max, "members per group"))
        : Optional.empty();
  }

  /**
   * Checks whether the agent has seen a later revision than the cluster has reached, and if so
   * records that the cluster's data was rolled back. The agent's report affects only the groups of
   * its own account.
   */
  public void checkForRollback(
      OpenRequest open, long seenRevision, ResponseHandler<Boolean> onRolledBack) {
    AccessControl access = auth.access();
    List<String> groups =
        access.enforced()
            ? caller.account(access).map(Account::groups).orElse(List.of())
            : List.of("*");
    String reporter =
        caller.isAuthenticated() ? caller.displayName() : "an agent at " + caller.address();
    new RollbackDetector(api, open.clusterId(), seenRevision, reporter)
        .checkAgent(groups, onRolledBack);
  }
}
