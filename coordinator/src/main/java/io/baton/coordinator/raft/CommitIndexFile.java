package io.baton.coordinator.raft;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far a majority was known to have the log, in a file for the next start. A coordinator that
 * comes back alone shows what it knew, though no leader tells it how much of its log counts.
 *
 * <p>It may be behind and never ahead, since what is committed once is so for ever. So it need not
 * be durable, and is written without a sync. One that is damaged could be ahead, so it has a
 * checksum. Any thread.
 */
final class CommitIndexFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitIndexFile.class);
  private static final int BYTES = 3 * Long.BYTES + Integer.BYTES;

  private final FileChannel file;
  private final UUID group;
  private long marked = -1;

  private CommitIndexFile(FileChannel file, UUID group) {
    this.file = file;
    this.group = group;
  }

  static CommitIndexFile open(RaftConfig config, UUID group) throws IOException {
    return new CommitIndexFile(
        FileChannel.open(config.directory().resolve("committed"), CREATE, READ, WRITE), group);
  }

  /** Lets the log apply at once what counted when the last process ended. */
  void restore(RaftServer.Division division) throws IOException {
    ByteBuffer mark = ByteBuffer.allocate(BYTES);
    boolean whole = file.read(mark, 0) == BYTES;
    OptionalLong committed = whole ? decode(group, mark.array()) : OptionalLong.empty();
    if (committed.isPresent()) {
      boolean unused =
          division
              .getRaftLog()
              .updateCommitIndex(committed.getAsLong(), division.getInfo().getCurrentTerm(), false);
    }
  }

  static byte[] encode(UUID group, long committed) {
    ByteBuffer mark =
        ByteBuffer.allocate(BYTES)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits())
            .putLong(committed);
    CRC32C sum = new CRC32C();
    sum.update(mark.array(), 0, mark.position());
    return mark.putInt((int) sum.getValue()).array();
  }

  /** Empty where it is damaged, or another group's. */
  static OptionalLong decode(UUID group, byte[] mark) {
    if (mark.length != BYTES) {
      return OptionalLong.empty();
    }
    long committed = ByteBuffer.wrap(mark).getLong(2 * Long.BYTES);
    return Arrays.equals(mark, encode(group, committed))
        ? OptionalLong.of(committed)
        : OptionalLong.empty();
  }

  /** Writes down how far it is now, where that has changed. Goes on without it where it can't. */
  synchronized void write(RaftServer.Division division) {
    long committed = division.getRaftLog().getLastCommittedIndex();
    if (committed <= marked) {
      return;
    }
    try {
      if (file.write(ByteBuffer.wrap(encode(group, committed)), 0) == BYTES) {
        marked = committed;
      }
    } catch (IOException e) {
      LOG.debug("how far the log is committed can't be written down", e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
