package io.baton.jepsen.bench;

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
 * @param witness whether the process has a crash witness, if the system has such a feature
 */
public record Candidacy(
    String system,
    List<String> addresses,
    String prefix,
    int elections,
    int ttlMillis,
    int sessionsPerElection,
    boolean witness) {
  /** Returns the candidacy of a single session without a crash witness. */
  public static Candidacy of(String system, List<String> addresses, int elections, int ttlMillis) {
    return new Candidacy(
        system, addresses, "e-" + UUID.randomUUID(), elections, ttlMillis, 0, false);
  }

  Candidacy withWitness() {
    return new Candidacy(
        system, addresses, prefix, elections, ttlMillis, sessionsPerElection, true);
  }

  Candidacy withSessionsPerElection(int count) {
    return new Candidacy(system, addresses, prefix, elections, ttlMillis, count, witness);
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
        Boolean.parseBoolean(arguments.get(6)));
  }
}
