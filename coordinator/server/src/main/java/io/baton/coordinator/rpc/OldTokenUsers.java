package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.ConnectedClients;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.rpc.query.StatusFacts;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.OldTokenUser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Publishes the connected clients that still use a replaced token. While such tokens exist, a
 * status request makes the leader refresh what it knows about the other coordinators' watches, for
 * the next request. Owned by the core thread.
 */
final class OldTokenUsers implements StatusFacts {
  private static final int MAX_LISTED = 50;
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final CoordinatorApi api;
  private final CoreQueue core;
  private final AuthInterceptor auth;
  private final PeerWatchers peers;
  private List<OldTokenUser> remote = List.of();
  private boolean refreshing;
  private long refreshedNanos = System.nanoTime() - REFRESH_NANOS;

  OldTokenUsers(CoordinatorApi api, CoreQueue core, AuthInterceptor auth, PeerWatchers peers) {
    this.api = api;
    this.core = core;
    this.auth = auth;
    this.peers = peers;
  }

  @Override
  public void addTo(GetStatusResponse.Builder status, GroupScope scope) {
    if (auth.access().accounts().values().stream().allMatch(each -> each.oldTokens().isEmpty())) {
      remote = List.of();
      return;
    }
    LocalRead.<List<OldTokenUser>>of(api, this::users, List.of()).stream()
        .filter(
            user -> user.getGroup().isEmpty() ? !scope.limited() : scope.covers(user.getGroup()))
        .distinct()
        .sorted(
            Comparator.comparingLong(OldTokenUser::getExpiresAtMillis)
                .thenComparing(OldTokenUser::getGroup)
                .thenComparing(OldTokenUser::getMember)
                .thenComparing(OldTokenUser::getAddress))
        .limit(MAX_LISTED)
        .forEach(status::addOldTokenUsers);
  }

  private List<OldTokenUser> users(StateView view) {
    List<OldTokenUser> users = new ArrayList<>();
    for (ConnectedClients.Watcher watcher : auth.clients().watchers()) {
      user(watcher.caller()).ifPresent(user -> users.add(user.setGroup(watcher.group()).build()));
    }
    if (view.log().role() != LogStatus.RaftRole.LEADER) {
      remote = List.of();
      return users;
    }
    for (Session session : view.state().sessions()) {
      auth.clients()
          .ofSession(session.id())
          .flatMap(this::user)
          .ifPresent(user ->
              session
                  .memberships()
                  .forEach((group, member) ->
                      users.add(user.setGroup(group).setMember(member).build())));
    }
    users.addAll(remote);
    refresh(view.state());
    return users;
  }

  private Optional<OldTokenUser.Builder> user(Caller caller) {
    return caller
        .account(auth.access())
        .flatMap(account -> account.oldToken(caller.tokenHash()))
        .map(token ->
            OldTokenUser.newBuilder()
                .setAccount(caller.name())
                .setAddress(caller.address())
                .setExpiresAtMillis(token.expiresAtMillis()));
  }

  private void refresh(ClusterState state) {
    if (refreshing || System.nanoTime() - refreshedNanos < REFRESH_NANOS) {
      return;
    }
    refreshing = true;
    var _ =
        peers
            .oldTokenUsers(state)
            .thenAcceptAsync(
                users -> {
                  remote = users;
                  refreshing = false;
                  refreshedNanos = System.nanoTime();
                },
                core);
  }
}
