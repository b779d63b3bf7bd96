package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.NamePattern;
import java.util.List;
import java.util.Locale;

/**
 * What those may do who prove a name.
 *
 * @param name or a {@link NamePattern} of names
 * @param groups of an agent: patterns of its groups
 * @param members of an agent: a pattern of its member ids; empty: the name that it has proven
 * @param tokenHash of the token that proves the name; empty: only a certificate does
 */
public record Account(
    String name, Role role, List<String> groups, String members, String tokenHash) {
  public Account {
    groups = List.copyOf(groups);
  }

  /** Of people and tools each includes the one before; an agent is none of them. */
  public enum Role {
    NONE,
    AGENT,
    VIEWER,
    OPERATOR,
    ADMIN;

    /** Whether it may do what the other may. */
    public boolean includes(Role other) {
      return other == AGENT ? this == AGENT : compareTo(other) >= 0;
    }

    /** As it is typed. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether that is one of an agent's groups. */
  public boolean covers(String group) {
    return NamePattern.anyMatches(groups, group);
  }

  /** Whether who has proven that name may be that member. */
  public boolean mayBe(String proven, String member) {
    return members.isEmpty() ? member.equals(proven) : NamePattern.matches(members, member);
  }

  public boolean allowsTheSame(Account other) {
    return role == other.role && groups.equals(other.groups) && members.equals(other.members);
  }

  public Account withToken(String hash) {
    return new Account(name, role, groups, members, hash);
  }
}
