package io.baton.agent.internal.witness;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells its witness. The member sends it again whenever the coordinators change, and
 * sends {@link #WITHDRAWN} before it closes the connection on purpose. The two sides may be of
 * different versions, so later versions may only append fields that are safe to ignore.
 *
 * @param secret the one-time secret that authenticates the report
 * @param name the member's name in log messages
 * @param marker the name of a file in the state directory that must have been written to before the
 *     report, or empty
 * @param coordinators the API addresses as host:port; empty until the member has reached the
 *     cluster
 */
record Registration(
    String secret, String name, WatchedProcess process, String marker, List<String> coordinators) {
  static final String WITHDRAWN = "withdrawn";

  private static final String VERSION = "baton-witness-1";
  private static final int FIELDS = 9;

  Registration withCoordinators(Collection<String> addresses) {
    return new Registration(secret, name, process, marker, List.copyOf(addresses));
  }

  String encode() {
    return String.join(
        "\n",
        VERSION,
        secret,
        name,
        process.bootId(),
        process.namespace(),
        process.pid(),
        process.startTime(),
        marker,
        String.join(",", coordinators));
  }

  static Registration decode(String message) throws IOException {
    String[] fields = message.split("\n", -1);
    if (fields.length < FIELDS || !fields[0].equals(VERSION)) {
      throw new IOException("the member sent an unknown message; upgrade the witness");
    }
    return new Registration(
        fields[1],
        fields[2],
        new WatchedProcess(fields[3], fields[4], fields[5], fields[6]),
        fields[7],
        fields[8].isEmpty() ? List.of() : List.of(fields[8].split(",", -1)));
  }

  /** Returns a message with its length prefix, which limits it to 64 KB. */
  static byte[] frame(String message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new DataOutputStream(bytes).writeUTF(message);
    return bytes.toByteArray();
  }

  /** Returns the next message, or null at the end of the stream. */
  static @Nullable String readFrame(InputStream in) throws IOException {
    try {
      return new DataInputStream(in).readUTF();
    } catch (EOFException end) {
      return null;
    }
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return name;
  }
}
