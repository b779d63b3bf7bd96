package io.baton.proxy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.http.ProbePort;
import io.baton.proxy.RoleQuery.Role;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a load balancer should send clients to this proxy.
 *
 * <p>A proxy without coordinators cannot tell its own partition, in which the role may move, from
 * an outage of them all, which must not fail every proxy. It therefore asks the members. A
 * connection to a service would not tell, because a warm standby accepts it too.
 *
 * <p>Thread-safe, and never blocks.
 */
final class RoutableCheck {
  /** Requests need no authentication, so they share a result for this long. */
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /**
   * A balancer has a short timeout, so it gets the previous result while slow members are asked.
   */
  private static final long PATIENCE_MILLIS = 1_000;

  private final GroupWatch watch;
  private final ConnectionRouter router;
  private final BiFunction<String, String, CompletableFuture<Role>> roles;
  private final Function<Backend, CompletableFuture<Boolean>> connector;
  private final Duration holdTimeout;
  private final LongSupplier nanoClock;
  private @Nullable CompletableFuture<String> latest;
  private long latestNanos;
  private String previous = "the members have not responded yet";

  /**
   * Creates a check.
   *
   * @param roles returns the role of a group's member on a host
   * @param connector tries to connect to a backend
   */
  RoutableCheck(
      GroupWatch watch,
      ConnectionRouter router,
      BiFunction<String, String, CompletableFuture<Role>> roles,
      Function<Backend, CompletableFuture<Boolean>> connector,
      Duration holdTimeout,
      LongSupplier nanoClock) {
    this.watch = watch;
    this.router = router;
    this.roles = roles;
    this.connector = connector;
    this.holdTimeout = holdTimeout;
    this.nanoClock = nanoClock;
  }

  /** Returns {@link ProbePort#OK}, or the reason why the proxy should get no clients. */
  synchronized CompletionStage<String> run() {
    long now = nanoClock.getAsLong();
    if (latest == null || (latest.isDone() && now - latestNanos >= INTERVAL.toNanos())) {
      previous = latest == null ? previous : latest.exceptionally(Throwable::toString).join();
      latest = check().toCompletableFuture();
      latestNanos = now;
    }
    return latest.copy().completeOnTimeout(previous, PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private CompletionStage<String> check() {
    GroupSnapshot view = watch.latest();
    if (!view.exists()) {
      return completedFuture("the group is not known");
    }
    if (watch.isConnected()) {
      return checkBackends();
    }
    Map<String, CompletableFuture<Role>> responses = new HashMap<>();
    view.members()
        .forEach((id, member) ->
            Backend.of(member)
                .map(backend -> backend.address().getHostString())
                .ifPresent(host -> responses.put(id, roles.apply(view.group(), host))));
    return allOf(responses.values()).thenCompose(done -> compare(view, responses));
  }

  private CompletionStage<String> compare(
      GroupSnapshot view, Map<String, CompletableFuture<Role>> responses) {
    if (!responses.isEmpty() && withRole(Role.PASSIVE, responses).equals(responses.keySet())) {
      return completedFuture(ProbePort.OK); // no other proxy has a better route
    }
    Set<String> holders =
        view.actives().values().stream().map(ActiveMember::member).collect(Collectors.toSet());
    return withRole(Role.ACTIVE, responses).equals(holders) && router.backendCount() > 0
        ? checkBackends()
        : completedFuture("neither a coordinator nor the members confirm the route");
  }

  private static Set<String> withRole(Role role, Map<String, CompletableFuture<Role>> responses) {
    return responses.entrySet().stream()
        .filter(each -> each.getValue().join() == role)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Tolerates failures for the hold timeout, because a failover causes them on every proxy. Only a
   * failing backend is tried: some databases ban a host that keeps connecting without logging in.
   */
  private CompletionStage<String> checkBackends() {
    List<CompletableFuture<Boolean>> attempts =
        router.allFailingFor(holdTimeout).stream().map(this::retry).toList();
    return allOf(attempts)
        .thenApply(done ->
            attempts.isEmpty() || attempts.stream().anyMatch(CompletableFuture::join)
                ? ProbePort.OK
                : "cannot connect to a member");
  }

  private CompletableFuture<Boolean> retry(Backend backend) {
    return connector.apply(backend).thenApply(works -> works && router.onConnected(backend));
  }

  private static CompletableFuture<Void> allOf(Collection<? extends CompletableFuture<?>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }
}
