package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.OpenRequest;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.RollbackDetector;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.ErrorDetail;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the requests on one agent's session stream, so that an agent can act only as the members that its account allows. It also enforces the limits on sessions and members. Owned by the core thread.
 */
public final class SessionAuthorizer {
  private final CoordinatorApi api;
  private final AuthInterceptor gate;
  private final Caller caller;
  private @Nullable AccessControl judgedBy;
  private long judgedSession;
  private String audited = "";

  public SessionAuthorizer(CoordinatorApi api, AuthInterceptor gate, Caller caller) {
    this.api = api;
    this.gate = gate;
    this.caller = caller;
  }

  /**
   * Checks whether the caller may open the stream.
   * @return the error, or empty if it may
   */
  public Optional<StatusRuntimeException> ofOpen(OpenRequest open) {
    int most = gate.limits().sessions();
    if (open.session() == 0
        && LocalRead.of(api, view -> view.state().sessions().size(), 0) >= most) {
      return Optional.of(
          gate.refused(
              caller,
              "open a session",
              GrpcErrors.detail(ClientQuotas.reached("sessions", most, "sessions"))));
    }
    return ofSession(open.session());
  }

  /**
   * Checks whether the caller may act for every membership of the session, under the current accounts.
   * @return the error, or empty if it may
   */
  @SuppressWarnings("ReferenceEquality")
  public // every change creates a new instance, and equals() may compare thousands of accounts
  Optional<StatusRuntimeException> ofSession(long id) {
    AccessControl access = gate.access();
    if (!access.enforced() || (access == judgedBy && id == judgedSession)) {
      return Optional.empty();
    }
    Optional<ErrorDetail> why =
        LocalRead.of(
            api, view -> ofMemberships(access, view.state().session(id)), Optional.empty());
    if (why.isEmpty()) {
      judgedBy = access;
      judgedSession = id;
    }
    return why.map(detail -> gate.refused(caller, "speak for session " + id, detail));
  }

  private Optional<ErrorDetail> ofMemberships(AccessControl access, @Nullable Session session) {
    return session == null
        ? Optional.empty()
        : session.memberships().entrySet().stream()
            .flatMap(
                each ->
                    Permissions.ofMember(access, caller, each.getKey(), each.getValue()).stream())
            .findFirst();
  }

  /**
   * Checks whether the caller may join the group.
   * @return the rejection, or null if it may
   */
  public Outcome.@Nullable Rejected ofJoin(FromAgent.Join join) {
    String what = "join " + join.group() + " as " + join.member();
    Optional<Outcome.Rejected> why =
        Permissions.ofMember(gate.access(), caller, join.group(), join.member())
            .map(denied -> new Outcome.Rejected(Outcome.Code.DENIED, "", denied.getMessage()))
            .or(
                () ->
                    LocalRead.of(
                        api,
                        view -> crowded(view.state().group(join.group()), join),
                        Optional.empty()));
    if (why.isEmpty()) {
      audit(what, join.group());
      return null;
    }
    var unused = gate.refused(caller, what, GrpcErrors.detail(why.get()));
    return why.get();
  }

  /**
   * Writes an allowed join to the audit log. Repeated attempts are skipped, since an agent retries while it waits for its group to be created or for its predecessor's session to end.
   */
  private void audit(String what, String group) {
    if (!what.equals(audited)
        && LocalRead.of(api, view -> view.state().group(group) != null, false)) {
      audited = what;
      gate.allowed(caller, what);
    }
  }

  private Optional<Outcome.Rejected> crowded(@Nullable Group group, FromAgent.Join join) {
    int most = gate.limits().members();
    return group != null && group.members().size() >= most && group.member(join.member()) == null
        ? Optional.of(ClientQuotas.reached("members", most, "members per group"))
        : Optional.empty();
  }

  /**
   * Checks whether the agent has seen a later revision than the cluster has reached, and if so records that the cluster's data was rolled back. The agent's report affects only the groups of its own account.
   */
  public void witness(OpenRequest open, long seen, ResponseHandler<Boolean> oldCopy) {
    AccessControl access = gate.access();
    List<String> groups =
        access.enforced()
            ? caller.account(access).map(Account::groups).orElse(List.of())
            : List.of("*");
    RollbackDetector.check(
        api,
        open.clusterId(),
        new ClusterCommand.Witness(seen, groups),
        caller.isProven() ? caller.words() : "an agent at " + caller.address(),
        oldCopy);
  }
}
