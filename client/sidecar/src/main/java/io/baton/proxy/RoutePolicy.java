package io.baton.proxy;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which members of a group qualify for connections. All methods are pure functions. */
final class RoutePolicy {
  private RoutePolicy() {}

  static Routes routes(ProxyTarget target, GroupSnapshot group, LagReading reading) {
    if (target instanceof ProxyTarget.Active active) {
      Optional<ActiveMember> owner = group.ownerOf(active.slot());
      Optional<ActiveMember> releasing = Optional.ofNullable(group.releasing().get(active.slot()));
      return Routes.toActive(
          owner.flatMap(Backend::of),
          releasing.flatMap(Backend::of),
          addressProblem(owner.stream()));
    }
    if (target instanceof ProxyTarget.Passives passives) {
      return toPassives(passives, group, reading);
    }
    return new Routes(
        started(group.actives()),
        List.of(),
        started(group.releasing())::contains,
        false,
        addressProblem(group.actives().values().stream()));
  }

  private static List<Backend> started(Map<Integer, ActiveMember> holders) {
    return holders.values().stream()
        .filter(ActiveMember::started)
        .flatMap(holder -> Backend.of(holder).stream())
        .toList();
  }

  private static Optional<String> addressProblem(Stream<ActiveMember> actives) {
    return actives
        .filter(active -> active.socketAddress().isEmpty())
        .findFirst()
        .map(active -> "active member " + active.member() + " " + noPort(active.address()));
  }

  private static String noPort(String address) {
    return "does not advertise an address with a port: '"
        + address
        + "'; start it with --address HOST:PORT, or set AgentBuilder.address";
  }

  private static Routes toPassives(
      ProxyTarget.Passives target, GroupSnapshot group, LagReading reading) {
    Map<String, GroupMember> passives = new TreeMap<>(group.members());
    group.actives().values().forEach(holder -> passives.remove(holder.member()));
    group.releasing().values().forEach(holder -> passives.remove(holder.member()));
    List<Backend> qualified = new ArrayList<>();
    List<String> excluded = new ArrayList<>();
    for (GroupMember member : passives.values()) {
      String reason = exclusion(member, target.maxLag(), reading);
      if (reason == null) {
        qualified.add(Backend.of(member).orElseThrow());
      } else {
        excluded.add(member.id() + " " + reason);
      }
    }
    List<Backend> fallback = target.fallbackToActive() ? started(group.actives()) : List.of();
    if (qualified.isEmpty()) {
      excluded.add(
          "no passive member qualifies, so new connections "
              + (fallback.isEmpty() ? "wait" : "go to the active member"));
    }
    return new Routes(
        qualified,
        fallback,
        backend -> false,
        false,
        excluded.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", excluded)));
  }

  /** Returns why a passive member does not qualify, or null if it does. */
  private static @Nullable String exclusion(
      GroupMember member, OptionalLong maxLag, LagReading reading) {
    if (member.drained()) {
      return "is drained";
    }
    if (member.readiness() != Readiness.READY) {
      return "is " + member.readiness();
    }
    if (Backend.of(member).isEmpty()) {
      return noPort(member.address());
    }
    OptionalLong lag = reading.lags().get(member.id());
    if (lag == null) {
      return "is not known to follow the active member";
    }
    if (maxLag.isEmpty()) {
      return null;
    }
    if (lag.isEmpty() || !reading.fresh()) {
      return "has an unknown lag";
    }
    return Long.compareUnsigned(lag.getAsLong(), maxLag.getAsLong()) > 0
        ? "lags by more than " + maxLag.getAsLong()
        : null;
  }
}
