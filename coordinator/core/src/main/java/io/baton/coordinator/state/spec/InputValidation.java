package io.baton.coordinator.state.spec;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.command.Outcome.Rejected;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.Peer;
import org.jspecify.annotations.Nullable;

/**
 * Validates names, specs and joins. The deciders call these methods, so that no path into the log
 * can bypass the validation.
 *
 * <p>Oversized metadata is an invalid argument, and not an exhausted resource, because retrying
 * later cannot succeed.
 */
public final class InputValidation {
  private InputValidation() {}

  /** Returns a rejection if the name is invalid, and null otherwise. */
  public static @Nullable Rejected name(String field, String name) {
    return StateLimits.isName(name)
        ? null
        : invalid(field, "'" + shorten(name) + "' is not a valid name: " + StateLimits.NAME_RULE);
  }

  public static @Nullable Rejected spec(GroupSpec spec, ClusterInfo cluster) {
    long maxTtlMillis = cluster.maxTtlMillis();
    if (spec.ttlMillis() < StateLimits.MIN_TTL_MILLIS || spec.ttlMillis() > maxTtlMillis) {
      return invalid(
          "spec.ttl_millis",
          spec.ttlMillis()
              + " is not between "
              + StateLimits.MIN_TTL_MILLIS
              + " and "
              + maxTtlMillis);
    }
    Rejected promote = callback("spec.promote_millis", spec.promoteMillis());
    if (promote != null) {
      return promote;
    }
    Rejected demote = demote(spec.demoteMillis(), cluster.featureLevel());
    if (demote != null) {
      return demote;
    }
    Rejected policy = SpecValidation.policy(spec, cluster.featureLevel());
    if (policy != null) {
      return policy;
    }
    return spec.unknownFields().length() > StateLimits.MAX_SPEC_BYTES
        ? invalid("spec", "must not be larger than " + StateLimits.MAX_SPEC_BYTES + " bytes")
        : null;
  }

  /** Returns a rejection if the host name is invalid, and null otherwise. */
  public static @Nullable Rejected host(String field, String host) {
    return host.isEmpty() ? invalid(field, "must not be empty") : site(field, host);
  }

  public static @Nullable Rejected zone(String field, String zone) {
    return host(field, zone);
  }

  private static @Nullable Rejected site(String field, String text) {
    return text.length() > StateLimits.MAX_SITE_CHARS
        ? invalid(field, "must not be longer than " + StateLimits.MAX_SITE_CHARS + " characters")
        : null;
  }

  /** Returns a rejection if the join is malformed, regardless of the state, and null otherwise. */
  public static @Nullable Rejected join(AgentCommand.Join join) {
    Rejected name = name("group", join.group());
    if (name != null) {
      return name;
    }
    Rejected member = name("member", join.member());
    if (member != null) {
      return member;
    }
    if (join.incarnation().isEmpty()) {
      return invalid("incarnation", "must not be empty");
    }
    for (String[] text :
        new String[][] {
          {"incarnation", join.incarnation()},
          {"directory", join.directory()},
          {"address", join.address()}
        }) {
      if (text[1].length() > StateLimits.MAX_TEXT_CHARS) {
        return invalid(
            text[0], "must not be longer than " + StateLimits.MAX_TEXT_CHARS + " characters");
      }
    }
    if (join.deadIncarnations().size() > StateLimits.MAX_DEAD_INCARNATIONS) {
      return invalid(
          "dead_incarnations",
          "must not have more than " + StateLimits.MAX_DEAD_INCARNATIONS + " entries");
    }
    if (join.deadIncarnations().stream().anyMatch(d -> d.length() > StateLimits.MAX_TEXT_CHARS)) {
      return invalid(
          "dead_incarnations",
          "an entry is longer than " + StateLimits.MAX_TEXT_CHARS + " characters");
    }
    Rejected site = site(join.site());
    if (site != null) {
      return site;
    }
    int metadata =
        join.metadata().entrySet().stream()
            .mapToInt(e -> e.getKey().length() + e.getValue().length())
            .sum();
    return metadata > StateLimits.MAX_METADATA_CHARS
        ? invalid(
            "metadata",
            metadata + " characters exceed the maximum of " + StateLimits.MAX_METADATA_CHARS)
        : null;
  }

  private static @Nullable Rejected site(MemberLocation site) {
    Rejected host = site("host", site.host());
    Rejected zone = host != null ? host : site("zone", site.zone());
    Rejected peer = zone != null ? zone : peerAddress(site.peerAddress());
    if (peer != null) {
      return peer;
    }
    return site.weight() < 1 || site.weight() > StateLimits.MAX_WEIGHT
        ? invalid("weight", site.weight() + " is not between 1 and " + StateLimits.MAX_WEIGHT)
        : null;
  }

  private static @Nullable Rejected peerAddress(String address) {
    return address.isEmpty() || StateLimits.ADDRESS.matcher(address).matches()
        ? site("peer_address", address)
        : invalid("peer_address", "'" + address + "' is not a valid host:port");
  }

  private static @Nullable Rejected demote(long millis, int level) {
    String field = "spec.demote_millis";
    if (ReplayRule.LONG_DEMOTE_DEADLINES.isIn(level)) {
      return SpecValidation.range(field, millis, 1, StateLimits.MAX_DEMOTE_MILLIS);
    }
    return millis > StateLimits.MAX_CALLBACK_MILLIS && millis <= StateLimits.MAX_DEMOTE_MILLIS
        ? invalid(
            field,
            "%d is not between 1 and %d; a longer deadline needs feature level %d"
                .formatted(
                    millis,
                    StateLimits.MAX_CALLBACK_MILLIS,
                    ReplayRule.LONG_DEMOTE_DEADLINES.level()))
        : callback(field, millis);
  }

  private static @Nullable Rejected callback(String field, long millis) {
    return millis < 1 || millis > StateLimits.MAX_CALLBACK_MILLIS
        ? invalid(field, millis + " is not between 1 and " + StateLimits.MAX_CALLBACK_MILLIS)
        : null;
  }

  static Rejected invalid(String field, String message) {
    return new Rejected(Code.INVALID, field, message);
  }

  private static String shorten(String text) {
    return text.length() <= 80 ? text : text.substring(0, 80) + "…";
  }

  /** Validates the claim of a lease. */
  public static @Nullable Rejected claim(LeaseClaim claim) {
    if (claim.epoch() <= 0) {
      return invalid("claim.epoch", "must be positive");
    }
    if (claim.peers().isEmpty() || claim.peers().size() > StateLimits.MAX_PEERS) {
      return invalid("claim.peers", "must have 1 to " + StateLimits.MAX_PEERS + " entries");
    }
    for (Peer peer : claim.peers()) {
      Rejected member = name("claim.peers.member", peer.member());
      if (member != null) {
        return member;
      }
      if (Math.max(peer.incarnation().length(), peer.address().length())
          > StateLimits.MAX_TEXT_CHARS) {
        return invalid(
            "claim.peers", "an entry is longer than " + StateLimits.MAX_TEXT_CHARS + " characters");
      }
    }
    return null;
  }
}
