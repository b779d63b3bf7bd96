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

/** What one agent's stream may do: a member acts only as itself. Owned by the core thread. */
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

  /** Why it may not open that stream. */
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

  /** Why it may not speak for that session, or no longer. */
  @SuppressWarnings("ReferenceEquality")
  public // each change makes a new one, and may be among thousands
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

  /** Why it may not join, or null. */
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

  /** Not each attempt of an agent that waits for its group, or for its predecessor's end. */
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
        ? Optional.of(ClientQuotas.reached("members", most, "members of one group"))
        : Optional.empty();
  }

  /**
   * Has the cluster note it where the agent knows a later revision; its word counts for its own
   * groups.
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
