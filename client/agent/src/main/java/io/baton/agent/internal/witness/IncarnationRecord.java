package io.baton.agent.internal.witness;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * What an incarnation leaves in its state directory for its successor's {@link PredecessorCheck}.
 *
 * <p>A record is one line of words. The last word is fixed, so that a truncated line is ignored. A
 * line of another length, such as the two words that releases up to 0.3.0 wrote, proves nothing.
 *
 * @param socketInode the inode number of its {@link WitnessSocket}, or empty if it has none
 * @param marker see {@link WitnessSettings#marker}
 */
public record IncarnationRecord(
    String incarnation, State state, WatchedProcess process, String socketInode, String marker) {
  private static final int WORDS = 10;
  private static final String END = "end";

  /** What is known about an incarnation. The names are stored. */
  public enum State {
    /** It may be running. */
    STARTED,
    /** It has stopped its work and closed its agent. Its process may live on. */
    CLOSED,
    /** A successor has proved its death. */
    DEAD
  }

  public IncarnationRecord with(State next) {
    return new IncarnationRecord(incarnation, next, process, socketInode, marker);
  }

  /** Returns the record's line in a file that has the given identity. */
  public String encode(String identity) {
    return String.join(
        " ",
        identity,
        incarnation,
        state.name(),
        process.bootId(),
        process.namespace(),
        process.pid(),
        process.startTime(),
        socketInode,
        URLEncoder.encode(marker, StandardCharsets.UTF_8),
        END + "\n");
  }

  /** Returns the well-formed records that were written under the given identity. */
  public static List<IncarnationRecord> parse(String content, String identity) {
    List<IncarnationRecord> records = new ArrayList<>();
    for (String line : content.split("\n", -1)) {
      String[] words = line.split(" ", -1);
      if (words.length == WORDS && words[0].equals(identity) && words[WORDS - 1].equals(END)) {
        try {
          records.add(
              new IncarnationRecord(
                  UUID.fromString(words[1]).toString(),
                  State.valueOf(words[2]),
                  new WatchedProcess(words[3], words[4], words[5], words[6]),
                  words[7],
                  URLDecoder.decode(words[8], StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException malformed) {
          // The line proves nothing.
        }
      }
    }
    return records;
  }
}
