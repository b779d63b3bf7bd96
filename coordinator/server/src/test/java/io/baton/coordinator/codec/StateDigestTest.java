package io.baton.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.RecordedLog;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StateDigestTest {
  private static final Path RECORDED = Path.of("src/test/resources/recorded");

  /**
   * Each line of the file has a digest, followed by the stored entities that it covers. If a digest
   * changes, coordinators of two releases would stop each other: raise the version, and record a
   * new file. Never change a line.
   */
  @Test
  void theDigestVersionPinsTheEncodingOfEveryKindOfEntity() throws IOException {
    Path file = RECORDED.resolve("digest-" + StateHash.DIGEST_VERSION + ".txt");
    Set<Entity.Kind> missing = EnumSet.allOf(Entity.Kind.class);
    for (String line : Files.readAllLines(file)) {
      List<String> words = List.of(line.split(" "));
      List<Entity> entities = new ArrayList<>();
      for (String word : words.subList(1, words.size())) {
        entities.add(EntityCodec.decode(Base64.getDecoder().decode(word)));
      }
      assertThat(StateHash.digest(entities.stream())).as("%s", entities).isEqualTo(words.get(0));
      entities.forEach(entity -> missing.remove(entity.key().kind()));
    }
    assertThat(missing)
        .withFailMessage(() -> "append to " + file + ":\n" + lineFor(missing))
        .isEmpty();
  }

  private static String lineFor(Set<Entity.Kind> kinds) {
    RandomRecords random = new RandomRecords(1);
    Map<Entity.Key, Entity> entities = new LinkedHashMap<>();
    Stream.generate(() -> random.of(Entity.class))
        .filter(entity -> kinds.contains(entity.key().kind()))
        .limit(8L * kinds.size())
        .forEach(entity -> entities.put(entity.key(), entity));
    return StateHash.digest(entities.values().stream())
        + " "
        + entities.values().stream()
            .map(EntityCodec::encode)
            .map(Base64.getEncoder()::encodeToString)
            .collect(Collectors.joining(" "));
  }

  /** The states of these logs are those that the releases held, and wrote to their snapshots. */
  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.COORDINATORS)
  void theDigestOfAReleasedLogDoesNotDependOnWhereASnapshotWasTaken() throws IOException {
    try (DirectoryStream<Path> logs =
        Files.newDirectoryStream(Path.of("../core").resolve(RECORDED), "level-*.log")) {
      for (Path log : logs) {
        for (String cluster : Files.readString(log).split("(?m)^cluster ", -1)) {
          ClusterState running = ClusterState.empty();
          ClusterState restarted = ClusterState.empty();
          for (Round round : RecordedLog.rounds(cluster.lines().toList())) {
            StateMachine.apply(running, round);
            StateMachine.apply(restarted, round);
            restarted = restart(restarted);
            assertThat(digest(restarted)).as("%s: %s", log, round).isEqualTo(digest(running));
          }
        }
      }
    }
  }

  @Test
  void responsesThatARestartAtLevelOneEvictsInAnotherOrderAreNoMismatch() throws IOException {
    ClusterState running = ClusterState.empty();
    StateMachine.apply(
        running,
        round(
            List.of(
                CommandRequest.of(
                    new ClusterCommand.Found(
                        "id",
                        60_000,
                        5_000,
                        List.of(new CoordinatorInfo("n1", "d", "a:1", "a:2", "a:3", false)),
                        0)))));
    StateMachine.apply(running, requestsWithoutEffect("z", 1));
    StateMachine.apply(running, requestsWithoutEffect("a", 1));
    ClusterState restarted = restart(running);
    Round evicting = requestsWithoutEffect("m", StateLimits.RESPONSES_KEPT - 1);
    StateMachine.apply(running, evicting);
    StateMachine.apply(restarted, evicting);

    assertThat(StateHash.of(restarted.entities())).isNotEqualTo(StateHash.of(running.entities()));
    assertThat(digest(restarted)).isEqualTo(digest(running));
  }

  private static Round requestsWithoutEffect(String client, int count) {
    Command register =
        new ClusterCommand.RegisterCoordinator(
            new CoordinatorInfo("n1", "d", "a:1", "a:2", "a:3", false));
    return round(
        IntStream.rangeClosed(1, count)
            .mapToObj(
                i -> new CommandRequest(new RequestId(client, i, 1, 0), Actor.SYSTEM, register))
            .toList());
  }

  private static Round round(List<CommandRequest> requests) {
    return TestCommands.round(new RoundId(new UUID(1, 1), 1), 1_000, List.of(), requests);
  }

  private static ClusterState restart(ClusterState state) throws CorruptDataException {
    List<Entity> stored = new ArrayList<>();
    for (Entity entity : state.entities().toList()) {
      stored.add(EntityCodec.decode(EntityCodec.encode(entity)));
    }
    return ClusterState.restore(stored.stream());
  }

  private static String digest(ClusterState state) {
    return StateHash.digest(state.unorderedEntities());
  }
}
