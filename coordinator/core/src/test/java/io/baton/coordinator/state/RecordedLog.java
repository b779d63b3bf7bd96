package io.baton.coordinator.state;

import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.RecordText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.UUID;

/**
 * Reads and writes a log of rounds as text. Each round is followed by a digest of everything that
 * the state machine has produced so far: outcomes, events, and the entities of the state.
 *
 * <pre>
 * round 1000
 *   Renewal(session=2,keepalive=1)
 *   Request(actor=Actor(name=alice),command=OpenSession(agent=a))
 *   = 5f1c0de2a7b3c4d5
 * </pre>
 */
public final class RecordedLog {
  private static final String ROUND = "round ";
  private static final String DIGEST = "= ";
  private static final UUID PROPOSER = new UUID(0, 9);

  private final ClusterState state = ClusterState.empty();
  private final MessageDigest digest = sha256();

  /** The text of each entity, because a round leaves most of them unchanged. */
  private final IdentityHashMap<Record, byte[]> texts = new IdentityHashMap<>();

  private long rounds;

  /** Parses the rounds of a recorded log. */
  public static List<Round> rounds(List<String> lines) {
    List<Round> rounds = new ArrayList<>();
    List<Renewal> renewals = new ArrayList<>();
    List<CommandRequest> requests = new ArrayList<>();
    long atMillis = 0;
    for (String line : lines) {
      String text = line.strip();
      if (text.startsWith(ROUND)) {
        atMillis = Long.parseLong(text.substring(ROUND.length()));
      } else if (text.startsWith("Renewal(")) {
        renewals.add(RecordText.read(Renewal.class, text));
      } else if (text.startsWith("Request(")) {
        requests.add(RecordText.read(CommandRequest.class, text));
      } else if (text.startsWith(DIGEST)) {
        rounds.add(
            TestCommands.round(
                new RoundId(PROPOSER, rounds.size() + 1), atMillis, renewals, requests));
        renewals.clear();
        requests.clear();
      }
    }
    return rounds;
  }

  /** Applies a round and returns its lines, the last of which is the digest. */
  List<String> record(Round round) {
    List<String> lines = new ArrayList<>();
    lines.add(ROUND + round.atMillis());
    round.renewals().forEach(r -> lines.add("  " + RecordText.write(r)));
    round.requests().forEach(r -> lines.add("  " + RecordText.write(r)));
    lines.add("  " + DIGEST + apply(round));
    return lines;
  }

  /** Returns the number of rounds that were applied. */
  long applied() {
    return rounds;
  }

  private String apply(Round round) {
    rounds++;
    RoundResult result = StateMachine.apply(state, round);
    result.renewals().forEach(r -> add(RecordText.write(r)));
    result.outcomes().forEach(o -> add(digestText(o)));
    result.events().forEach(e -> add(RecordText.write(e)));
    state
        .entities()
        .forEach(e ->
            digest.update(
                texts.computeIfAbsent((Record) e, key -> bytesOf(RecordText.write(key)))));
    return HexFormat.of().formatHex(digestSoFar(), 0, 8);
  }

  /**
   * Returns the text of an outcome for the digest. It omits a rejection's message, which may be
   * reworded.
   */
  private static String digestText(Outcome outcome) {
    return outcome instanceof Outcome.Rejected rejected
        ? rejected.code() + " " + rejected.field()
        : RecordText.write((Record) outcome);
  }

  private void add(String line) {
    digest.update(bytesOf(line));
  }

  private static byte[] bytesOf(String line) {
    return (line + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private byte[] digestSoFar() {
    try {
      return ((MessageDigest) digest.clone()).digest();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
