package io.baton.jepsen.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The elections in which a {@link CandidateMain} takes part.
 *
 * @param prefix the beginning of the elections' names
 * @param elections the number of elections
 * @param sessionsPerElection how many sessions stand in each election, or 0 if a single session
 *     stands in all of them
 * @param witness whether the process asks for an explicit crash witness, if it is a Baton member
 * @param libraries what precedes the benchmark's class path, such as the agent of another release
 */
public record Candidacy(
    String system,
    List<String> addresses,
    String prefix,
    int elections,
    int ttlMillis,
    int sessionsPerElection,
    boolean witness,
    String libraries) {
  /** Returns the candidacy of a single session with default settings. */
  public static Candidacy of(String system, List<String> addresses, int elections, int ttlMillis) {
    return new Candidacy(
        system, addresses, "e-" + UUID.randomUUID(), elections, ttlMillis, 0, false, "");
  }

  Candidacy withWitness() {
    return new Candidacy(
        system, addresses, prefix, elections, ttlMillis, sessionsPerElection, true, libraries);
  }

  /** Makes the process use the agent of a Baton distribution. */
  public Candidacy withAgentOf(Path home) {
    return new Candidacy(
        system,
        addresses,
        prefix,
        elections,
        ttlMillis,
        sessionsPerElection,
        witness,
        home + "/lib/*:");
  }

  Candidacy withSessionsPerElection(int count) {
    return new Candidacy(
        system, addresses, prefix, elections, ttlMillis, count, witness, libraries);
  }

  /** Returns the names of the elections. */
  public List<String> names() {
    return IntStream.range(0, elections).mapToObj(i -> prefix + "-" + i).toList();
  }

  List<String> toArguments() {
    return Stream.of(
            system,
            String.join(",", addresses),
            prefix,
            elections,
            ttlMillis,
            sessionsPerElection,
            witness)
        .map(String::valueOf)
        .toList();
  }

  static Candidacy parse(List<String> arguments) {
    return new Candidacy(
        arguments.get(0),
        List.of(arguments.get(1).split(",")),
        arguments.get(2),
        Integer.parseInt(arguments.get(3)),
        Integer.parseInt(arguments.get(4)),
        Integer.parseInt(arguments.get(5)),
        Boolean.parseBoolean(arguments.get(6)),
        "");
  }
}
