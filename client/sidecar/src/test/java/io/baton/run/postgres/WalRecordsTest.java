package io.baton.run.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.Wal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WalRecordsTest {
  private static final Wal WAL = new Wal(0x100000);
  private static final String NAME = "00000003000000000000001C";

  private final DataDirectory data;

  WalRecordsTest(@TempDir Path directory) throws IOException {
    data = new DataDirectory(directory);
    Files.createDirectory(data.wal());
  }

  @Test
  void aSegmentIsPresentIfItsFirstPageHasItsAddress() throws IOException {
    writeFirstPage(0x1C00000);

    assertThat(WalRecords.hasSegment(data, NAME, WAL)).isTrue();
  }

  @Test
  void aRecycledOrEmptyFileIsNotTheSegmentThatItIsNamedAfter() throws IOException {
    assertThat(WalRecords.hasSegment(data, NAME, WAL)).isFalse();

    Files.createFile(data.wal().resolve(NAME));
    assertThat(WalRecords.hasSegment(data, NAME, WAL)).isFalse();

    writeFirstPage(0x1900000);
    assertThat(WalRecords.hasSegment(data, NAME, WAL)).isFalse();
  }

  private void writeFirstPage(long address) throws IOException {
    ByteBuffer page = ByteBuffer.allocate(8192).order(ByteOrder.nativeOrder());
    Files.write(data.wal().resolve(NAME), page.putLong(8, address).array());
  }
}
