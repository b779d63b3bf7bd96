package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.files.InputLimit;
import io.baton.tls.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a backup copy of Ratis's {@code raft-meta} file, which stores the term and vote. A full
 * disk can leave the original empty (Ratis pitfall 7). The copy is stored outside Ratis's
 * directory.
 *
 * <p>The copy may be slightly older than the lost original, so it is not restored as is. The
 * restored file has a much higher term and a vote for this coordinator. Any vote that the copy
 * missed was cast in a term just above the copy's, so the coordinator cannot vote twice in one
 * term.
 */
final class VoteFile {
  private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);

  /** More elections than can take place between two copies. */
  private static final long TERMS_SKIPPED = 1_000;

  private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d{1,18})\\R");

  private final Path original;
  private final Path copy;
  private final String self;
  private byte[] lastCopied = {};

  VoteFile(RaftConfig config, DirectoryMarker marker) {
    this.original = config.groupDirectory(marker.group()).resolve("current").resolve("raft-meta");
    this.copy = config.directory().resolve("raft-meta.copy");
    this.self = VoterId.of(marker).toString();
  }

  /**
   * Copies the original if it has changed. Must be called from a single thread. Does nothing on
   * Windows, where Ratis could not replace the file while it is being read, and would then stop
   * holding elections.
   */
  void copy() throws IOException {
    if (Directories.isOnWindows(original)) {
      return;
    }
    if (!Files.exists(original)) {
      return; // Ratis is replacing the file.
    }
    byte[] content = InputLimit.SMALL_FILE.read(original);
    if (content.length > 0 && !Arrays.equals(content, lastCopied)) {
      DurableFiles.write(copy, content);
      lastCopied = content;
    }
  }

  /**
   * Checks the original, and restores it if it is empty. Must be called before Ratis starts.
   *
   * @throws UnusableDirectoryException if the original is missing, or if it is empty and there is
   *     no usable copy
   */
  void check() throws IOException {
    if (!Files.exists(original)) {
      throw new UnusableDirectoryException(
          "the Raft vote file " + original + " is missing. " + DataDirectory.rejoinAdvice());
    }
    InputLimit.SMALL_FILE.check(original);
    if (Files.size(original) == 0) {
      restore();
    }
    DurableFiles.sync(original.resolveSibling("."));
  }

  private void restore() throws IOException {
    if (!Files.exists(copy)) {
      throw new UnusableDirectoryException(
          "the Raft vote file "
              + original
              + " is empty and has no backup copy. "
              + DataDirectory.rejoinAdvice());
    }
    long term =
        TERMS_SKIPPED
            + parseTerm(InputLimit.SMALL_FILE.read(copy))
                .orElseThrow(
                    () ->
                        new UnusableDirectoryException(
                            "the Raft vote file "
                                + original
                                + " is empty and its backup copy is corrupt. "
                                + DataDirectory.rejoinAdvice()));
    String restored = "term=" + term + "\nvotedFor=" + self + "\n";
    DurableFiles.write(original, restored.getBytes(StandardCharsets.UTF_8));
    LOG.warn("restored the empty Raft vote file {} with term {}", original, term);
  }

  /**
   * Returns the term in the file, or empty if it has none. Guessing a term could lead to a double
   * vote.
   */
  static OptionalLong parseTerm(byte[] file) {
    Matcher term = TERM.matcher(new String(file, StandardCharsets.ISO_8859_1));
    return term.find() ? OptionalLong.of(Long.parseLong(term.group(1))) : OptionalLong.empty();
  }
}
