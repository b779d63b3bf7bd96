package io.baton.cli.rebalance;

import io.baton.proto.v1.Member;

/** What the leases are counted by. The names are the values of {@code --by}. */
public enum LoadUnit {
  member,
  host;

  /** Returns the name under which the member's leases count, or an empty string if it has none. */
  String of(Member holder) {
    return this == host ? holder.getSite().getHost() : holder.getId();
  }
}
