package io.baton.agent.internal.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;

/**
 * The report that an agent leaves with its own witness, or with the guard of {@code baton run}, for
 * delivery after the death of its process.
 *
 * @param directory the state directory, which has the member's marker, or empty
 * @param holdMillis how long to wait between the end of the work and the report
 * @param session the process's Unix session if the report waits for {@link NoSurvivors}, or else
 *     {@link #NO_SESSION}
 */
record PendingReport(Registration member, String directory, long holdMillis, int session)
    implements Comparable<PendingReport> {
  static final int NO_SESSION = -1;

  /** Orders the reports by their holds. */
  @Override
  public int compareTo(PendingReport other) {
    return Long.compare(holdMillis, other.holdMillis);
  }

  /** Returns one word that a shell can store. It contains the secret. */
  String encode() {
    String text = holdMillis + "\0" + session + "\0" + directory + "\0" + member.encode();
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  static PendingReport decode(String word) throws IOException {
    String[] fields = new String(Base64.getDecoder().decode(word), UTF_8).split("\0", 4);
    return new PendingReport(
        Registration.decode(fields[3]),
        fields[2],
        Long.parseLong(fields[0]),
        Integer.parseInt(fields[1]));
  }
}
