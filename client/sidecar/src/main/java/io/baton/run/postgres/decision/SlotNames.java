package io.baton.run.postgres.decision;

import java.util.List;
import java.util.Locale;

/** Names the replication slots. A member's slot name is also its {@code application_name}. */
public final class SlotNames {
  /** Begins every name. No standby has just this name, so a commit that waits for it never ends. */
  public static final String PREFIX = "baton_";

  /** The slot with which a standby retains the WAL that its primary has not archived yet. */
  public static final String ARCHIVE = PREFIX + "_archive";

  private static final int MAX_READABLE_LENGTH = 48;

  private SlotNames() {}

  /**
   * Returns the name of a member's slot. Such a name has at most 63 characters from a-z, 0-9 and
   * "_", so a hash (FNV-1a) keeps IDs such as db-1 and DB.1 apart.
   */
  public static String of(String member) {
    if (member.matches("[a-z0-9]*") && member.length() <= MAX_READABLE_LENGTH) {
      return PREFIX + member;
    }
    int hash = 0x811c9dc5;
    for (int i = 0; i < member.length(); i++) {
      hash = (hash ^ member.charAt(i)) * 16777619;
    }
    String readable = member.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
    return String.format(Locale.ROOT, "%s%.48s_%08x", PREFIX, readable, hash);
  }

  /** Returns the members' slot names, separated by commas. */
  public static String join(List<String> members) {
    return String.join(",", members.stream().map(SlotNames::of).toList());
  }
}
