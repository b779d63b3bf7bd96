package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EpochFileWriterTest {
  @Test
  void theStartupCheckNamesAFileThatCannotBeWritten(@TempDir Path directory) {
    Path file = directory.resolve("missing/epoch");

    assertThatIOException()
        .isThrownBy(new EpochFileWriter(file)::prepare)
        .withMessageStartingWith("--epoch-file: cannot write " + file);
  }

  @Test
  void theStartupCheckLeavesNoFileBehind(@TempDir Path directory) throws IOException {
    new EpochFileWriter(directory.resolve("epoch")).prepare();

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void writesAndDeletesTheTargetOfASymbolicLink(@TempDir Path parent) throws IOException {
    Path target = parent.resolve("target");
    Path link = Files.createSymbolicLink(parent.resolve("link"), target);
    EpochFileWriter writer = new EpochFileWriter(link);

    writer.write(Map.of("BATON_EPOCH", "7"));
    assertThat(target).hasContent("BATON_EPOCH=7");

    writer.delete();
    assertThat(target).doesNotExist();
    assertThat(link).isSymbolicLink();
  }
}
