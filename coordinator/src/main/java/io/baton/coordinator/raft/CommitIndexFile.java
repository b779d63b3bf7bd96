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
 * Saves the Raft commit index in a file for the next start. A coordinator that restarts without a
 * quorum can then apply and serve the entries that it knew were committed, although no leader sends
 * it the commit index.
 *
 * <p>Committed entries stay committed, so a stale value is safe and the file is written without an
 * fsync. A corrupt value could be too high, so the file has a checksum. Thread-safe.
 */
final class CommitIndexFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitIndexFile.class);
  private static final int BYTES = 3 * Long.BYTES + Integer.BYTES;

  private final FileChannel file;
  private final UUID group;
  private long savedIndex = -1;

  private CommitIndexFile(FileChannel file, UUID group) {
    this.file = file;
    this.group = group;
  }

  static CommitIndexFile open(RaftConfig config, UUID group) throws IOException {
    return new CommitIndexFile(
        FileChannel.open(config.directory().resolve("committed"), CREATE, READ, WRITE), group);
  }

  /**
   * Sets the log's commit index to the saved value, so that those entries are applied immediately.
   */
  void restore(RaftServer.Division division) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(BYTES);
    boolean complete = file.read(content, 0) == BYTES;
    OptionalLong committed = complete ? decode(group, content.array()) : OptionalLong.empty();
    if (committed.isPresent()) {
      boolean unused =
          division
              .getRaftLog()
              .updateCommitIndex(committed.getAsLong(), division.getInfo().getCurrentTerm(), false);
    }
  }

  static byte[] encode(UUID group, long committed) {
    ByteBuffer content =
        ByteBuffer.allocate(BYTES)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits())
            .putLong(committed);
    CRC32C checksum = new CRC32C();
    checksum.update(content.array(), 0, content.position());
    return content.putInt((int) checksum.getValue()).array();
  }

  /**
   * Returns the saved commit index, or empty if the bytes are corrupt or belong to another Raft
   * group.
   */
  static OptionalLong decode(UUID group, byte[] content) {
    if (content.length != BYTES) {
      return OptionalLong.empty();
    }
    long committed = ByteBuffer.wrap(content).getLong(2 * Long.BYTES);
    return Arrays.equals(content, encode(group, committed))
        ? OptionalLong.of(committed)
        : OptionalLong.empty();
  }

  /** Writes the current commit index if it has advanced. Write errors are logged and ignored. */
  synchronized void write(RaftServer.Division division) {
    long committed = division.getRaftLog().getLastCommittedIndex();
    if (committed <= savedIndex) {
      return;
    }
    try {
      if (file.write(ByteBuffer.wrap(encode(group, committed)), 0) == BYTES) {
        savedIndex = committed;
      }
    } catch (IOException e) {
      LOG.debug("failed to save the commit index", e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
