package io.baton.coordinator.raft.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.voters.BootstrapPolicy.Decision;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Founder;
import io.baton.internal.v1.Phase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BootstrapPolicyTest {
  private static final Map<String, String> FOUNDERS =
      Map.of("a", "dir-a", "b", "dir-b", "c", "dir-c");

  @Test
  void aSingleListedCoordinatorBootstrapsAlone() {
    BootstrapPolicy policy = new BootstrapPolicy(config(List.of("a")), marker("a", "dir-a"), true);

    assertThat(policy.decide(Map.of()))
        .isEqualTo(new Decision.Bootstrap("test", new TreeMap<>(Map.of("a", "dir-a"))));
  }

  @Test
  void threeEmptyCoordinatorsBootstrapTogether() {
    assertThat(decide(empty("b"), empty("c")))
        .isEqualTo(new Decision.Bootstrap("test", new TreeMap<>(FOUNDERS)));
  }

  @Test
  void aSingleCoordinatorWithoutAnOrderBootstrapsNothing() {
    BootstrapPolicy policy = new BootstrapPolicy(config(List.of("a")), marker("a", "dir-a"), false);

    assertThat(policy.decide(Map.of())).isEqualTo(new Decision.AwaitOrder());
  }

  @Test
  void threeCoordinatorsBootstrapOnlyAfterOneOfThemWasOrderedTo() {
    BootstrapPolicy policy =
        new BootstrapPolicy(config(List.of("a", "b", "c")), marker("a", "dir-a"), false);
    Optional<Description> c = Optional.of(empty("c").build());

    assertThat(policy.decide(Map.of("b", Optional.of(empty("b").build()), "c", c)))
        .isEqualTo(new Decision.AwaitOrder());
    assertThat(policy.decide(Map.of("b", Optional.of(founder("b", FOUNDERS).build()), "c", c)))
        .isEqualTo(new Decision.Bootstrap("test", new TreeMap<>(FOUNDERS)));
  }

  @Test
  void waitsForAnUnreachableCoordinatorAndNamesIt() {
    BootstrapPolicy policy = policy("dir-a");

    assertThat(policy.decide(Map.of("b", Optional.of(empty("b").build()), "c", Optional.empty())))
        .isEqualTo(new Decision.Wait("a response from c"));
  }

  @Test
  void adoptsThePeersFounderSetIfItIsIncluded() {
    Map<String, String> older = Map.of("a", "dir-a", "b", "dir-b", "c", "older-c");

    assertThat(decide(founder("b", older), empty("c")))
        .isEqualTo(new Decision.Bootstrap("test", new TreeMap<>(older)));
  }

  @Test
  void aFounderWhoseDirectoryHasChangedWaitsToRejoin() {
    assertThat(decide(founder("b", Map.of("a", "lost", "b", "dir-b", "c", "dir-c")), empty("c")))
        .isInstanceOfSatisfying(
            Decision.Wait.class,
            wait -> assertThat(wait.waitingFor()).contains("coordinator a lost its disk"));
  }

  @Test
  void waitsIfAnyPeerKnowsAnotherDirectory() {
    assertThat(
            decide(
                founder("b", FOUNDERS),
                founder("c", Map.of("a", "lost", "b", "dir-b", "c", "dir-c"))))
        .asString()
        .contains("baton coordinator rejoin a");
  }

  @Test
  void waitsToRejoinEvenIfOtherPeersAreUnreachable() {
    BootstrapPolicy policy = policy("dir-a");
    Description registered = founder("b", Map.of()).setRegisteredDirectory("lost").build();

    assertThat(policy.decide(Map.of("b", Optional.of(registered), "c", Optional.empty())))
        .asString()
        .contains("baton coordinator rejoin a");
  }

  @Test
  void refusesARemovedCoordinator() {
    assertThat(decide(founder("b", FOUNDERS).setRetired(true), empty("c")))
        .isInstanceOfSatisfying(
            Decision.Refuse.class,
            refuse -> assertThat(refuse.reason()).contains("its id cannot be reused"));
  }

  @Test
  void waitsToBeAddedToAnExistingCluster() {
    assertThat(decide(founder("b", Map.of("b", "dir-b")), empty("c")))
        .isInstanceOfSatisfying(
            Decision.Wait.class, wait -> assertThat(wait.waitingFor()).contains("coordinator add"));
  }

  @Test
  void waitsWhileTheCoordinatorListsDiffer() {
    assertThat(decide(empty("b").clearListed().addListed("b"), empty("c")))
        .isInstanceOfSatisfying(
            Decision.Wait.class,
            wait -> assertThat(wait.waitingFor()).contains("list the same coordinators"));
  }

  @Test
  void refusesIfAPeerBelongsToAnotherCluster() {
    assertThat(decide(empty("b").setClusterName("other"), empty("c")))
        .isInstanceOf(Decision.Refuse.class);
  }

  @Test
  void differentFounderSetsYieldDifferentRaftGroups() {
    Decision.Bootstrap three = new Decision.Bootstrap("test", new TreeMap<>(FOUNDERS));
    Decision.Bootstrap same = new Decision.Bootstrap("test", new TreeMap<>(FOUNDERS));
    Decision.Bootstrap alone = new Decision.Bootstrap("test", new TreeMap<>(Map.of("a", "dir-a")));
    Decision.Bootstrap wiped =
        new Decision.Bootstrap("test", new TreeMap<>(Map.of("a", "dir-new")));

    assertThat(three.group()).isEqualTo(same.group());
    assertThat(List.of(three.group(), alone.group(), wiped.group())).doesNotHaveDuplicates();
  }

  @Test
  void foundersMustBeRestoredFromTheSameBackupOrFromNone() {
    var responses = Map.of("b", Optional.of(empty("b").setBackup("one").build()));

    assertThat(BootstrapPolicy.checkSameBackup("one", responses)).isEmpty();
    assertThat(BootstrapPolicy.checkSameBackup("other", responses))
        .containsInstanceOf(Decision.Wait.class);
    assertThat(BootstrapPolicy.checkSameBackup("", responses))
        .containsInstanceOf(Decision.Wait.class);
  }

  private static Decision decide(Description.Builder b, Description.Builder c) {
    return policy("dir-a").decide(Map.of("b", Optional.of(b.build()), "c", Optional.of(c.build())));
  }

  private static BootstrapPolicy policy(String directory) {
    return new BootstrapPolicy(config(List.of("a", "b", "c")), marker("a", directory), true);
  }

  private static Description.Builder empty(String id) {
    return Description.newBuilder()
        .setClusterName("test")
        .setCoordinator(id)
        .setDirectory("dir-" + id)
        .setPhase(Phase.PHASE_EMPTY)
        .addAllListed(List.of("a", "b", "c"));
  }

  private static Description.Builder founder(String id, Map<String, String> founders) {
    Description.Builder description = empty(id).setPhase(Phase.PHASE_INITIALISED);
    founders.forEach((coordinator, directory) ->
        description.addFounders(
            Founder.newBuilder().setCoordinator(coordinator).setDirectory(directory)));
    return description;
  }

  private static DirectoryMarker marker(String id, String directory) {
    return new DirectoryMarker(
        "test", id, directory, DirectoryMarker.Phase.EMPTY, "", new TreeMap<>(), 0);
  }

  private static RaftConfig config(List<String> ids) {
    return new RaftConfig(
        "test",
        "a",
        "127.0.0.1",
        1,
        ids.stream().map(id -> new RaftConfig.Addresses(id, id + ":1", id + ":2")).toList(),
        Map.of(),
        Map.of(),
        Path.of("unused"),
        RaftConfig.Elections.DEFAULT,
        RaftConfig.Retention.DEFAULT,
        RaftConfig.Preferences.DEFAULT);
  }
}
