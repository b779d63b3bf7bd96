package io.baton.coordinator.raft.durability;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.coordinator.raft.RaftConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the term and index of the last committed entry in a file for the next start. A coordinator
 * that restarts without a quorum can then apply and serve the entries that it knew were committed,
 * although no leader sends it the commit index.
 *
 * <p>Committed entries stay committed, so a stale value is safe and the file is written without an
 * fsync. A corrupt value could be too high, so the file has a checksum. The value counts only if
 * the log has an entry with that term and index, which proves that all entries up to it are the
 * committed ones. Files of releases up to 0.3.0 have no term, and are ignored. Thread-safe.
 */
public final class CommitIndexFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitIndexFile.class);
  private static final int BYTES = 4 * Long.BYTES + Integer.BYTES;

  private final FileChannel file;
  private final UUID group;
  private final Optional<TermIndex> atStartup;
  private long savedIndex = -1;

  private CommitIndexFile(FileChannel file, UUID group, Optional<TermIndex> atStartup) {
    this.atStartup = atStartup;
    this.file = file;
    this.group = group;
  }

  public static CommitIndexFile open(RaftConfig config, UUID group) throws IOException {
    return new CommitIndexFile(
        FileChannel.open(path(config), CREATE, WRITE), group, read(config, group));
  }

  private static Path path(RaftConfig config) {
    return config.directory().resolve("committed");
  }

  /** Returns the saved entry, or empty if there is no valid file. */
  static Optional<TermIndex> read(RaftConfig config, UUID group) throws IOException {
    try (FileChannel file = FileChannel.open(path(config), READ)) {
      ByteBuffer content = ByteBuffer.allocate(BYTES);
      return file.read(content, 0) == BYTES ? decode(group, content.array()) : Optional.empty();
    } catch (NoSuchFileException firstStart) {
      return Optional.empty();
    }
  }

  /** Commits the log up to the saved entry, if the log has that entry. */
  public void restore(RaftLog log) {
    atStartup
        .filter(log::contains)
        .ifPresent(entry -> log.updateCommitIndex(entry.getIndex(), entry.getTerm(), false));
  }

  public static byte[] encode(UUID group, TermIndex committed) {
    ByteBuffer content =
        ByteBuffer.allocate(BYTES)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits())
            .putLong(committed.getIndex())
            .putLong(committed.getTerm());
    CRC32C checksum = new CRC32C();
    checksum.update(content.array(), 0, content.position());
    return content.putInt((int) checksum.getValue()).array();
  }

  /** Returns the saved entry, or empty if the bytes are corrupt or belong to another Raft group. */
  public static Optional<TermIndex> decode(UUID group, byte[] content) {
    if (content.length != BYTES) {
      return Optional.empty();
    }
    ByteBuffer fields = ByteBuffer.wrap(content);
    TermIndex committed =
        TermIndex.valueOf(fields.getLong(3 * Long.BYTES), fields.getLong(2 * Long.BYTES));
    return Arrays.equals(content, encode(group, committed))
        ? Optional.of(committed)
        : Optional.empty();
  }

  /** Writes the current commit index if it has advanced. Write errors are logged and ignored. */
  public synchronized void write(RaftLog log) {
    long index = log.getLastCommittedIndex();
    TermIndex committed = index > savedIndex && log.isOpened() ? log.getTermIndex(index) : null;
    if (committed == null) {
      return;
    }
    try {
      if (file.write(ByteBuffer.wrap(encode(group, committed)), 0) == BYTES) {
        savedIndex = index;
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
