package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.query.ImpactBuilder;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.AffectedClient;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.Impact;
import io.baton.proto.v1.SessionServiceGrpc;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes which connected clients an access change would lock out. It runs the checks of {@link
 * Permissions} that enforce access, on the accounts before and after the change. Must be used on
 * the core thread.
 */
public final class AccessImpact {
  private static final String SESSION = SessionServiceGrpc.getSessionMethod().getFullMethodName();

  private final ClusterState state;
  private final AuthInterceptor auth;
  private final AccessControl before;
  private final AccessControl after;

  /** The accounts once the old tokens that the change leaves valid have ended too. */
  private final AccessControl eventually;

  public AccessImpact(ClusterState state, AuthInterceptor auth, AccessCommand command) {
    this.state = state;
    this.auth = auth;
    this.before = state.access();
    this.after = StateMachine.accessAfter(state, command);
    Account renewed =
        command instanceof AccessCommand.ChangeToken change
            ? after.accounts().get(change.name())
            : null;
    this.eventually =
        renewed == null ? after : after.with(renewed.withTokens(renewed.tokenHash(), List.of()));
  }

  /** Returns false if the change cannot affect any client. */
  public boolean isPossible() {
    return !eventually.equals(before)
        && (after.enforced() || !eventually.accounts().equals(before.accounts()));
  }

  /** Returns whether the change turns access control on. */
  public boolean enables() {
    return after.enforced() && !before.enforced();
  }

  /** Returns the number of sessions with members whose caller the leader does not know yet. */
  public long unidentifiedSessions() {
    return state.sessions().stream()
        .filter(session -> hasMembers(session) && auth.clients().ofSession(session.id()).isEmpty())
        .count();
  }

  /**
   * Returns the affected members, and adds their needs to the grants. Only the leader knows their
   * callers.
   */
  public Impact ofMembers(SuggestedGrants grants) {
    ImpactBuilder impact = new ImpactBuilder();
    for (Session session : state.sessions()) {
      Caller caller = auth.clients().ofSession(session.id()).orElse(null);
      if (caller == null || !hasMembers(session)) {
        continue;
      }
      effect(access -> check(access, caller, session))
          .ifPresent(effect ->
              session
                  .memberships()
                  .forEach((group, member) -> {
                    impact.addMember(state, session, group, effect);
                    grants.addMember(caller.name(), group, member);
                  }));
    }
    long unidentified = unidentifiedSessions();
    if (unidentified > 0) {
      impact.addUnchecked(
          "Not checked, because they have not reconnected since the leader changed: the members of "
              + unidentified
              + (unidentified == 1 ? " session." : " sessions."));
    }
    return impact.build();
  }

  /** Returns the affected clients whose watches this coordinator serves. */
  public Impact ofWatchers() {
    ImpactBuilder impact = new ImpactBuilder();
    for (ConnectedClients.Watcher watcher : auth.clients().watchers()) {
      effect(access -> check(access, watcher.caller(), watcher.method(), watcher.request()))
          .map(effect ->
              AffectedClient.newBuilder()
                  .setName(watcher.caller().name())
                  .setAddress(watcher.caller().address())
                  .setActivity(watcher.activity())
                  .setGroup(watcher.events() ? "" : watcher.group())
                  .setEffect(effect)
                  .build())
          .ifPresent(impact::addClient);
    }
    return impact.build();
  }

  /** Returns the caller of the change, if it could not change accounts afterwards. */
  public Impact ofCaller(Caller caller) {
    ImpactBuilder impact = new ImpactBuilder();
    ChangeAccessRequest request = ChangeAccessRequest.getDefaultInstance();
    String method = AccessServiceGrpc.getChangeAccessMethod().getFullMethodName();
    effect(access -> check(access, caller, method, request))
        .map(effect ->
            AffectedClient.newBuilder()
                .setName(caller.name())
                .setAddress(caller.address())
                .setActivity("makes this change (you)")
                .setEffect(effect)
                .build())
        .ifPresent(impact::addClient);
    return impact.build();
  }

  private static boolean hasMembers(Session session) {
    return !session.superseded() && !session.memberships().isEmpty();
  }

  private Optional<String> effect(Function<AccessControl, Optional<ErrorDetail>> check) {
    if (check.apply(before).isPresent()) {
      return Optional.empty();
    }
    return check
        .apply(after)
        .map(denial -> "loses access: " + denial.getMessage())
        .or(() ->
            check.apply(eventually).map(denial -> "needs the new token before its old one ends"));
  }

  private Optional<ErrorDetail> check(AccessControl access, Caller caller, Session session) {
    return check(access, caller, SESSION, AgentMessage.getDefaultInstance())
        .or(() -> Permissions.checkMemberships(access, caller, session));
  }

  private Optional<ErrorDetail> check(
      AccessControl access, Caller caller, String method, Object request) {
    return Permissions.checkCall(
        access, auth.trust().requiresAuthentication(), caller, method, request);
  }
}
