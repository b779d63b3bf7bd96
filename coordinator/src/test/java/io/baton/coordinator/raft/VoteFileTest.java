package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.baton.coordinator.disk.DirectoryMarker;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VoteFileTest {
  private static final String GROUP = UUID.randomUUID().toString();

  @Test
  void copiesTheVoteFile(@TempDir Path directory) throws IOException {
    assertThat(copyVoteIn(directory)).hasContent("term=3\n");
  }

  @Test
  void skipsTheCopyOnWindowsBecauseRatisCannotReplaceAnOpenFile() throws IOException {
    try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
      assertThat(copyVoteIn(windows.getPath("C:\\data"))).doesNotExist();
    }
  }

  private static Path copyVoteIn(Path directory) throws IOException {
    RaftConfig config =
        new RaftConfig(
            "test",
            "a",
            "127.0.0.1",
            1,
            List.of(new RaftConfig.Addresses("a", "a:1", "a:2")),
            Map.of(),
            Map.of(),
            directory,
            RaftConfig.Elections.DEFAULT,
            RaftConfig.Retention.DEFAULT,
            RaftConfig.Preferences.DEFAULT);
    Path current = Files.createDirectories(config.groupDirectory(GROUP).resolve("current"));
    Files.writeString(current.resolve("raft-meta"), "term=3\n");
    new VoteFile(
            config,
            new DirectoryMarker(
                "test", "a", "dir-a", DirectoryMarker.Phase.MEMBER, GROUP, new TreeMap<>(), 0))
        .copy();
    return directory.resolve("raft-meta.copy");
  }
}
