package io.baton.coordinator.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The configuration of the Raft layer.
 *
 * @param clusterName the cluster's name, which must be the same on all coordinators
 * @param self this coordinator's id
 * @param bindHost the host on which Ratis listens for peers
 * @param coordinators all configured coordinators, including this one
 * @param raftAddressOverrides overrides of the peers' advertised Raft addresses by id, for example
 *     for a proxy or tunnel
 * @param apiAddressOverrides overrides of the peers' advertised API addresses by id
 * @param directory the data directory
 */
public record RaftConfig(
    String clusterName,
    String self,
    String bindHost,
    int bindPort,
    List<Addresses> coordinators,
    Map<String, String> raftAddressOverrides,
    Map<String, String> apiAddressOverrides,
    Path directory,
    Elections elections,
    Retention retention,
    Preferences preferences) {
  public RaftConfig {
    coordinators = List.copyOf(coordinators);
    raftAddressOverrides = Map.copyOf(raftAddressOverrides);
    apiAddressOverrides = Map.copyOf(apiAddressOverrides);
  }

  /** A coordinator's id and its advertised addresses, each as {@code host:port}. */
  public record Addresses(String id, String raftAddress, String apiAddress) {}

  /**
   * How this coordinator wants to take part in the cluster. Its peers learn this from its
   * description.
   *
   * @param autoRejoin whether an empty data directory replaces a lost one without an operator
   * @param avoidLeadership whether it leads only while no other coordinator can
   */
  public record Preferences(boolean autoRejoin, boolean avoidLeadership) {
    public static final Preferences DEFAULT = new Preferences(false, false);
  }

  /** The bounds of the randomized election timeout. */
  public record Elections(int minMillis, int maxMillis) {
    /**
     * 300 to 600 ms. Shorter timeouts cause spurious elections on a busy machine (Ratis pitfall
     * 22).
     */
    public static final Elections DEFAULT = new Elections(300, 600);

    public Elections {
      if (minMillis < 100 || maxMillis < minMillis + 50) {
        throw new IllegalArgumentException(
            "invalid election timeout of "
                + minMillis
                + " to "
                + maxMillis
                + " ms: the minimum must be at least 100 ms, and the maximum at least 50 ms higher"
                + " to avoid split votes");
      }
    }
  }

  /**
   * Controls when snapshots are taken and how much log is kept. A snapshot is due after a number of
   * entries, a time interval or a number of applied log bytes, whichever comes first. Ratis itself
   * supports only the entry count (Ratis pitfall 18).
   *
   * @param keptEntries the number of entries kept before a snapshot, so that a follower can catch
   *     up from the log after a short outage
   * @param keptEntriesConfigured whether that many are kept even if they are large
   */
  public record Retention(
      long snapshotEntries,
      Duration snapshotInterval,
      long snapshotLogBytes,
      long keptEntries,
      int segmentBytes,
      boolean keptEntriesConfigured) {
    /**
     * Takes a snapshot every 50,000 entries, 10 minutes or 128 MB, keeps 20,000 entries, and uses 8
     * MB segments.
     */
    public static final Retention DEFAULT =
        new Retention(50_000, Duration.ofMinutes(10), 128L << 20, 20_000, 8 << 20, false);
  }

  /** Returns this coordinator's advertised addresses. */
  public Addresses ownAddresses() {
    return coordinators.stream().filter(peer -> peer.id().equals(self)).findFirst().orElseThrow();
  }

  /** Returns the directory in which Ratis keeps its log and vote. */
  public Path raftDirectory() {
    return directory.resolve("raft");
  }

  /** Returns Ratis's subdirectory for the Raft group with the given id. */
  public Path groupDirectory(String group) {
    return raftDirectory().resolve(group);
  }
}
