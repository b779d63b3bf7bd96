package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.agent.internal.port.ProbeProblem.Probe;
import io.baton.http.HttpServerPort.JsonResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Serves the HTTP endpoints that load balancers and orchestrators use to probe a member. Being
 * active and being ready are separate probes: a rollout waits for members to be ready, and would
 * wait forever if only the active member were.
 *
 * <p>{@code /healthy} passes without coordinators, or an outage would get all machines replaced by
 * ones that cannot join. {@code /ready} does not suit that purpose: it passes between the crashes
 * of a crash loop, and fails while a member catches up.
 */
public final class RoleEndpoints {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ALLOWED = 405;
  private static final int UNAVAILABLE = 503;
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

  /** The probes of which a container has only one, however many groups its agent belongs to. */
  private static final Set<String> PROCESS_PAGES = Set.of("/live", "/livez", "/ready", "/readyz");

  /** The path prefix that selects one of several groups. */
  private static final String GROUPS = "/groups/";

  /**
   * With this query, {@code /active} returns 404 while the member is stopping, which makes HAProxy
   * drain its connections.
   */
  private static final String DRAINING = "draining=404";

  private final Set<String> configured;
  private final Groups groups;

  /** The current state of an agent's groups. */
  public interface Groups {
    Set<String> names();

    /** Returns the state of the member in a group, or empty if the agent is not in that group. */
    Optional<RoleSnapshot> snapshot(String group);

    /** Returns whether the process needs a restart. */
    boolean isBroken();
  }

  /**
   * Creates the endpoints.
   *
   * @param configured the groups that the agent was built with. Paths without a group refer to
   *     them, so that joining another group cannot take the process out of a load balancer
   */
  public RoleEndpoints(Set<String> configured, Groups groups) {
    this.configured = configured;
    this.groups = groups;
  }

  JsonResponse respond(String method, URI uri) {
    if (!METHODS.contains(method)) {
      return new JsonResponse(NOT_ALLOWED, "{\"error\":\"only GET, HEAD and OPTIONS\"}\n");
    }
    String path = String.valueOf(uri.getPath());
    Optional<String> group = groupInPath(path);
    if (group.isPresent()) {
      int end = path.indexOf('/', GROUPS.length());
      path = end < 0 ? "/role" : path.substring(end);
    } else if (PROCESS_PAGES.contains(path)) {
      return respondForProcess(path);
    } else if (configured.size() == 1) {
      group = configured.stream().findFirst();
    }
    boolean draining = List.of(String.valueOf(uri.getQuery()).split("&", -1)).contains(DRAINING);
    String page = path;
    return group
        .flatMap(groups::snapshot)
        .map(snapshot -> respond(page, draining, snapshot))
        .orElseGet(this::groupRequired);
  }

  /** Returns the response of the first group that fails the probe, or else of the first group. */
  private JsonResponse respondForProcess(String page) {
    return (page.startsWith("/live") ? groups.names() : configured)
        .stream()
            .flatMap(name -> groups.snapshot(name).stream())
            .map(snapshot -> respond(page, false, snapshot))
            .reduce((first, next) -> first.status() == OK && next.status() != OK ? next : first)
            .orElseGet(() ->
                health(groups.isBroken() ? Optional.of("the agent is broken") : Optional.empty()));
  }

  /** Returns the groups whose state the given page reveals. */
  Set<String> groupsOn(URI page) {
    return groupInPath(String.valueOf(page.getPath()))
        .filter(groups.names()::contains)
        .map(Set::of)
        .orElseGet(groups::names);
  }

  private static Optional<String> groupInPath(String path) {
    return path.startsWith(GROUPS)
        ? Optional.of(path.substring(GROUPS.length()).split("/", 2)[0])
        : Optional.empty();
  }

  private JsonResponse groupRequired() {
    return new JsonResponse(
        NOT_FOUND,
        "{\"error\":\"name a group\",\"groups\":" + JsonStrings.strings(groups.names()) + "}\n");
  }

  private static JsonResponse respond(String page, boolean draining, RoleSnapshot snapshot) {
    return switch (page) {
      case "/active", "/primary", "/leader" ->
          snapshot.stopping() && draining
              ? response(NOT_FOUND, snapshot)
              : response(snapshot.isActive() ? OK : UNAVAILABLE, snapshot);
      case "/passive" -> probe(Probe.PASSIVE, snapshot);
      // Balancers send reads here, which a standby can serve even if it could not take over.
      case "/replica" ->
          snapshot.isActive() || snapshot.stopping()
              ? response(UNAVAILABLE, snapshot)
              : probe(Probe.READY, snapshot);
      case "/ready", "/readyz" -> probe(Probe.READY, snapshot);
      case "/live", "/livez" -> probe(Probe.LIVE, snapshot);
      case "/healthy" -> health(snapshot.failure(Probe.HEALTHY));
      case "/role" -> response(OK, snapshot);
      default -> new JsonResponse(NOT_FOUND, "{\"error\":\"no such page\"}\n");
    };
  }

  private static JsonResponse health(Optional<String> defect) {
    return new JsonResponse(
        defect.isEmpty() ? OK : UNAVAILABLE,
        "{\"healthy\":%b,\"why\":%s}\n"
            .formatted(defect.isEmpty(), JsonStrings.string(defect.orElse(""))));
  }

  private static JsonResponse probe(Probe probe, RoleSnapshot snapshot) {
    Optional<String> failure = snapshot.failure(probe);
    return response(
        failure.isEmpty() ? OK : UNAVAILABLE, snapshot, failure.orElse(snapshot.reason()));
  }

  private static JsonResponse response(int status, RoleSnapshot snapshot) {
    return response(status, snapshot, snapshot.why());
  }

  private static JsonResponse response(int status, RoleSnapshot snapshot, String why) {
    String active =
        snapshot.activeMembers().stream()
            .filter(ActiveMember::started)
            .map(RoleEndpoints::active)
            .collect(Collectors.joining(",", "[", "]"));
    return new JsonResponse(
        status,
        "{\"group\":"
            + JsonStrings.string(snapshot.group())
            + ",\"member\":"
            + JsonStrings.string(snapshot.member())
            + ",\"role\":"
            + (snapshot.isActive() ? "\"active\"" : "\"passive\"")
            + ",\"epoch\":"
            + snapshot.epoch()
            + ",\"remaining_millis\":"
            + snapshot.remainingMillis()
            + ",\"ready\":"
            + snapshot.failure(Probe.READY).isEmpty()
            + ",\"why\":"
            + JsonStrings.string(why)
            + ",\"connected\":"
            + snapshot.contact().connected()
            + ",\"on_promises\":"
            + snapshot.contact().onPromises()
            + ",\"active\":"
            + active
            + "}\n");
  }

  private static String active(ActiveMember member) {
    return "{\"slot\":"
        + member.slot()
        + ",\"member\":"
        + JsonStrings.string(member.member())
        + ",\"address\":"
        + JsonStrings.string(member.address())
        + ",\"epoch\":"
        + member.epoch()
        + "}";
  }
}
