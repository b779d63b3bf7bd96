package io.baton.coordinator.service.extension;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * The voters of a Raft configuration. They are identified by data directory, so a coordinator that
 * has lost its disk returns as another voter.
 */
public record Voters(List<String> ids) {
  /** A joint configuration, or one that is not known yet. It has no majority. */
  public static final Voters CHANGING = new Voters(List.of());

  public Voters {
    ids = ids.stream().sorted().toList();
  }

  /**
   * Returns the voters of a configuration entry.
   *
   * @param outgoing the former voters of a joint configuration, or none
   */
  public static Voters of(List<String> current, List<String> outgoing) {
    Voters voters = new Voters(current);
    return outgoing.isEmpty() || voters.equals(new Voters(outgoing)) ? voters : CHANGING;
  }

  boolean areChanging() {
    return ids.isEmpty();
  }

  int majority() {
    return ids.size() / 2 + 1;
  }

  /** Returns a hash of the ids. It is part of the protocol between versions. */
  public long fingerprint() {
    return UUID.nameUUIDFromBytes(String.join("\n", ids).getBytes(StandardCharsets.UTF_8))
        .getLeastSignificantBits();
  }
}
