package io.baton.coordinator.rpc.query;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.Persistence;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListLocksResponse;
import io.baton.proto.v1.LockClaim;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists lock claims, ordered by group, lock name and epoch. */
public final class LockQueries {
  private LockQueries() {}

  /**
   * A page token that identifies the last claim of the previous page. The lock name comes last
   * because it may contain slashes.
   */
  private record ClaimPageToken(String group, long epoch, String name) {
    private static final Pattern TOKEN = Pattern.compile("(?s)([^/]+)/([0-9]{1,19})/(.+)");

    static ClaimPageToken parse(String token) {
      if (token.isEmpty()) {
        return new ClaimPageToken("", 0, "");
      }
      Matcher parts = TOKEN.matcher(token);
      if (!parts.matches() || new BigInteger(parts.group(2)).bitLength() >= Long.SIZE) {
        throw InvalidRequestException.field(
            "page.token", "is not a valid page token; use the 'next' value of the previous page");
      }
      return new ClaimPageToken(parts.group(1), Long.parseLong(parts.group(2)), parts.group(3));
    }

    static String tokenOf(LockClaim claim) {
      return claim.getGroup() + "/" + claim.getEpoch() + "/" + claim.getName();
    }

    boolean hasListed(LockClaimState claim) {
      return claim.epoch() <= epoch && claim.name().equals(name) && claim.group().equals(group);
    }
  }

  /**
   * Returns a query for one page of claims. Its result is empty if the requested group does not
   * exist.
   */
  public static Function<StateView, Optional<ListLocksResponse>> list(
      ListLocksRequest request, GroupScope scope) {
    String only = FieldValidation.nameOrEmpty("group", request.getGroup());
    int limit = FieldValidation.limit(request.getPage());
    ClaimPageToken after = ClaimPageToken.parse(request.getPage().getToken());
    return view ->
        only.isEmpty() || view.state().group(only) != null
            ? Optional.of(list(view, scope, only, after, limit))
            : Optional.empty();
  }

  private static ListLocksResponse list(
      StateView view, GroupScope scope, String only, ClaimPageToken after, int limit) {
    ClusterState state = view.state();
    ListLocksResponse.Builder page = ListLocksResponse.newBuilder().setRevision(state.revision());
    for (Group each : GroupRange.of(view, scope, only, after.group())) {
      String group = each.info().name();
      String from = group.equals(after.group()) ? after.name() : "";
      for (String name : state.locks().names(group).tailSet(from)) {
        for (LockClaimState claim : state.locks().queue(group, name)) {
          if (page.getClaimsCount() == limit) {
            return page.setNext(ClaimPageToken.tokenOf(page.getClaims(limit - 1))).build();
          }
          if (!after.hasListed(claim)) {
            page.addClaims(encode(state, claim));
          }
        }
      }
    }
    return page.build();
  }

  private static LockClaim encode(ClusterState state, LockClaimState claim) {
    Session session = state.session(claim.session());
    Persistence persistence = claim.persistence();
    String member = session == null ? "" : session.memberships().getOrDefault(claim.group(), "");
    return LockClaim.newBuilder()
        .setGroup(claim.group())
        .setName(claim.name())
        .setMember(persistence == null ? member : persistence.member())
        .setEpoch(claim.epoch())
        .setPhase(claim.phase().name())
        .setPermits(claim.permits())
        .setSession(claim.session())
        .setHeldSinceMillis(claim.heldSinceMillis())
        .setPersistsUntilMillis(persistence == null ? 0 : persistence.endMillis())
        .build();
  }
}
