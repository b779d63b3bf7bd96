package io.baton.coordinator.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.disk.DiskSpaceGuard;
import io.baton.coordinator.raft.OfflineLogReader;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.storage.RocksStore;
import io.baton.proto.v1.GetStatusResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The snapshot and the log of each release must give exactly the state that the release had. The
 * hash of the state also covers what no query shows, such as timers and cached responses.
 */
final class RecordedReplayTest {
  @ParameterizedTest
  @MethodSource("io.baton.coordinator.recorded.Recording#directories")
  void theLeadersDirectoryReplaysToTheHashThatTheReleaseReported(
      Recording recording, @TempDir Path temporary) throws Exception {
    GetStatusResponse recorded = recording.report().status();
    try (InProcessCluster cluster =
        new InProcessCluster(recording.unpack(temporary), recorded.getCoordinatorsList())) {
      RaftConfig raft = cluster.raftConfig(recorded.getLeaderId());
      Path data = raft.directory();
      try (DiskSpaceGuard disk = DiskSpaceGuard.of(data, DiskSpaceGuard.Bounds.DEFAULT);
          RocksStore store =
              new RocksStore(data.resolve("store"), disk, IllegalStateException::new)) {
        ClusterState state = store.reload();
        assertThat(store.newest().isPresent()).isEqualTo(recording.name().endsWith("snapshot"));
        assertThat(state.revision()).isLessThan(recorded.getRevision());

        // Agents went on renewing after the report, which changes the hash but not the revision.
        List<String> hashes = new ArrayList<>();
        Optional<String> damage =
            OfflineLogReader.replay(
                raft,
                store.newest().map(snapshot -> snapshot.index() + 1).orElse(0L),
                (round, term) -> {
                  var _ = StateMachine.apply(state, round);
                  if (state.revision() == recorded.getRevision()) {
                    hashes.add(StateHash.of(state.entities()));
                  }
                });

        assertThat(damage).isEmpty();
        assertThat(state.revision()).isEqualTo(recorded.getRevision());
        assertThat(hashes).contains(recorded.getStateHash());
      }
    }
  }
}
