package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AccessImpact;
import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.GrantGuard;
import io.baton.coordinator.rpc.auth.SuggestedGrants;
import io.baton.coordinator.rpc.query.ImpactBuilder;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.proto.v1.AffectedClient;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.Impact;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reviews an access change on the leader: whom it harms, and whether to refuse it. A real change
 * and its dry run get the same review. It depends on who is connected, so it is not part of the
 * replicated decision.
 *
 * <p>A revocation is not refused for its harm, because it is meant to lock someone out.
 */
record AccessReview(AuthInterceptor auth, VoterChanges voterChanges, PeerWatchers peers) {
  private static final int MAX_NAMED_CLIENTS = 4;
  private static final String PLAINTEXT =
      "cannot enable access control while a Raft port accepts plaintext connections; first set"
          + " tls.mode to require on every coordinator";

  /** The result of a review. */
  record Verdict(Impact impact, Optional<Outcome.Rejected> refusal) {}

  /** Starts a review. Must be called on the core thread. The future completes on any thread. */
  CompletableFuture<Verdict> of(
      ClusterState state, Caller caller, ChangeAccessRequest request, AccessCommand command) {
    boolean forced = request.getForce();
    AccessImpact change = new AccessImpact(state, auth, command);
    Optional<Outcome.Rejected> refusal =
        checkCaller(state.access(), caller, request)
            .map(reason -> refusal("", reason))
            .or(() ->
                command instanceof AccessCommand.GrantAccess grant && !forced
                    ? GrantGuard.check(state.access(), grant.account())
                        .map(reason -> refusal("force", reason))
                    : Optional.empty());
    if (!change.isPossible()) {
      return CompletableFuture.completedFuture(new Verdict(Impact.getDefaultInstance(), refusal));
    }
    SuggestedGrants grants = new SuggestedGrants(state.access());
    ImpactBuilder all = new ImpactBuilder();
    all.addAll(change.ofMembers(grants));
    all.addAll(change.ofWatchers());
    all.addAll(change.ofCaller(caller));
    boolean enables = change.enables();
    long unidentified = enables ? change.unidentifiedSessions() : 0;
    List<CoordinatorInfo> coordinators =
        state.coordinators().values().stream().filter(each -> !each.retired()).toList();
    return voterChanges
        .findNotRequiringTls(enables ? coordinators : List.of())
        .thenCombine(
            peers.impactOf(request, state),
            (withoutTls, remote) -> {
              all.addAll(remote);
              if (!enables) {
                return new Verdict(all.build(), refusal);
              }
              services(all.build())
                  .forEach(client -> grants.addWatcher(client.getName(), client.getGroup()));
              all.addRemedies(grants.adminCommand(caller));
              all.addRemedies(grants.commands());
              Impact impact = all.build();
              return new Verdict(
                  impact,
                  refusal
                      .or(() -> checkTls(withoutTls))
                      .or(() -> forced ? Optional.empty() : checkHarm(impact, unidentified)));
            });
  }

  /**
   * Checks the caller. Unauthenticated callers may not change accounts even while access control is
   * off, because their accounts would remain valid after it is turned on.
   */
  private Optional<String> checkCaller(
      AccessControl access, Caller caller, ChangeAccessRequest request) {
    if (!caller.isAuthenticated()) {
      return Optional.of("only an authenticated client can change accounts; set up TLS first");
    }
    if (!request.getEnforce()) {
      return Optional.empty();
    }
    if (!auth.trust().requiresAuthentication()) {
      return Optional.of(PLAINTEXT);
    }
    boolean admin =
        caller.coordinator()
            || caller
                .account(access)
                .filter(account -> account.role() == Account.Role.ADMIN)
                .isPresent();
    return admin
        ? Optional.empty()
        : Optional.of(
            "enabling access control would lock you out; first run: baton access grant "
                + caller.name()
                + " admin");
  }

  private static Optional<Outcome.Rejected> checkTls(List<String> withoutTls) {
    return withoutTls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            refusal(
                "",
                PLAINTEXT
                    + "; these coordinators do not require TLS or did not respond: "
                    + String.join(", ", withoutTls)));
  }

  /** Refuses to enable access control if that would stop a service, or if that is not known yet. */
  private static Optional<Outcome.Rejected> checkHarm(Impact impact, long unidentified) {
    List<String> harmed =
        Stream.concat(
                impact.getMembersList().stream()
                    .map(each -> "member " + each.getMember() + " of group " + each.getGroup()),
                services(impact).map(each -> each.getName() + ", which " + each.getActivity()))
            .toList();
    if (!harmed.isEmpty()) {
      return Optional.of(
          refusal(
              "force",
              "enabling access control would lock out "
                  + harmed.stream().limit(MAX_NAMED_CLIENTS).collect(Collectors.joining("; "))
                  + (harmed.size() > MAX_NAMED_CLIENTS ? "; and others" : "")
                  + ". Use --force, or first grant them access"
                  + (impact.getRemediesCount() > 0 ? ": " + impact.getRemedies(0) : "")));
    }
    return unidentified == 0
        ? Optional.empty()
        : Optional.of(
            refusal(
                "enforce",
                "cannot tell whether all members would keep their access, because some have not"
                    + " reconnected since the leader changed; retry in a moment, or use --force"));
  }

  /** Returns the clients that route traffic by a group's view, as opposed to displaying events. */
  private static Stream<AffectedClient> services(Impact impact) {
    return impact.getClientsList().stream().filter(client -> !client.getGroup().isEmpty());
  }

  private static Outcome.Rejected refusal(String field, String reason) {
    return new Outcome.Rejected(Outcome.Code.PRECONDITION, field, reason);
  }
}
