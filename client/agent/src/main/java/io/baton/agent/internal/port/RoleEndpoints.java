package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.http.HttpServerPort.Answer;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Serves the HTTP endpoints that load balancers and orchestrators use to probe a member. Being active and being ready are separate probes: a rollout waits for members to be ready, and would wait forever if only the active member were.
 */
public final class RoleEndpoints {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ALLOWED = 405;
  private static final int UNAVAILABLE = 503;
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

  /**
   * The path prefix that selects one of several groups.
   */
  private static final String GROUPS = "/groups/";

  /**
   * With this query, {@code /active} returns 404 while the member is stopping, which makes HAProxy drain its connections.
   */
  private static final String DRAINING = "draining=404";

  private final Set<String> groups;
  private final Function<String, RoleSnapshot> look;

  /**
   * Creates the endpoints.
   * @param look returns the current state of the member in a group
   */
  public RoleEndpoints(Set<String> groups, Function<String, RoleSnapshot> look) {
    this.groups = groups;
    this.look = look;
  }

  Answer answer(String method, URI uri) {
    if (!METHODS.contains(method)) {
      return new Answer(NOT_ALLOWED, "{\"error\":\"only GET, HEAD and OPTIONS\"}\n");
    }
    String path = String.valueOf(uri.getPath());
    Optional<String> group = named(path);
    if (group.isPresent()) {
      int end = path.indexOf('/', GROUPS.length());
      path = end < 0 ? "/role" : path.substring(end);
    } else if (groups.size() == 1) {
      group = groups.stream().findFirst();
    }
    boolean draining = List.of(String.valueOf(uri.getQuery()).split("&", -1)).contains(DRAINING);
    String page = path;
    return group
        .filter(groups::contains)
        .map(name -> answer(page, draining, look.apply(name)))
        .orElseGet(this::whichGroup);
  }

  /**
   * Returns the groups whose state the given page reveals.
   */
  Set<String> groupsOn(URI page) {
    return named(String.valueOf(page.getPath()))
        .filter(groups::contains)
        .map(Set::of)
        .orElse(groups);
  }

  private static Optional<String> named(String path) {
    return path.startsWith(GROUPS)
        ? Optional.of(path.substring(GROUPS.length()).split("/", 2)[0])
        : Optional.empty();
  }

  private Answer whichGroup() {
    return new Answer(
        NOT_FOUND, "{\"error\":\"name a group\",\"groups\":" + JsonStrings.strings(groups) + "}\n");
  }

  private static Answer answer(String page, boolean draining, RoleSnapshot now) {
    return switch (page) {
      case "/active", "/primary", "/leader" ->
          now.stopping() && draining ? said(NOT_FOUND, now) : said(now.isActive(), now);
      case "/passive", "/replica" -> said(now.isReady() && !now.isActive() && !now.stopping(), now);
      case "/ready", "/readyz" -> said(now.isReady(), now);
      case "/live", "/livez" -> said(!now.stuck(), now);
      case "/role" -> said(OK, now);
      default -> new Answer(NOT_FOUND, "{\"error\":\"no such page\"}\n");
    };
  }

  private static Answer said(boolean yes, RoleSnapshot now) {
    return said(yes ? OK : UNAVAILABLE, now);
  }

  private static Answer said(int status, RoleSnapshot now) {
    String active =
        now.present().stream()
            .filter(ActiveMember::started)
            .map(RoleEndpoints::active)
            .collect(Collectors.joining(",", "[", "]"));
    return new Answer(
        status,
        "{\"group\":"
            + JsonStrings.string(now.group())
            + ",\"member\":"
            + JsonStrings.string(now.member())
            + ",\"role\":"
            + (now.isActive() ? "\"active\"" : "\"passive\"")
            + ",\"epoch\":"
            + now.epoch()
            + ",\"remaining_millis\":"
            + now.remainingMillis()
            + ",\"ready\":"
            + now.isReady()
            + ",\"why\":"
            + JsonStrings.string(now.why())
            + ",\"connected\":"
            + now.connected()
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
