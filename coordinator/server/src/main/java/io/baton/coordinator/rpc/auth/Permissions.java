package io.baton.coordinator.rpc.auth;

import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.rpc.admin.AdminEndpoint;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.Account;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.ExtendRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.WatchGroupRequest;
import io.baton.proto.v1.WatchRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the calls of the gRPC API. Each admin call declares its own {@link AccessRule}, and
 * the rules of the other services are listed here. A method without a rule is denied to everyone
 * but admins. All methods are pure functions.
 */
public final class Permissions {
  private static final String PEERS = "baton.internal.v1.";
  private static final String ADMIN = "baton.v1.AdminService/";
  private static final String EXTEND = "baton.v1.ExtensionService/Extend";
  private static final AccessRule<Object> ADMINS = AccessRule.wholeCluster(Account.Role.ADMIN);
  private static final AccessRule<Object> AGENTS = AccessRule.wholeCluster(Account.Role.AGENT);
  private static final Map<String, AccessRule<?>> RULES = rules();

  private Permissions() {}

  private static Map<String, AccessRule<?>> rules() {
    Account.Role viewer = Account.Role.VIEWER;
    Map<String, AccessRule<?>> rules = new HashMap<>(AdminEndpoint.accessRules());
    rules.put("baton.v1.WatchService/Watch", AccessRule.filtered(viewer, WatchRequest::getGroup));
    rules.put(
        "baton.v1.WatchService/WatchGroup", AccessRule.group(viewer, WatchGroupRequest::getGroup));
    rules.put("baton.v1.LoggingService/GetLogLevels", AccessRule.noGroup(viewer));
    rules.put("baton.v1.DoctorService/ReadClocks", AccessRule.noGroup(viewer));
    rules.put("baton.v1.DoctorService/Examine", AccessRule.noGroup(viewer));
    rules.put("baton.v1.AccessService/GetAudience", AGENTS);
    rules.put("baton.v1.SessionService/Session", AGENTS);
    rules.put(EXTEND, AGENTS);
    rules.put("baton.v1.SessionService/WatchLeader", AccessRule.anyRole());
    rules.put("grpc.reflection.v1.ServerReflection/ServerReflectionInfo", AccessRule.anyRole());
    return Map.copyOf(rules);
  }

  @SuppressWarnings("unchecked") // the method name determines the type of the request
  static AccessRule<Object> ruleOf(String method) {
    return (AccessRule<Object>) RULES.getOrDefault(method, ADMINS);
  }

  /** Returns whether the method is one that only coordinators call. */
  static boolean isPeerMethod(String method) {
    return method.startsWith(PEERS);
  }

  /**
   * Returns whether the method needs no authentication. This applies to health checks, because
   * probes have no credentials, and to crash reports, which carry their own secret.
   */
  static boolean isPublic(String method) {
    return method.equals("grpc.health.v1.Health/Check")
        || method.equals("baton.v1.SessionService/ReportCrash");
  }

  /**
   * Checks whether the caller may call the method with the given first request message.
   *
   * @return the error, or empty if the call is allowed
   */
  public static Optional<ErrorDetail> checkCall(
      AccessControl access,
      boolean authenticationRequired,
      Caller caller,
      String method,
      Object request) {
    Optional<ErrorDetail> callerError = checkCaller(access, authenticationRequired, caller, method);
    return callerError.isPresent() || isPublic(method) || caller.coordinator() || !access.enforced()
        ? callerError
        : caller.account(access).flatMap(account -> checkRole(caller, account, method, request));
  }

  /**
   * Runs the checks that do not depend on the request message.
   *
   * @return the error, or empty if the decision depends on the caller's role
   */
  static Optional<ErrorDetail> checkCaller(
      AccessControl access, boolean authenticationRequired, Caller caller, String method) {
    boolean peerMethod = isPeerMethod(method);
    if (isPublic(method) || caller.coordinator()) {
      return Optional.empty();
    }
    if (!caller.isAuthenticated()) {
      return authenticationRequired || (access.enforced() && !peerMethod)
          ? Optional.of(missingCredentials())
          : Optional.empty();
    }
    if (peerMethod) {
      return denied(
          caller.name() + " is not a coordinator: the name does not match tls.coordinator-names");
    }
    Optional<Account> account = caller.account(access);
    if (account.isEmpty() && !caller.tokenHash().isEmpty()) {
      return Optional.of(unknownToken());
    }
    if (!access.enforced()) {
      return Optional.empty();
    }
    return account.isEmpty() || account.get().role() == Account.Role.NONE
        ? denied(caller.name() + " has no role; an admin can assign one with baton access grant")
        : Optional.empty();
  }

  /** Returns whether the caller may learn this coordinator's identity. */
  static boolean canSeeIdentity(AccessControl access, Caller caller) {
    return checkCall(access, true, caller, ADMIN + "Hello", HelloRequest.getDefaultInstance())
        .isEmpty();
  }

  /** Returns whether the caller is authenticated, and is an operator of the groups that it sees. */
  public static boolean canOperate(AccessControl access, Caller caller) {
    return caller.isAuthenticated()
        && (caller.coordinator()
            || !access.enforced()
            || caller
                .account(access)
                .filter(account -> account.role().includes(Account.Role.OPERATOR))
                .isPresent());
  }

  /** An agent may see its own groups and their members. A watch omits those that only run jobs. */
  private static Optional<String> groupThatAgentsMayRead(String method, Object request) {
    return switch (request) {
      case GetGroupRequest get
          when method.equals(AdminServiceGrpc.getGetGroupMethod().getFullMethodName()) ->
          Optional.of(get.getName());
      case WatchGroupRequest watch -> Optional.of(watch.getGroup());
      case ListMembersRequest list when !list.getGroup().isEmpty() -> Optional.of(list.getGroup());
      default -> Optional.empty();
    };
  }

  private static Optional<ErrorDetail> checkRole(
      Caller caller, Account account, String method, Object request) {
    Optional<String> ownGroup = groupThatAgentsMayRead(method, request);
    if (account.role() == Account.Role.AGENT && ownGroup.isPresent()) {
      return checkGroup(caller, account, ownGroup.get());
    }
    Account.Role needed = ruleOf(method).role().apply(request);
    if (needed == Account.Role.NONE || method.startsWith("grpc.health.")) {
      return Optional.empty();
    }
    return account.role().includes(needed)
        ? checkGroupLimit(caller, account, method, request)
        : denied(
            caller.name()
                + " has the role "
                + account.role().label()
                + ", but this request requires the role "
                + describeNeed(needed));
  }

  private static String describeNeed(Account.Role needed) {
    return needed.label()
        + switch (needed) {
          case AGENT ->
              "; give the member credentials of its own, and run: baton access grant NAME agent"
                  + " --groups GROUP";
          case VIEWER, OPERATOR -> " or a higher one";
          case NONE, ADMIN -> "";
        };
  }

  private static Optional<ErrorDetail> checkGroupLimit(
      Caller caller, Account account, String method, Object request) {
    if (!account.isLimitedToGroups()) {
      return Optional.empty();
    }
    List<String> groups = ruleOf(method).groups().apply(request);
    if (groups.contains(AccessRule.WHOLE_CLUSTER)) {
      return denied(
          caller.name()
              + " is not authorized for the whole cluster, only for the groups "
              + String.join(", ", account.groups())
              + "; use a request for one of these groups, or an account that is not limited");
    }
    return groups.stream()
        .flatMap(group -> checkGroup(caller, account, group).stream())
        .findFirst();
  }

  /**
   * Returns whether the accounts allow an extension that another coordinator has received. That
   * coordinator's TLS mode decides whether the caller had to authenticate.
   */
  public static boolean mayExtend(
      AccessControl access, Caller caller, Map<String, String> memberships) {
    return checkCall(access, false, caller, EXTEND, ExtendRequest.getDefaultInstance()).isEmpty()
        && checkMemberships(access, caller, memberships).isEmpty();
  }

  /**
   * Checks whether the caller may act for every membership of the session.
   *
   * @return the error, or empty if it may
   */
  static Optional<ErrorDetail> checkMemberships(
      AccessControl access, Caller caller, @Nullable Session session) {
    return session == null
        ? Optional.empty()
        : checkMemberships(access, caller, session.memberships());
  }

  static Optional<ErrorDetail> checkMemberships(
      AccessControl access, Caller caller, Map<String, String> memberships) {
    return memberships.entrySet().stream()
        .flatMap(each -> checkMember(access, caller, each.getKey(), each.getValue()).stream())
        .findFirst();
  }

  /**
   * Checks whether the caller may act as the given member.
   *
   * @return the error, or empty if it may
   */
  static Optional<ErrorDetail> checkMember(
      AccessControl access, Caller caller, String group, String member) {
    if (!access.enforced()) {
      return Optional.empty();
    }
    Account account =
        caller.account(access).filter(found -> found.role() == Account.Role.AGENT).orElse(null);
    if (account == null) {
      return denied("only an account with the role agent can be a member of a group");
    }
    return checkGroup(caller, account, group)
        .or(() ->
            account.mayActAs(caller.name(), member)
                ? Optional.empty()
                : denied(
                    caller.name()
                        + " may not act as member "
                        + member
                        + ", only as "
                        + (account.members().isEmpty() ? caller.name() : account.members())));
  }

  private static Optional<ErrorDetail> checkGroup(Caller caller, Account account, String group) {
    return account.covers(group)
        ? Optional.empty()
        : denied(
            caller.name()
                + " is not authorized for group "
                + group
                + ", only for "
                + String.join(", ", account.groups()));
  }

  static ErrorDetail missingCredentials() {
    return unauthenticated(
        "this cluster requires TLS with a client certificate or a token; see BATON_CREDENTIALS");
  }

  static ErrorDetail unknownToken() {
    return unauthenticated("the token is unknown or has been revoked");
  }

  static ErrorDetail unauthenticated(String message) {
    return GrpcErrors.detail(ErrorCode.ERROR_CODE_UNAUTHENTICATED, "", message);
  }

  private static Optional<ErrorDetail> denied(String message) {
    return Optional.of(GrpcErrors.detail(ErrorCode.ERROR_CODE_DENIED, "", message));
  }
}
