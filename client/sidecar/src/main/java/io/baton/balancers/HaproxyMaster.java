package io.baton.balancers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A client for HAProxy's master CLI, which reaches the workers from before a reload. Those workers
 * run no health checks and reject {@code shutdown sessions server}, so their sessions have to be
 * closed one by one.
 */
final class HaproxyMaster {
  private static final Pattern SESSION =
      Pattern.compile("(0x\\p{XDigit}+): .* be=(\\S+) srv=(\\S+)");

  private final String address;
  private final HaproxySocket socket;

  HaproxyMaster(String address) {
    this.address = address;
    this.socket = new HaproxySocket(address);
  }

  /**
   * Closes outdated sessions in all old workers, and returns HAProxy's error messages, if any.
   *
   * @param toDisconnect selects among a worker's servers, which a reload may have changed since
   */
  List<String> closeOldSessions(String backend, UnaryOperator<Set<String>> toDisconnect)
      throws IOException {
    List<String> errors = new ArrayList<>();
    for (String pid : oldWorkers()) {
      String worker = "@!" + pid + " ";
      String state = socket.send(worker + "show servers state " + backend);
      Set<String> outdated =
          toDisconnect.apply(HaproxySocket.parseServers(backend, state).keySet());
      String sessions = outdated.isEmpty() ? "" : socket.send(worker + "show sess");
      if (sessions.startsWith("Permission denied")) {
        throw new IOException("the master socket " + address + " must have level admin");
      }
      errors.addAll(
          socket.execute(
              SESSION
                  .matcher(sessions)
                  .results()
                  .filter(session ->
                      session.group(2).equals(backend) && outdated.contains(session.group(3)))
                  .map(session -> worker + "shutdown session " + session.group(1))
                  .toList()));
    }
    // A session may end at any time, and a worker exits with its last session.
    errors.removeIf(error ->
        error.contains("No such session")
            || error.contains("target PID")
            || error.contains("target CLI"));
    return errors;
  }

  private List<String> oldWorkers() throws IOException {
    String processes = socket.send("show proc");
    if (!processes.startsWith("#<PID>")) {
      throw new IOException(
          address
              + (processes.isEmpty()
                  ? " closed the connection"
                  : " is not HAProxy's master socket (haproxy -S)"));
    }
    return processes
        .lines()
        .dropWhile(line -> !line.startsWith("# old workers"))
        .skip(1)
        .takeWhile(line -> line.matches("[0-9]+ .*"))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .toList();
  }
}
