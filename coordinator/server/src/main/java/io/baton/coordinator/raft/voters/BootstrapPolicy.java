package io.baton.coordinator.raft.voters;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.state.command.AccessCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Account;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Founder;
import io.baton.internal.v1.Phase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides what a coordinator with an empty data directory may do: bootstrap the cluster together
 * with the others, wait to be added to it, or refuse to start.
 *
 * <p>Empty directories bootstrap only if one of them has an order to do so (protocol rule 40).
 * Nothing else tells a first start from the loss of all disks, after which members of the lost
 * cluster may still be working.
 *
 * <p>The other goal is to prevent a coordinator that has voted and then lost its disk from voting
 * again. There are three rules:
 *
 * <ol>
 *   <li>Each directory has a random id, which is durable before the coordinator responds to any
 *       request.
 *   <li>Before its first vote, a bootstrapping coordinator durably records the set of
 *       <i>founders</i>: the directory id that each listed coordinator reported.
 *   <li>An empty directory bootstraps only after every listed coordinator has responded, and each
 *       of them is either empty itself or has this directory's id in its founder set.
 * </ol>
 *
 * <p>These rules are sufficient without a second phase. Suppose that coordinator B, with directory
 * d, gave a vote or an acknowledgement to another coordinator X, then lost d and restarted with
 * directory d'. X recorded its founder set before it requested the vote, while d still existed, so
 * the set cannot contain d'. X keeps the set on disk, and B needs a response from X before it can
 * bootstrap, so B must wait to rejoin. A third coordinator may have collected its responses slowly,
 * and have d' or an older directory in its set. That makes no difference, because all coordinators
 * must agree. A vote that B gave only to itself does not need to be remembered: to become the
 * leader, B also needs the vote of another coordinator, which recorded its set before voting.
 *
 * <p>Votes and entries are valid in only one Raft group, whose id is derived from the founder set.
 * Coordinators with different sets therefore never form a cluster. If a coordinator loses its disk
 * and lists too few peers to detect that, it bootstraps a separate cluster and cannot vote in the
 * old one.
 *
 * <p>A coordinator that joins later does not rely on this argument. It starts only after the leader
 * has admitted it, with a {@code VoterId} that no other directory can have.
 */
public final class BootstrapPolicy {
  /** The decision for an empty directory. */
  public sealed interface Decision {
    /** Bootstrap the cluster as a voter, together with the given founders. */
    record Bootstrap(String clusterName, SortedMap<String, String> founders) implements Decision {
      /**
       * Returns the id of the new Raft group. It is derived from the founder set, so votes and
       * entries from one bootstrap are not valid in another, even if both clusters have the same
       * name.
       */
      UUID group() {
        return UUID.nameUUIDFromBytes(
            (clusterName + ' ' + founders).getBytes(StandardCharsets.UTF_8));
      }
    }

    /** Wait and try again. The text completes the phrase "waiting for ..." in a log line. */
    record Wait(String waitingFor) implements Decision {}

    /** All coordinators are empty, so wait for an operator's order or restore. */
    record AwaitOrder() implements Decision {}

    /** Never start from this directory. */
    record Refuse(String reason) implements Decision {}
  }

  private final RaftConfig config;
  private final DirectoryMarker marker;
  private final boolean ordered;

  /**
   * Creates the policy for an empty directory.
   *
   * @param ordered whether the directory has an order to bootstrap, or was restored from a backup
   */
  public BootstrapPolicy(RaftConfig config, DirectoryMarker marker, boolean ordered) {
    this.config = config;
    this.marker = marker;
    this.ordered = ordered;
  }

  /**
   * Returns the first commands of a new cluster.
   *
   * @param level the highest feature level that all founders support
   * @param marker the marker of a founder
   * @param nowMillis the local wall-clock time, which becomes the first revision because no earlier
   *     cluster can have reached it
   * @param configured all configured coordinators, without directory ids
   */
  public static List<Command> commands(
      int level,
      long nowMillis,
      DirectoryMarker marker,
      String clusterId,
      long maxTtlMillis,
      long defaultTtlMillis,
      List<CoordinatorInfo> configured) {
    List<CoordinatorInfo> founders = founders(marker, configured);
    ClusterCommand found =
        new ClusterCommand.Found(clusterId, maxTtlMillis, defaultTtlMillis, founders, nowMillis);
    return List.of(found, new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)));
  }

  /**
   * Returns the commands that make a new cluster enforce access control. They must be in the round
   * that bootstraps it.
   */
  public static List<Command> accessCommands(String admin) {
    return List.of(
        new AccessCommand.GrantAccess(new Account(admin, Account.Role.ADMIN, List.of(), "", "")),
        new AccessCommand.EnforceAccess(true));
  }

  /** Returns the configured coordinators that are founders, with their directory ids. */
  public static List<CoordinatorInfo> founders(
      DirectoryMarker marker, List<CoordinatorInfo> configured) {
    List<CoordinatorInfo> founders = new ArrayList<>();
    for (CoordinatorInfo c : configured) {
      String directory = marker.founders().get(c.id());
      if (directory != null) {
        founders.add(
            new CoordinatorInfo(
                c.id(), directory, c.apiAddress(), c.raftAddress(), c.httpAddress(), false));
      }
    }
    return founders;
  }

  /**
   * Returns a decision to wait if a peer was not restored from the same backup as this coordinator.
   * Founders that start from different states would diverge.
   */
  static Optional<Decision> checkSameBackup(
      String ownBackup, Map<String, Optional<Description>> responses) {
    return new TreeMap<>(responses)
        .values().stream()
            .flatMap(Optional::stream)
            .filter(response -> !response.getBackup().equals(ownBackup))
            .findFirst()
            .map(other ->
                new Decision.Wait(
                    "all coordinators to be restored from the same backup (%s has %s, this coordinator has %s)"
                        .formatted(
                            other.getCoordinator(),
                            other.getBackup().isEmpty() ? "none" : other.getBackup(),
                            ownBackup.isEmpty() ? "none" : ownBackup)));
  }

  /** Builds the description that a coordinator sends to its peers. */
  public static Description.Builder describe(RaftConfig config, DirectoryMarker marker) {
    Description.Builder description =
        Description.newBuilder()
            .setClusterName(config.clusterName())
            .setCoordinator(config.self())
            .setDirectory(marker.directory())
            .setGroup(marker.group())
            .setPhase(
                marker.phase() == DirectoryMarker.Phase.EMPTY
                    ? Phase.PHASE_EMPTY
                    : Phase.PHASE_INITIALISED)
            .setApiAddress(config.ownAddresses().apiAddress())
            .setRaftAddress(config.ownAddresses().raftAddress())
            .setGeneration(marker.generation())
            .setAutoRejoin(config.preferences().autoRejoin())
            .setAvoidsLeadership(config.preferences().avoidLeadership())
            .setLevel(FeatureLevel.LATEST)
            .addAllListed(listedIds(config));
    marker
        .founders()
        .forEach((id, directory) ->
            description.addFounders(
                Founder.newBuilder().setCoordinator(id).setDirectory(directory)));
    return description;
  }

  private static List<String> listedIds(RaftConfig config) {
    return config.coordinators().stream().map(RaftConfig.Addresses::id).sorted().toList();
  }

  /**
   * Decides what to do, given the responses of all other listed coordinators. An empty value means
   * that the coordinator did not respond.
   */
  public Decision decide(Map<String, Optional<Description>> responses) {
    List<String> unreachable = new ArrayList<>();
    List<Description> descriptions = new ArrayList<>();
    for (Map.Entry<String, Optional<Description>> response : new TreeMap<>(responses).entrySet()) {
      if (response.getValue().isEmpty()) {
        unreachable.add(response.getKey());
        continue;
      }
      Description description = response.getValue().get();
      Optional<String> refusalReason = refusalReason(response.getKey(), description);
      if (refusalReason.isPresent()) {
        return new Decision.Refuse(refusalReason.get());
      }
      descriptions.add(description);
    }
    if (descriptions.stream().anyMatch(this::knowsAnotherDirectory)) {
      return afterLostDisk();
    }
    if (descriptions.stream().anyMatch(this::isOtherCluster)) {
      return new Decision.Wait(
          "'baton coordinator add', because the cluster already exists without this coordinator");
    }
    if (!unreachable.isEmpty()) {
      return new Decision.Wait("a response from " + String.join(", ", unreachable));
    }
    for (Description description : descriptions) {
      if (!description.getListedList().equals(listedIds(config))) {
        return new Decision.Wait(
            "all configurations to list the same coordinators (%s lists %s, this coordinator lists %s)"
                .formatted(
                    description.getCoordinator(), description.getListedList(), listedIds(config)));
      }
    }
    return chooseFounders(descriptions);
  }

  /** Returns whether a peer belongs to a cluster that this directory can only be admitted to. */
  boolean seesCluster(Map<String, Optional<Description>> responses) {
    return responses.values().stream()
        .flatMap(Optional::stream)
        .anyMatch(response -> knowsAnotherDirectory(response) || isOtherCluster(response));
  }

  /** Returns the reason why this directory must not start, if a peer's response reveals one. */
  private Optional<String> refusalReason(String peerId, Description response) {
    if (!response.getClusterName().equals(config.clusterName())
        || !response.getCoordinator().equals(peerId)) {
      return Optional.of(
          "the address of coordinator %s is served by coordinator %s of cluster %s; correct the list of coordinators"
              .formatted(peerId, response.getCoordinator(), response.getClusterName()));
    }
    if (response.getRetired()) {
      return Optional.of(
          "coordinator %s was removed from the cluster, and its id cannot be reused; add it again with a new id"
              .formatted(config.self()));
    }
    return Optional.empty();
  }

  private boolean knowsAnotherDirectory(Description response) {
    String founder = founders(response).getOrDefault(config.self(), marker.directory());
    String registered = response.getRegisteredDirectory();
    return !founder.equals(marker.directory())
        || (!registered.isEmpty() && !registered.equals(marker.directory()));
  }

  private Decision afterLostDisk() {
    String trigger =
        config.preferences().autoRejoin()
            ? "the leader to admit it"
            : "'baton coordinator rejoin " + config.self() + "'";
    return new Decision.Wait(
        trigger
            + ", because coordinator "
            + config.self()
            + " lost its disk. If a majority of the disks is lost, use 'baton recover' instead");
  }

  private boolean isOtherCluster(Description response) {
    return response.getPhase() == Phase.PHASE_INITIALISED
        && !founders(response).containsKey(config.self());
  }

  private Decision chooseFounders(List<Description> descriptions) {
    SortedMap<String, String> present = new TreeMap<>();
    present.put(config.self(), marker.directory());
    descriptions.forEach(
        response -> present.put(response.getCoordinator(), response.getDirectory()));
    for (Description response : descriptions) {
      if (response.getPhase() == Phase.PHASE_INITIALISED) {
        return new Decision.Bootstrap(config.clusterName(), founders(response));
      }
    }
    return ordered
        ? new Decision.Bootstrap(config.clusterName(), present)
        : new Decision.AwaitOrder();
  }

  private static SortedMap<String, String> founders(Description response) {
    SortedMap<String, String> founders = new TreeMap<>();
    response.getFoundersList().forEach(f -> founders.put(f.getCoordinator(), f.getDirectory()));
    return founders;
  }
}
